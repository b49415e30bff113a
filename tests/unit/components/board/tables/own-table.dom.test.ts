import { expect, it } from 'vitest'
import { wallBoards } from '#tests/support/board/wall-boards'
import { act, by, eventTomorrow } from '#tests/unit/board/boards'
import { openBoard } from '#tests/unit/components/board/support/open-board'
import { click, find, names, press, pressKey, text, texts } from '#tests/unit/components/board/support/page'

const room = wallBoards()

/** Three tables. Guests 0 to 2 have proposed a topic each, and sit at tables 1 to 3. Ana sits at table 2, and Bo at table 3. */
function threeTables() {
  const proposed = ['Tea', 'Naps', 'Cups'].reduce(
    (board, title, at) => act(board, by(`guest-${at}`), { type: 'propose', id: title, title, details: '' }),
    room.collecting([]),
  )
  const seated = Object.entries({ mo: 1, ana: 2, bo: 3 }).reduce(
    (board, [id, table]) => act(board, by(id), { type: 'sit', table }),
    room.split(proposed, 3),
  )
  return room.moderate(seated, { type: 'set-phase', phase: 'discussing' })
}

const talking = () =>
  room.moderate(
    threeTables(),
    { type: 'start-topic', id: 'box-2', topicId: 'Naps', table: 2 },
    { type: 'start-topic', id: 'box-3', topicId: 'Cups', table: 3 },
  )

it('offers Start only to someone who runs their table', async () => {
  await openBoard('ana', threeTables())
  expect(text('#stage')).toBe('Naps')
  expect(text()).toContain('2 topics of other tables')
  expect(names().filter((name) => name.startsWith('Start'))).toEqual([])

  await press('Run this table', 'Start (5 minutes)')

  expect(text('.stage-note')).toMatch(/^Discussing now\s*Naps/)
})

it('lets whoever runs a table finish its topic, but not park it', async () => {
  await openBoard('ana', threeTables())
  await press('Run this table', 'Start (5 minutes)', 'More for Naps')
  expect(names()).toContain('Finish topic')
  expect(names()).not.toContain('Park Naps')

  await pressKey('Escape')
  await pressKey('?', { shift: true })
  expect(text('dialog')).toContain('Start, pause, or resume')
  expect(text('dialog')).not.toContain('Park the topic')
})

it('keeps hands and thumbs at their table', async () => {
  const { site, reload } = await openBoard('bo', talking())
  await press('Raise hand')
  expect(text('.turn')).toBe('You’re next')

  await site.moderate({ type: 'end-timebox', timeboxId: 'box-3' })
  await click(find('.thumbs button', 'Thumb down: move on'))
  await site.act('guest-2', { type: 'thumb', timeboxId: 'box-3', value: 'up' })
  expect(text('.thumbs')).toContain('2 of 6 voted')

  await reload('ana')
  expect(texts('.next-speakers')).toEqual([])
  expect(names()).not.toContain('Thumb down: move on')
})

it('says before the closing round which table still talks, and that a rehearsal doesn’t end the event', async () => {
  const { site } = await openBoard('mo', talking(), { event: eventTomorrow })
  await site.moderate({ type: 'finish-topic', timeboxId: 'box-3' })

  await press('Phase of the board', 'Closing round…')

  expect(text('dialog')).toContain('Table 2 is still discussing “Naps”.')
  expect(text('dialog')).toContain('This event hasn’t started yet. It stays upcoming')
})

it('shows the takeaways of all tables on the closed board, and no table to choose', async () => {
  const { site } = await openBoard('ana', talking())
  await site.act('bo', { type: 'add-line', topicId: 'Cups', kind: 'takeaway', text: 'Start small' })

  await site.moderate({ type: 'set-phase', phase: 'closed' })

  expect(find('section', 'From the discussion').textContent).toContain('Start small')
  expect(texts('.table-pill')).toEqual([])
})
