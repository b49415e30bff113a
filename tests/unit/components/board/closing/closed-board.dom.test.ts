import { expect, it } from 'vitest'
import { discussingTea } from '#tests/unit/board/boards'
import { openBoard, takeawayLabel } from '#tests/unit/components/board/support/open-board'
import {
  field,
  fill,
  focused,
  nameOf,
  names,
  press,
  send,
  text,
  unfold,
} from '#tests/unit/components/board/support/page'

async function closingRound(who: 'ana' | 'mo', event = {}) {
  const opened = await openBoard(who, discussingTea(), { event })
  await opened.site.moderate({ type: 'set-phase', phase: 'closed' })
  return opened
}

it('keeps a begun takeaway over a reload', async () => {
  const { reload } = await closingRound('ana')
  await fill(takeawayLabel, 'Test the backups')

  await reload()

  expect(field(takeawayLabel).value).toBe('Test the backups')
})

it('lets its author change a takeaway, and returns the focus to it', async () => {
  const { site } = await closingRound('ana')
  await send(takeawayLabel, 'Test the backups')

  await press('More for Test the backups', 'Edit your takeaway')
  expect(focused()).toBe(field(takeawayLabel))
  await fill(takeawayLabel, 'Restore a backup')
  await press('Save takeaway')

  expect(site.takeaways).toEqual(['Restore a backup'])
  expect(nameOf(focused())).toBe('More for Restore a backup')
})

it('says that taking it back changes the published notes, and then asks anew', async () => {
  const { site } = await closingRound('ana', { hasNotes: true })
  await send(takeawayLabel, 'Test the backups')
  await press('Skip')

  await press('More for Test the backups')
  expect(text('dialog')).toContain('It also goes from the published notes')
  await press('Take back')
  expect(site.takeaways).toEqual([])

  await press(/^One sentence on “.The whole hour/)
  expect(field(takeawayLabel).value).toBe('')
  await send(takeawayLabel, 'A late thought')
  expect(site.takeaways).toEqual(['A late thought'])
})

it('lets a moderator hide a takeaway', async () => {
  const { site, reload } = await closingRound('mo')
  await site.act('bo', { type: 'set-takeaway', text: 'A rude word' })
  await press('More for A rude word', 'Hide A rude word')

  await reload('ana')
  expect(text()).toContain('Hidden by a moderator')
  expect(text()).not.toContain('A rude word')
})

it('shows a guest which topics a moderator has dropped', async () => {
  const { site, reload } = await closingRound('mo')
  await press('Change', 'Drop Naps')

  await reload('ana')
  await unfold('All topics and notes')
  expect(text()).toContain('dropped')

  await site.moderate({ type: 'carry-topic', topicId: 'naps' })
  expect(text()).not.toContain('dropped')
})

it('reopens the board for its guests', async () => {
  const { reload } = await closingRound('mo')
  await press('Phase of the board', 'Reopen the board')

  await reload('ana')
  expect(names()).toContain('Propose')
})
