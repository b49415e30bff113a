import { addWalkIn, checkIn } from '#domains/events/check-in/commands'
import {
  addGuest,
  approveGuest,
  approveGuests,
  declineGuest,
  removeGuest,
  seatGuest,
} from '#domains/events/guests/commands'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { saveVenue } from '#domains/events/venue/venue'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { anEvent, aPerson, fromNow, hour } from '#tests/support/community/factories'
import type { Case } from './organize-commands.ts'

async function aGuest(change: object = {}) {
  const [{ id: eventId }, { id: personId }] = [await anEvent(), await aPerson('Gus')]
  await db().rsvp.create({
    data: { id: newId(), eventId, personId, status: 'going', queuedAt: new Date(), ...change },
  })
  return { eventId, personId }
}

/** The commands for an event's guests. */
export const guestCommands: Record<string, () => Promise<Case>> = {
  addGuest: async () => {
    const { id } = await anEvent()
    const run = (actor: Actor) => addGuest(actor, id, { name: 'Gus', email: 'gus@example.org' })
    return { run, act: 'guest-added', subjectId: id, again: 'ok' }
  },
  approveGuest: async () => {
    const { eventId, personId } = await aGuest({ status: 'waitlisted', awaitsApproval: true })
    const run = (actor: Actor) => approveGuest(actor, eventId, personId)
    return { run, act: 'guest-approved', subjectId: eventId, again: 'ok' }
  },
  approveGuests: async () => {
    const { eventId, personId } = await aGuest({ status: 'waitlisted', awaitsApproval: true })
    const run = (actor: Actor) => approveGuests(actor, eventId, [personId])
    return { run, act: 'guest-approved', subjectId: eventId, again: 'ok' }
  },
  declineGuest: async () => {
    const { eventId, personId } = await aGuest({ status: 'waitlisted', awaitsApproval: true })
    const run = (actor: Actor) => declineGuest(actor, eventId, personId)
    return { run, act: 'guest-removed', subjectId: eventId, again: 'ok' }
  },
  seatGuest: async () => {
    const { eventId, personId } = await aGuest({ status: 'waitlisted' })
    const run = (actor: Actor) => seatGuest(actor, eventId, personId)
    return { run, act: 'guest-seated', subjectId: eventId, again: 'ok' }
  },
  removeGuest: async () => {
    const { eventId, personId } = await aGuest()
    const run = (actor: Actor) => removeGuest(actor, eventId, personId)
    return { run, act: 'guest-removed', subjectId: eventId, again: 'ok' }
  },
  checkIn: async () => {
    const { eventId, personId } = await aGuest()
    const run = (actor: Actor) => checkIn(actor, eventId, { personId, came: true })
    return { run, act: 'guest-checked-in', subjectId: eventId, again: 'ok' }
  },
  addWalkIn: async () => {
    const { id } = await anEvent({ startsAt: fromNow(hour), endsAt: fromNow(2 * hour) })
    const walkIn = { id: newId(), name: 'Gus' }
    return { run: (actor: Actor) => addWalkIn(actor, id, walkIn), act: 'walk-in-added', subjectId: id, again: 'ok' }
  },
  assignRole: async () => {
    const { eventId } = await aGuest()
    const run = (actor: Actor) => assignRole(actor, eventId, { role: 'host', email: 'gus@example.org' })
    return { run, act: 'event-role-assigned', subjectId: eventId, again: 'ok' }
  },
  removeRole: async () => {
    const { eventId, personId } = await aGuest()
    await db().eventRole.create({ data: { eventId, personId, role: 'host' } })
    const run = (actor: Actor) => removeRole(actor, eventId, { role: 'host', personId })
    return { run, act: 'event-role-removed', subjectId: eventId, again: 'ok' }
  },
  saveVenue: async () => {
    const { id } = await anEvent({ mode: 'in-person', place: 'Town library' })
    const run = (actor: Actor) => saveVenue(actor, { id, directions: 'The blue door.' })
    return { run, act: 'event-edited', subjectId: id, again: 'ok, again' }
  },
}
