import { expect, it } from 'vitest'
import { dayMs, hourMs } from '#lib/time/lengths'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { decide } from '#tests/site/support/notes-review'
import { aPlainPage } from '#tests/site/support/plain-page'
import { aMeeting } from '#tests/support/database/dump'
import { aBoardThatNamesBen, aPrivateBoard } from '#tests/support/sites/notes'

/** The review of a closed board's notes, from which an organizer has edited Ben out under the Chatham House Rule. */
async function reviewWithoutBen() {
  const [page, ben, outsider] = [await aPlainPage('organizer'), await aPlainPage(), await aPlainPage()]
  const { notes, board, close } = await aBoardThatNamesBen(page.request, ben.request)
  deleteAfterTest('Event', notes.id)
  await close()

  await notes.save((await notes.read()).markdown.replace('Ben', 'Someone'), { board: { chathamHouse: true } })
  await page.goto(notes.review)

  const source = async (address: string) => (await outsider.request.get(address)).text()
  return { page, ben, outsider, source, notes, board }
}

it('shares edited notes by a link, which Stop sharing ends', async () => {
  const { page, outsider, source, notes, board } = await reviewWithoutBen()
  await decide(page, 'Only people with the link')
  const link = page.field('Link to these notes').value

  await outsider.goto(link)
  expect(outsider.text()).toContain('These notes are shared by link, and aren’t listed on the site.')
  expect(outsider.text('article')).toContain('Someone broke the clock')
  expect(outsider.findAll('a', 'Edit notes')).toHaveLength(0)
  expect(await source(board)).not.toContain('broke the clock')

  expect(await (await page.request.get(notes.address)).text()).toContain('This address isn’t that link')
  for (const address of ['/organize/events', `/organize/events/${notes.id}`])
    expect(await (await page.request.get(address)).text(), address).toContain('Notes shared')

  expect(await page.confirm('Stop sharing')).toContain('you can email the new link')
  expect(page.text()).toContain('The link no longer works.')
  expect((await outsider.request.get(link)).status()).toBe(404)
})

it('publishes edited notes for everyone, and keeps the board’s for those who took part', async () => {
  const { page, ben, outsider, source, notes, board } = await reviewWithoutBen()
  const hidesBoardNotes = page.field('Only people who took part')
  expect(page.text()).toContain('Our check can miss names')
  expect(hidesBoardNotes.checked).toBe(true)
  expect(hidesBoardNotes.closest('details:not([open])')).not.toBeNull()

  await decide(page, 'Everyone on the web')
  expect(page.text()).toContain('Published. Everyone can read them now.')

  for (const address of [board, notes.address, `/api/boards/${notes.id}`, `/api/boards/${notes.id}/export?format=md`])
    expect(await source(address), address).not.toMatch(/\bBen\b/)
  await ben.goto(board)
  expect(ben.text('section', /^From the discussion/)).toContain('Ben broke the clock')

  for (const address of [`/events/${notes.slug}`, board, notes.address]) {
    await outsider.goto(address)
    expect(outsider.text(), address).toContain('Chatham House: share what was said')
    const saysWhoReads = outsider.text().includes('Only people who take part can read the board’s notes.')
    expect(saysWhoReads, address).toBe(address === board)
  }
})

it('brings a published action back on the next board, until an organizer checks it off', async () => {
  const [page, ben, visitor] = [await aPlainPage('organizer'), await aPlainPage(), await aPlainPage()]
  const { notes, action, close } = await aBoardThatNamesBen(page.request, ben.request)
  const startsAt = new Date(Date.now() + 90 * dayMs)
  const next = await aMeeting('The one after', { startsAt, endsAt: new Date(+startsAt + hourMs) })
  for (const { id } of [notes, next]) deleteAfterTest('Event', id)
  await close()
  await notes.publish()

  await visitor.goto(`/events/${next.slug}/board`)
  expect(visitor.text('details', /^Open actions/)).toContain(action)

  await page.goto('/organize')
  await page.press(`Done: ${action}`)
  await visitor.goto(notes.address)
  expect(visitor.text('article')).toContain(`☑ ${action}`)
})

it('tells a member the rule of a private board, and a visitor whom its notes are for', async () => {
  const [organizer, member, visitor] = [await aPlainPage('organizer'), await aPlainPage('member'), await aPlainPage()]
  const { id, board, discuss } = await aPrivateBoard(organizer.request)
  deleteAfterTest('Event', id)

  await member.goto(board)
  expect(member.text()).toContain('Chatham House: share what was said')
  expect(member.findAll('textarea, input', 'What should we talk about?')).toHaveLength(1)
  expect(member.text()).not.toMatch(/Post anonymously|shown with names/)

  await discuss()
  await visitor.goto(board)
  expect(visitor.text()).toContain('These notes are only for people who take part')
  expect(visitor.text()).not.toContain('Half of my team')
})
