import { beforeEach, expect, it } from 'vitest'
import { markVolunteerOfferPlanned, setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { setRole } from '#domains/people/commands'
import { addOfferNote, deleteOfferNote, replyToOfferByEmail } from '#domains/people/offers/commands-manage-offers'
import { getOffer, getOffers, getOffersForEvent } from '#domains/people/offers/queries'
import { offerStates } from '#domains/people/offers/view'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

let olga: Member
let ole: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
  ole = await aMember('Ole', 'organizer')
})

const vic = { kind: 'volunteer', name: 'Vic', email: 'vic@example.org', answers: { help: 'Greeting.' } }

async function anOffer(change: object = {}): Promise<string> {
  const id = newId()
  await db().offer.create({ data: { id, ...vic, confirmedAt: new Date(), ...change } })
  return id
}

const seen = async (id: string) => valued(await getOffer(olga, id))

it('moves through five states, and is listed in each', async () => {
  const id = await anOffer()
  for (const state of [...offerStates.slice(1), 'new'] as const) {
    valued(await setVolunteerOfferState(olga, { id, state }))
    expect((await seen(id)).state).toBe(state)
    const { offers, counts } = valued(await getOffers(olga, { state, page: 1 }))
    expect(offers.map((offer) => offer.id)).toEqual([id])
    expect(counts).toEqual({ new: 0, talking: 0, planned: 0, done: 0, declined: 0, [state]: 1 })
  }
  await deliver()
  expect(await mailbox(vic.email)).toEqual([])
})

it('reads offers that an earlier release saved', async () => {
  const ids = [newId(), newId(), newId()] as const
  for (const [at, state] of ['new', 'answered', 'closed'].entries())
    await db().$executeRaw`
      INSERT INTO "Offer" ("id", "kind", "name", "email", "answers", "confirmedAt", "state", "answer", "answeredById", "answeredAt")
      VALUES (${ids[at]}::uuid, 'volunteer', 'Vic', 'vic@example.org', '{}', now(), ${state}::"OfferState",
              ${at === 1 ? 'Gladly.' : null}, ${ole.id}::uuid, now())`
  expect(await Promise.all(ids.map(async (id) => (await seen(id)).state))).toEqual(['new', 'talking', 'done'])
  expect((await seen(ids[1])).emails).toMatchObject([{ text: 'Gladly.', by: 'Ole' }])
})

it('gets several emails, which all organizers see', async () => {
  const id = await anOffer()
  valued(await replyToOfferByEmail(olga, { id, text: 'Gladly. In March?' }))
  valued(await replyToOfferByEmail(ole, { id, text: 'Or in April?', seen: 1 }))
  // A button that was pressed twice.
  valued(await replyToOfferByEmail(ole, { id, text: 'Or in April?', seen: 1 }))
  expect(codeOf(await replyToOfferByEmail(olga, { id, text: 'Any news?', seen: 1 }))).toBe('answered-meanwhile')
  // The same words again, after reading the earlier ones.
  valued(await replyToOfferByEmail(olga, { id, text: 'Or in April?', seen: 2 }))
  expect((await seen(id)).emails).toMatchObject([
    { text: 'Gladly. In March?', by: 'Olga' },
    { text: 'Or in April?', by: 'Ole' },
    { text: 'Or in April?', by: 'Olga' },
  ])
  await deliver()
  const mails = await mailbox(vic.email)
  expect(mails.map(({ subject }) => subject).sort()).toEqual([
    'About your offer to volunteer',
    'About your offer to volunteer',
    'Answer to your offer to volunteer',
  ])
  expect(mails.filter(({ text }) => text.includes('Or in April?'))).toHaveLength(2)
})

it('keeps its state when organizers write again', async () => {
  const id = await anOffer()
  valued(await setVolunteerOfferState(olga, { id, state: 'declined' }))
  valued(await replyToOfferByEmail(olga, { id, text: 'Sorry, we have enough people.' }))
  expect((await seen(id)).state).toBe('declined')
})

it('has notes that only organizers read, and that the person finds in their own data', async () => {
  const ana = await aMember('Ana')
  const id = await anOffer({ email: ana.email })
  valued(await addOfferNote(olga, { id, text: 'She has a key.' }))
  valued(await addOfferNote(ole, { id, text: 'No, her brother has.' }))
  const { notes } = await seen(id)
  expect(notes).toMatchObject([
    { text: 'She has a key.', by: 'Olga' },
    { text: 'No, her brother has.', by: 'Ole' },
  ])
  valued(await deleteOfferNote(ole, { id, noteId: notes[0]?.id ?? '' }))
  expect((await seen(id)).notes).toMatchObject([{ by: 'Ole' }])
  for (const actor of [visitor, ana]) {
    expect(codeOf(await addOfferNote(actor, { id, text: 'Hi.' }))).toBe('organizers-only')
    expect(codeOf(await getOffer(actor, id))).toBe('organizers-only')
  }
  expect(valued(await getOwnData(ana)).offersUnderYourAddress).toMatchObject([
    { messages: [{ kind: 'note', text: 'No, her brother has.' }] },
  ])
  await deliver()
  expect(await mailbox(ana.email)).toEqual([])
  valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))
  expect(await db().offerMessage.count()).toBe(0)
})

it('keeps what a former organizer wrote, without their name', async () => {
  const id = await anOffer()
  valued(await replyToOfferByEmail(olga, { id, text: 'Gladly.' }))
  valued(await replyToOfferByEmail(olga, { id, text: 'In March?', seen: 1 }))
  valued(await addOfferNote(olga, { id, text: 'She has a key.' }))
  valued(await setRole(olga, { personId: olga.id, role: 'member' }))
  valued(await deleteOwnAccount(olga, { email: olga.email, words: false }))
  const { emails, notes } = valued(await getOffer(ole, id))
  expect([...emails, ...notes].map(({ by }) => by)).toEqual([null, null, null])
})

it('names the event that it is planned for', async () => {
  const id = await anOffer()
  const event = await anEvent({ title: 'Coffee Chat' })
  expect(codeOf(await markVolunteerOfferPlanned(olga, { id, eventId: newId() }))).toBe('no-such-event')
  expect((await seen(id)).state).toBe('new')
  valued(await markVolunteerOfferPlanned(olga, { id, eventId: event.id }))
  expect(await seen(id)).toMatchObject({ state: 'planned', event: { title: 'Coffee Chat', canceled: false } })
  expect(await getOffersForEvent(olga, event.id)).toMatchObject([{ id, name: 'Vic' }])
  expect(await getOffersForEvent(await aMember('Mia'), event.id)).toEqual([])
  await db().event.delete({ where: { id: event.id } })
  expect(await seen(id)).toMatchObject({ state: 'planned', event: null })
})
