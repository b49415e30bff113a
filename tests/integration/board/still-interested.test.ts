import { expect, it } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import { getCarryOverTopicsForRsvp } from '#domains/board/queries-carry-over'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, aCommand, accepted, aMember, joins, run } from '#tests/integration/support/board'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { anEvent, aRequest, codeOf, day, fromNow, valued } from '#tests/support/community/factories'

/** Ana proposed "Tea" and, anonymously, "Naps" at a meeting that did not discuss them. She comes to the next one. */
async function anaComes() {
  const old = await aBoard()
  await db().event.update({ where: { id: old }, data: { startsAt: fromNow(-20 * day), title: 'May' } })
  const mo = await aMember('Mo', 'organizer')
  const ana = await aMember('Ana')
  const tea = aCommand({ type: 'propose', title: 'Tea', details: 'Green' })
  const naps = aCommand({ type: 'propose', title: 'Naps', anonymous: true })
  await joins(ana, old)
  for (const command of [tea, naps]) accepted(await runBoardCommand(ana.claim, old, command))
  // Emails skip a meeting that discussed nothing.
  const cups = aCommand({ type: 'propose', title: 'Cups' })
  accepted(await runBoardCommand(mo.claim, old, cups))
  accepted(await run(mo.claim, old, { type: 'set-phase', phase: 'discussing' }))
  accepted(await run(mo.claim, old, { type: 'start-topic', topicId: cups.id }))
  accepted(await run(mo.claim, old, { type: 'set-phase', phase: 'closed' }))
  const event = await anEvent()
  await createBoardIfMissing(db(), event.id, false)
  const email = `${ana.personId}@example.org`
  const { link } = await aRequest(event, email)
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana' }, 'a test'))
  await deliver()
  const [mail] = await mailbox(email)
  const token = tokenIn(mail, 'rsvp')
  const answer = (action: 'bring' | 'let-go', topicId: string, actor: Actor = visitor, id: string = newId()) =>
    actByRsvpLink(actor, token, { action, boardId: old, topicId, id }, 'a test')
  const signedIn = { kind: 'member', id: ana.personId, role: 'member' } as unknown as Actor
  const asked = async (mayActForGuest = true, actor: Actor = signedIn) =>
    getCarryOverTopicsForRsvp(actor, { eventId: event.id, personId: ana.personId, mayActForGuest })
  const here = () =>
    db().topic.findMany({ where: { boardId: event.id, status: { not: 'removed' } }, orderBy: { position: 'asc' } })
  return { old, event, ana, mo, tea: tea.id, naps: naps.id, mail, token, answer, asked, here, signedIn }
}

it('asks in the mail with the invitation, without naming anonymous topics', async () => {
  const { mail, token } = await anaComes()
  expect(mail?.text).toContain('Still interested?')
  expect(mail?.text).toContain('“Tea”\nand 1 more')
  expect(mail?.text).not.toContain('Naps')
  expect(valued(await getRsvpLinkPageData(visitor, token))).toMatchObject({ state: 'going', mayActForGuest: true })
})

it('does not ask people without remaining topics', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'new@example.org')
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name: 'New' }, 'a test'))
  await deliver()
  expect((await mailbox('new@example.org'))[0]?.text).not.toContain('Still interested')
})

it('carries a topic over under their name with Yes, or anonymously if it was, and only once if the form is sent again', async () => {
  const { answer, asked, here, tea, naps, ana, signedIn } = await anaComes()
  expect((await asked()).waiting.map(({ title, anonymous }) => [title, anonymous])).toEqual([
    ['Tea', false],
    ['Naps', true],
  ])
  const id = newId()
  const twice = await Promise.all([answer('bring', tea, visitor, id), answer('bring', tea, visitor, id)])
  expect(twice.map(codeOf)).toEqual(['ok', 'ok'])
  expect(codeOf(await answer('bring', tea))).toBe('taken-already')
  valued(await answer('bring', naps, signedIn))
  expect(await here()).toMatchObject([
    { title: 'Tea', details: 'Green', carriedOwn: true, anonymous: false },
    { title: 'Naps', carriedOwn: true, anonymous: true },
  ])
  expect(await asked()).toMatchObject({ count: 0, waiting: [], brought: [{ title: 'Tea', own: true, by: 'Ana' }, {}] })
  const { personId } = ana
  expect(await db().participant.count({ where: { personId, topics: { some: { carriedOwn: true } } } })).toBe(1)
})

it('does not carry an anonymous topic over if joining with it would reveal its author, and says so before', async () => {
  const { event, ana, answer, asked, here, tea, naps, signedIn } = await anaComes()
  const tells = async () => (await asked()).waiting.map(({ title, revealsAuthor: shows }) => [title, shows])
  expect(await tells()).toEqual([
    ['Tea', false],
    ['Naps', true],
  ])
  expect(codeOf(await answer('bring', naps, signedIn))).toBe('join-first')
  const { personId } = ana
  expect([await here(), await db().participant.count({ where: { boardId: event.id, personId } })]).toEqual([[], 0])
  // With a signed topic, she joins the board.
  valued(await answer('bring', tea))
  expect(await tells()).toEqual([['Naps', false]])
  valued(await answer('bring', naps, signedIn))
})

it('drops a topic with No, after which no one can carry it over', async () => {
  const { old, event, answer, asked, tea, mo } = await anaComes()
  valued(await answer('let-go', tea))
  expect(codeOf(await answer('let-go', tea))).toBe('ok')
  expect((await asked()).waiting.map(({ title }) => title)).toEqual(['Naps'])
  const order = { type: 'carry-in', fromBoardId: old, fromTopicId: tea } as const
  expect(codeOf(await run(mo.claim, event.id, order))).toBe('no-such-earlier-topic')
  expect(codeOf(await answer('bring', tea))).toBe('no-such-earlier-topic')
})

it('names the person who carried it over first', async () => {
  const { old, event, answer, asked, tea, mo } = await anaComes()
  accepted(await run(mo.claim, event.id, { type: 'carry-in', fromBoardId: old, fromTopicId: tea }))
  expect((await asked()).brought).toMatchObject([{ title: 'Tea', own: false, by: 'Mo' }])
  for (const action of ['bring', 'let-go'] as const) expect(codeOf(await answer(action, tea))).toBe('taken-already')
})

it("refuses answers about other people's topics, and from links that may have been forwarded", async () => {
  const { old, answer, asked, ana, tea, mo, token, signedIn } = await anaComes()
  const theirs = await anaComes()
  for (const action of ['bring', 'let-go'] as const) {
    const foreign = { action, boardId: theirs.old, topicId: theirs.tea }
    expect(codeOf(await actByRsvpLink(visitor, token, foreign, 'a test'))).toBe('not-yours')
  }
  await db().person.update({ where: { id: ana.personId }, data: { hasSignedIn: true } })
  expect(codeOf(await answer('bring', tea))).toBe('sign-in-for-that')
  expect(await asked(false, visitor)).toEqual({ count: 2, waiting: [], brought: [] })
  expect(codeOf(await answer('let-go', tea, signedIn))).toBe('ok')
  // Moderators have the last word on remaining topics.
  accepted(await run(mo.claim, old, { type: 'carry-topic', topicId: tea }))
  expect((await asked()).count).toBe(2)
})

it('refuses answers from people who canceled their RSVP, or if the board is closed', async () => {
  const { event, token, answer, tea, mo } = await anaComes()
  accepted(await run(mo.claim, event.id, { type: 'set-phase', phase: 'closed' }))
  expect(codeOf(await answer('bring', tea))).toBe('board-closed')
  valued(await actByRsvpLink(visitor, token, { action: 'cancel' }, 'a test'))
  expect(codeOf(await answer('let-go', tea))).toBe('not-confirmed')
})

it.each(['anonymous', 'hidden', 'under the Chatham House Rule'])(
  'treats a topic that is %s as someone else’s, until its author signs in',
  async (how) => {
    const { old, answer, asked, tea, naps } = await anaComes()
    if (how === 'hidden') await db().topic.updateMany({ where: { id: tea }, data: { hidden: true } })
    if (how.startsWith('under')) await db().event.update({ where: { id: old }, data: { chathamHouse: true } })
    const secret = how === 'anonymous' ? naps : tea

    expect(JSON.stringify(await asked(true, visitor))).not.toContain(secret)
    for (const action of ['bring', 'let-go'] as const) expect(codeOf(await answer(action, secret))).toBe('not-yours')
  },
)

it('lists a topic that was brought back only if both boards name its author', async () => {
  const { event, answer, asked, tea, naps, signedIn } = await anaComes()
  for (const topic of [tea, naps]) valued(await answer('bring', topic, signedIn))
  expect((await asked(true, visitor)).brought).toMatchObject([{ title: 'Tea' }])

  await db().board.update({ where: { id: event.id }, data: { authorsHidden: true } })
  expect((await asked(true, visitor)).brought).toEqual([])
  expect((await asked()).brought).toHaveLength(2)
})
