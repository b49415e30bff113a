import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { requestSignIn } from '#domains/people/commands'
import { submitConductReport } from '#domains/people/conduct-reports'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { saveFormDraft } from '#lib/http/form-drafts'
import { newId } from '#lib/ids'
import { accepted, aGuest, run } from '#tests/integration/support/board'
import { reused } from '#tests/integration/support/reused'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, valued } from '#tests/support/community/factories'

/** A member's claim on a board. */
export const claimOf = ({ sessionId }: Member) => ({ sessionId, guest: null })

/**
 * Creates a person, Anastasia, with every kind of data that the site stores about a person. She has the event's only seat,
 * and Bo is on the waitlist.
 */
export const aLife = reused(async () => {
  const [olga, bo, ana] = [await aMember('Olga', 'organizer'), await aMember('Bo'), await aMember('Anastasia')]
  const event = await anEvent({ capacity: 1 })
  const { link } = await aRequest(event, ana.email, { name: 'Anastasia', topic: 'Her topic' })
  valued(await actByRsvpLink(ana, link, { action: 'confirm', name: 'Anastasia', topic: 'Her topic' }, 'a test'))
  valued(await rsvpAsMember(bo, event.id))
  const topic = await db().topic.findFirstOrThrow()
  // Joined as a guest in another browser, then merged into the member on sign-in.
  const guest = await aGuest(event.id, 'Anastasia at work')
  const line = { type: 'add-line', topicId: topic.id, kind: 'note', text: 'Her line' } as const
  accepted(await run({ ...claimOf(ana), guest: guest.guest }, event.id, line))
  accepted(await run(claimOf(ana), event.id, { type: 'vote', topicId: topic.id }))
  accepted(await run(claimOf(bo), event.id, { type: 'vote', topicId: topic.id }))
  accepted(await run(claimOf(bo), event.id, { ...line, text: 'His line' }))
  valued(await requestSignIn({ email: ana.email }, 'b'))
  const offer = { kind: 'host', name: ana.name, email: ana.email, answers: { room: 'At home' } }
  await db().offer.create({ data: { id: newId(), ...offer } })
  await db().offer.create({ data: { id: newId(), ...offer, name: 'Bo', email: bo.email, answeredById: ana.id } })
  valued(await submitConductReport({ what: 'Something', contact: ana.email }))
  await saveFormDraft('b', 'rsvp', {
    values: { email: ana.email },
    failure: { kind: 'invalid', code: 'invalid', message: 'x' },
  })
  await db().eventModerator.create({ data: { eventId: event.id, personId: ana.id } })
  await db().eventRole.create({ data: { eventId: event.id, personId: ana.id, role: 'host' } })
  await db().moderatorInvitation.create({ data: { eventId: event.id, email: ana.email } })
  await db().auditEntry.create({ data: { id: newId(), actorId: ana.id, act: 'notes-saved', subject: 'notes' } })
  return { olga, bo, ana, event, topic }
})
