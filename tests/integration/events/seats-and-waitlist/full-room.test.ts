import { expect, it } from 'vitest'
import { seatGuest } from '#domains/events/guests/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getGuestListCsv } from '#domains/export/queries'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { announce, endWithNotes, mailsTo } from '#tests/integration/support/invited-people'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

/** Two subscribers at a series' first date: Ana has the only seat, and Bo waits. */
async function aFullRoom() {
  const series = await threeEvents()
  await db().event.updateMany({ data: { capacity: 1, plusOnes: 1 } })

  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (const guest of [ana, bo]) {
    valued(await rsvpAsMember(guest, series.first))
    valued(await setOwnSubscription(guest, 'on'))
  }
  return { ...series, ana, bo }
}

it('seats only the chosen party over the limit, once the organizer has agreed', async () => {
  const { olga, first, bo } = await aFullRoom()
  const cy = await aMember('Cy')
  valued(await rsvpAsMember(cy, first, { plusOnes: 1 }))
  expect(codeOf(await seatGuest(olga, first, cy.id))).toBe('event-full')

  for (const _twice of [1, 2]) valued(await seatGuest(olga, first, cy.id, { overLimit: true }))
  expect(await db().rsvp.findMany({ where: { status: 'waitlisted' } })).toMatchObject([{ personId: bo.id }])
  expect(await db().event.findUnique({ where: { id: first } })).toMatchObject({ capacity: 1 })
  expect((await mailsTo(cy)).filter(({ text }) => text.includes('An organizer gave you a seat.'))).toHaveLength(1)
})

it('invites to the waitlist', async () => {
  const { olga, first } = await aFullRoom()
  const cy = await aSubscriber('cy')
  await announce(olga, first)

  const [mail] = await mailsTo(cy)
  expect(mail?.text).toContain('Join the waitlist')
  expect(mail?.text).not.toContain('Save my seat')
})

it.each([
  ['going', ['Ana']],
  ['waitlisted', ['Bo']],
  [undefined, ['Ana', 'Bo']],
] as const)('downloads the guests of the filter %s', async (show, names) => {
  const { olga, first } = await aFullRoom()

  expect(valued(await getGuestListCsv(olga, first, 'short', show)).text.match(/Ana|Bo/g)).toEqual(names)
})

const notesTo = async (reader: Member) =>
  (await mailsTo(reader)).filter(({ subject }) => /^(Notes|Thanks)/.test(subject))

it('sends the notes once to a subscriber who waited, and both they and the guests get the button for the next date', async () => {
  const { olga, first, second, ana, bo } = await aFullRoom()
  await db().notesRequest.create({ data: { id: newId(), eventId: first, email: bo.email, confirmedAt: new Date() } })
  await endWithNotes(olga, first)
  await emailNotesToGuests(first)

  const [mail, ...more] = await notesTo(bo)
  expect(more).toEqual([])
  for (const words of ['Save my seat', `/invitation/${second}`, 'Read the notes', 'Unsubscribe'])
    expect(mail?.text).toContain(words)
  expect(mail?.text).not.toMatch(/promised|for coming|Rate the event/)

  const [thanks] = await notesTo(ana)
  expect(thanks?.text).toContain('Save my seat')
  expect(thanks?.text).toContain('/invitation/')
})

it.each<[string, (bo: Member, seriesId: string) => Promise<unknown>]>([
  ['unsubscribed', (bo) => setOwnSubscription(bo, 'off')],
  ['stopped the series', ({ email }, seriesId) => db().stoppedSeries.create({ data: { email, seriesId } })],
  ['was never approved', ({ id }) => db().rsvp.updateMany({ where: { personId: id }, data: { awaitsApproval: true } })],
])('sends no notes to someone who %s, and the others keep their button', async (_case, change) => {
  const { olga, id, first, ana, bo } = await aFullRoom()
  await change(bo, id)
  await endWithNotes(olga, first)

  expect(await notesTo(bo)).toEqual([])
  expect((await notesTo(ana))[0]?.text).toContain('Save my seat')
})

it('sends none to the waitlist if the thank-you is off', async () => {
  const { olga, first, bo } = await aFullRoom()
  await db().event.updateMany({ data: { mutedReminders: ['thanks'] } })
  await endWithNotes(olga, first)

  expect(await notesTo(bo)).toEqual([])
})
