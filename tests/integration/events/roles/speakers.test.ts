import { expect, it } from 'vitest'
import { publishEvent } from '#domains/events/edit/commands'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { getEventRoles } from '#domains/events/roles/queries'
import { readRoleHoldersAndCounts } from '#domains/events/roles/store'
import { markVolunteerOfferPlanned, setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { cancelRsvpAsMember, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { publishTalkTopic } from '#domains/people/offers/commands-manage-offers'
import { getRequestedTalkTopics } from '#domains/people/offers/queries'
import { createOffer } from '#domains/people/offers/store'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, aPerson, codeOf, rsvpsOf, valued } from '#tests/support/community/factories'

const aTalk = (side = 'explain') =>
  createOffer(db(), {
    kind: 'speaker',
    name: 'Sam',
    email: 'sam@example.org',
    answers: { side, topic: 'Raft' },
    confirmedAt: new Date(),
  })
const holders = async ({ id }: Event) => (await readRoleHoldersAndCounts(db(), id)).holders
const seated = [{ name: 'Sam', role: 'speaker', hasSeat: true }]

it('gives a planned speaker role and seat once, also at a full event', async () => {
  const [olga, event, id] = [
    await aMember('Olga', 'organizer'),
    await anEvent({ capacity: 1, wantedSpeakers: 1 }),
    await aTalk(),
  ]
  valued(await rsvpAsMember(olga, event.id))
  const plan = async () => valued(await markVolunteerOfferPlanned(olga, { id, eventId: event.id, seenEvent: '' }))
  await Promise.all([plan(), plan()])
  expect(await holders(event)).toMatchObject(seated)
  expect(await getEventRoles(visitor, event.id)).toEqual([])
  await deliver()
  expect((await mailbox('sam@example.org')).map(({ subject }) => subject).toSorted()).toEqual([
    'Your seat is saved: Coffee Chat',
    'You’re speaking: Coffee Chat',
  ])
})

it('moves the role with the talk, and seats the speaker of a draft when it is published', async () => {
  const [olga, id] = [await aMember('Olga', 'organizer'), await aTalk()]
  const [first, draft] = [await anEvent({ approves: true }), await anEvent({ status: 'draft' })]
  valued(await rsvpAsMember(await aMember('Sam'), first.id))
  for (const event of [first, draft]) valued(await markVolunteerOfferPlanned(olga, { id, eventId: event.id }))
  expect(await holders(first)).toEqual([])
  expect(await rsvpsOf(first)).toMatchObject([{ status: 'going', awaitsApproval: false }])
  expect(await rsvpsOf(draft)).toEqual([])
  valued(await publishEvent(olga, draft.id))
  valued(await setVolunteerOfferState(olga, { id, state: 'done' }))
  expect(await holders(draft)).toMatchObject(seated)
})

it('makes no speaker of someone who wants to learn, or is blocked', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await markVolunteerOfferPlanned(olga, { id: await aTalk('learn'), eventId: event.id }))
  await aPerson('Sam', { removedAt: new Date() })
  expect(codeOf(await markVolunteerOfferPlanned(olga, { id: await aTalk(), eventId: event.id }))).toBe('removed')
  expect(await holders(event)).toEqual([])
})

it('publishes no planned talk as a topic, and keeps the role from a speaker whose talk is no longer planned', async () => {
  const [olga, sam, event, id] = [
    await aMember('Olga', 'organizer'),
    await aMember('Sam'),
    await anEvent(),
    await aTalk(),
  ]
  valued(await markVolunteerOfferPlanned(olga, { id, eventId: event.id }))
  expect(await publishTalkTopic(olga, { id, topic: 'Raft, by Sam' })).toMatchObject({
    failure: { code: 'no-talk-wanted', message: expect.stringContaining('Add to event') },
  })
  // As an earlier release could store it.
  await db().offer.update({ where: { id }, data: { publicTopic: 'Raft, by Sam' } })
  valued(await cancelRsvpAsMember(sam, event.id))
  valued(await setVolunteerOfferState(olga, { id, state: 'talking' }))
  valued(await undoCancelAsMember(sam, event.id))
  expect(await holders(event)).toEqual([])
  expect(await getRequestedTalkTopics()).toEqual([])
})

it('refuses to save over what another organizer did to an offer', async () => {
  const [olga, id, first, second] = [
    await aMember('Olga', 'organizer'),
    await aTalk(),
    await anEvent(),
    await anEvent(),
  ]
  valued(await markVolunteerOfferPlanned(olga, { id, eventId: first.id, seenState: 'new', seenEvent: '' }))
  expect(codeOf(await setVolunteerOfferState(olga, { id, state: 'declined', seenState: 'new' }))).toBe(
    'edited-meanwhile',
  )
  expect(codeOf(await markVolunteerOfferPlanned(olga, { id, eventId: second.id, seenEvent: '' }))).toBe(
    'edited-meanwhile',
  )

  const wish = await aTalk('learn')
  valued(await publishTalkTopic(olga, { id: wish, topic: 'Raft', seen: '' }))
  expect(codeOf(await publishTalkTopic(olga, { id: wish, topic: 'Paxos', seen: '' }))).toBe('edited-meanwhile')
  expect(await getRequestedTalkTopics()).toEqual(['Raft'])
})

it.each(['host', 'moderator'] as const)(
  'keeps the first of two answers to a member who wants to be a %s',
  async (role) => {
    const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
    const { id } = await anEvent({ wantedHosts: 1, wantedModerators: 1 })
    const accept = async () => codeOf(await assignRole(olga, id, { role, email: ana.email, claimed: true }))
    const decline = async () => codeOf(await removeRole(olga, id, { role, personId: ana.id, claimed: true }))
    valued(await volunteerForRole(ana, id, role))
    expect([await decline(), await decline(), await accept()]).toEqual(['ok', 'ok', 'edited-meanwhile'])
    valued(await volunteerForRole(ana, id, role))
    expect([await accept(), await accept(), await decline()]).toEqual(['ok', 'ok', 'edited-meanwhile'])
  },
)
