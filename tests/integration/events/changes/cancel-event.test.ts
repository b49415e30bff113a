import { expect, it } from 'vitest'
import { runBoardCommand } from '#domains/board/commands'
import { getBoard } from '#domains/board/queries'
import { cancelEvent, publishEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import { getEvent, getEventIcsFile, getMyRsvps, getNextEvent } from '#domains/events/pages/queries'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { cancelBody } from '#domains/events/schema'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox, queued } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

const reason = 'The room has no power.\nWe meet next month.'
const organizer = () => aMember('Olga', 'organizer')
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })

/** An event with one seat: Ana has it, Bo is on the waitlist, Cy has canceled. Their earlier mails are deleted. */
async function aFullEvent(): Promise<{ event: Event; olga: Member; ana: Member; bo: Member }> {
  const [event, olga] = [await anEvent({ capacity: 1, sequence: 3 }), await organizer()]
  const [ana, bo, cy] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy')]
  for (const who of [ana, bo, cy]) valued(await rsvpAsMember(who, event.id))
  valued(await cancelRsvpAsMember(cy, event.id))
  await deliver()
  await db().outgoingMail.deleteMany()
  return { event, olga, ana, bo }
}

const steps = async (to: string) => (await invitations(to)).map(({ method, sequence }) => [method, sequence])

it('sends guests a CANCEL with a higher SEQUENCE, and emails the waitlist', async () => {
  const { event, olga } = await aFullEvent()
  expect(valued(await cancelEvent(olga, event.id, reason))).toEqual({ mailed: 2, stopped: [] })
  expect(await queued()).toEqual(['event-cancelled ana@example.org', 'event-cancelled bo@example.org'])
  await deliver()

  const [last] = (await invitations('ana@example.org')).slice(-1)
  expect(last).toMatchObject({
    method: 'CANCEL',
    uid: `${event.id}@127.0.0.1`,
    sequence: 4,
    status: 'CANCELLED',
    start: new Date(Math.floor(event.startsAt.getTime() / 1000) * 1000),
    attendees: ['mailto:ana@example.org'],
  })
  const [mail] = await mailbox('ana@example.org')
  expect(mail).toMatchObject({ subject: 'Canceled: Coffee Chat', text: expect.stringContaining(reason) })
  expect(mail?.text).not.toContain('example.org/room')
  expect(await mailbox('bo@example.org')).toMatchObject([{ attachments: [] }, {}])
})

it("shows on the event's page, the calendar, home, My RSVPs and the board", async () => {
  const { event, olga, ana } = await aFullEvent()
  valued(await cancelEvent(olga, event.id, reason))
  expect(await getEvent(ana, event.slug)).toMatchObject({ status: 'cancelled', cancelReason: reason, sequence: 4 })
  const file = await getEventIcsFile(ana, event.slug)
  expect(file?.text).toContain('STATUS:CANCELLED')
  expect(file?.text).toContain('SEQUENCE:4')
  expect(await getNextEvent(ana)).toBeNull()
  expect(await getMyRsvps(ana)).toMatchObject([{ state: 'going', off: true }])

  const claim = { sessionId: ana.sessionId, guest: null }
  expect((await getBoard(claim, event.id)).ok).toBe(true)
  const proposal = { id: newId(), type: 'propose', title: 'Still on?', details: '' } as const
  expect(codeOf(await runBoardCommand(claim, event.id, proposal))).toBe('event-cancelled')
  expect(codeOf(await rsvpAsMember(await aMember('Di'), event.id))).toBe('event-cancelled')
})

it('is idempotent, also when requested twice at once', async () => {
  const { event, olga } = await aFullEvent()
  const both = await Promise.all([reason, reason].map((why) => cancelEvent(olga, event.id, why)))
  expect(both.map((one) => valued(one).mailed).sort()).toEqual([0, 2])
  expect(codeOf(await cancelEvent(olga, event.id, 'Other words.'))).toBe('event-cancelled')
  expect(await read(event.id)).toMatchObject({ sequence: 4, cancelReason: reason })
  expect(await queued()).toHaveLength(2)
  expect(await db().auditEntry.count()).toBe(1)
})

it('works only for upcoming published events', async () => {
  const olga = await organizer()
  const over = await anEvent({ startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) })
  const draft = await anEvent({ status: 'draft' })
  const cancelledLongAgo = await anEvent({ status: 'cancelled', startsAt: fromNow(-day), endsAt: fromNow(-hour) })
  expect(codeOf(await cancelEvent(olga, over.id, reason))).toBe('event-over')
  expect(codeOf(await cancelEvent(olga, draft.id, reason))).toBe('event-draft')
  expect(codeOf(await restoreEvent(olga, cancelledLongAgo.id))).toBe('event-over')
  expect(codeOf(await restoreEvent(olga, draft.id))).toBe('event-draft')
  for (const command of [restoreEvent, unpublishEvent])
    expect(codeOf(await command(olga, newId()))).toBe('no-such-event')
  expect(codeOf(await cancelEvent(olga, newId(), reason))).toBe('no-such-event')
  for (const empty of ['', '  \n ', '\u200b']) expect(cancelBody.safeParse({ reason: empty }).success).toBe(false)
})

it('can be undone: guests get a new invitation, seats and waitlist are unchanged', async () => {
  const { event, olga, ana } = await aFullEvent()
  valued(await cancelEvent(olga, event.id, reason))
  await deliver()
  expect(valued(await restoreEvent(olga, event.id))).toEqual({ mailed: 2, stopped: [] })
  expect(valued(await restoreEvent(olga, event.id))).toEqual({ mailed: 0, stopped: [] })
  await deliver()
  expect(await steps('ana@example.org')).toEqual([
    ['REQUEST', 3],
    ['CANCEL', 4],
    ['REQUEST', 5],
  ])
  expect((await mailbox('bo@example.org'))[0]?.text).toContain('This event is back on')
  expect(await getEvent(ana, event.slug)).toMatchObject({
    status: 'published',
    cancelReason: null,
    going: 1,
    waiting: 1,
  })
})

it('sends no outdated mail if undone before delivery', async () => {
  const { event, olga } = await aFullEvent()
  valued(await cancelEvent(olga, event.id, reason))
  valued(await restoreEvent(olga, event.id))
  await deliver()
  expect(await steps('ana@example.org')).toEqual([
    ['REQUEST', 3],
    ['REQUEST', 5],
  ])
  expect((await mailbox('bo@example.org')).map(({ subject }) => subject)).not.toContain('Canceled: Coffee Chat')
})

it('unpublishes an event only without guests and waitlist', async () => {
  const { event, olga, ana, bo } = await aFullEvent()
  expect(codeOf(await unpublishEvent(olga, event.id))).toBe('people-come')
  for (const who of [ana, bo]) valued(await cancelRsvpAsMember(who, event.id))
  valued(await unpublishEvent(olga, event.id))
  valued(await unpublishEvent(olga, event.id))
  expect(await read(event.id)).toMatchObject({ status: 'draft', sequence: 4 })
  expect(await getEvent(ana, event.slug)).toBeNull()
  valued(await publishEvent(olga, event.id))
  valued(await cancelEvent(olga, event.id, reason))
  expect(codeOf(await unpublishEvent(olga, event.id))).toBe('event-cancelled')
})
