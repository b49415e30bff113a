import { expect, it, onTestFinished } from 'vitest'
import { POST as formRoute } from '#app/api/events/[slug]/rsvps/route'
import { POST as linkRoute } from '#app/api/rsvps/[token]/route'
import { type Claim, guestSetCookieHeaderOf } from '#domains/board/context/guest-cookie'
import { getBoard } from '#domains/board/queries'
import { getMovableVotes } from '#domains/board/queries-movable-votes'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { accepted, aGuest, aMember, aTopic, codeOf, run } from '#tests/integration/support/board'
import { post } from '#tests/season/browser'
import { newUser } from '#tests/season/users'
import { anEvent, linkOf } from '#tests/support/community/factories'
import { allowLog } from '#tests/support/runner/strict-log'

/** A guest has proposed a topic, voted for it, and sent the RSVP form with Ana's address. */
async function aVoter(change: Parameters<typeof anEvent>[0] = {}) {
  const event = await anEvent(change)
  const { id } = event
  const { claim: mo } = await aMember('Mo', 'organizer')
  const { claim: ana, personId } = await aMember('Ana')
  const guest = await aGuest(id)
  const topicId = await aTopic(guest, id)
  accepted(await run(guest, id, { type: 'vote', topicId }))

  const email = `${personId}@example.org`
  const [cookie = ''] = guestSetCookieHeaderOf(id, guest.guest ?? '').split(';')
  const browser = { ...newUser('Bo'), cookies: new Map([['guest', cookie]]) }
  accepted(await post(browser, formRoute, { slug: event.slug }, { name: 'Ana', email }))
  const token = linkOf(event, (await db().rsvpRequest.findFirstOrThrow({ where: { email } })).id, email)

  return {
    ...{ id, mo, ana, guest, topicId, cookie },
    me: async (claim: Claim) => accepted(await getBoard(claim, id)).me,
    offer: async (cookies = '') => getMovableVotes(accepted(await getRsvpLinkPageData(visitor, token)), cookies),
    confirm: async (fields: object = { moveVotes: true }) =>
      accepted(await post(newUser('Ana'), linkRoute, { token }, { action: 'confirm', ...fields })),
  }
}

type Voter = Awaited<ReturnType<typeof aVoter>>

it.each([{}, { approves: true }])('moves only the votes, and gives the guest no new ones: %j', async (change) => {
  const { id, mo, ana, guest, topicId, cookie, me, offer, confirm } = await aVoter(change)
  expect(await offer()).toEqual({ count: 1, areNamed: false })
  expect(await offer(cookie)).toBeNull()

  await confirm()
  expect(await me(ana)).toMatchObject({ votes: [topicId], votesLeft: 2, topics: [] })
  expect(await me(guest)).toMatchObject({ guest: true, votes: [], votesLeft: 0, votesMoved: true, topics: [topicId] })

  accepted(await run(mo, id, { type: 'fresh-ballots' }))
  expect(codeOf(await run(guest, id, { type: 'vote', topicId }))).toBe('votes-moved')
})

it('makes them one person once the first browser signs in', async () => {
  const { ana, guest, topicId, me, confirm } = await aVoter()
  await confirm()
  expect(await me({ ...ana, guest: guest.guest })).toMatchObject({ votes: [topicId], votesLeft: 2, topics: [topicId] })
})

it('adds no name to the list under the Chatham House Rule', async () => {
  const { id, mo, ana, topicId, me, confirm } = await aVoter()
  accepted(await run(mo, id, { type: 'change-settings', settings: { chathamHouse: true } }))
  await confirm()
  expect(accepted(await getBoard(mo, id)).people.map(({ name }) => name)).toEqual(['Bo', 'Mo'])
  expect((await me(ana))?.votes).toEqual([topicId])
})

it.each<[string, (voter: Voter) => Promise<unknown>]>([
  ['the person has voted', ({ ana, id, topicId }) => run(ana, id, { type: 'vote', topicId })],
  ['voting is over', ({ mo, id }) => run(mo, id, { type: 'set-phase', phase: 'closed' })],
  ['the board is locked', ({ mo, id }) => run(mo, id, { type: 'lock-board' })],
  ['the first Confirm did not ask for it', ({ confirm }) => confirm({})],
])('leaves the votes if %s', async (_, prepare) => {
  const voter = await aVoter()
  await prepare(voter)
  expect(await voter.offer()).toBeNull()

  await voter.confirm()
  expect(await voter.me(voter.guest)).toMatchObject({ votes: [voter.topicId], votesLeft: 2 })
})

it('opens no board to someone who is not approved yet', async () => {
  const { id, mo, ana, me, confirm } = await aVoter({ approves: true })
  accepted(await run(mo, id, { type: 'change-settings', settings: { admission: 'rsvps' } }))
  await confirm()
  expect(await me(ana)).toBeNull()
})

it('saves the seat although the move fails', async () => {
  allowLog('votes could not be moved')
  const { id, guest, topicId, me, confirm } = await aVoter()
  await db().$executeRaw`ALTER TABLE "Participant" ADD CONSTRAINT fails CHECK (NOT "votesMoved") NOT VALID`
  onTestFinished(async () => void (await db().$executeRaw`ALTER TABLE "Participant" DROP CONSTRAINT fails`))

  await confirm()
  expect(await db().rsvp.count({ where: { eventId: id, status: 'going' } })).toBe(1)
  expect((await me(guest))?.votes).toEqual([topicId])
})
