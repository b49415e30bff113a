import * as fc from 'fast-check'
import type { Choices } from '#domains/events/changes/schema'
import {
  cancelEvent,
  deleteDraft,
  editEvent,
  publishEvent,
  restoreEvent,
  unpublishEvent,
} from '#domains/events/edit/commands'
import { eventPatchBody } from '#domains/events/edit/schema'
import { toEditableEvent } from '#domains/events/edit/view'
import { addGuest, approveGuest, removeGuest, seatGuest } from '#domains/events/guests/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { getAnnouncement } from '#domains/events/invitations/queries'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { eventBody } from '#domains/events/schema'
import { editSeries, restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { endSeries } from '#domains/events/series/commands-end'
import { getEditableSeries } from '#domains/events/series/queries'
import { seriesBody } from '#domains/events/series/schema'
import { saveVenue } from '#domains/events/venue/venue'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { blockAddress, blockPerson, unblockPerson } from '#domains/organize/commands-block-person'
import { removeSubscriber } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { parse } from '#lib/http/handler/parse-with-schema'
import { newId } from '#lib/ids'
import { ok } from '#lib/result'
import { recordAcceptedTopics } from '#tests/season/meetings'
import { type Scene, step, userStep, weighted } from '#tests/season/step'
import { signIn } from '#tests/season/users'
import { addDays, isOver, periodOf, places, rsvpOf } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

/** What an organizer enters if a format needs it. */
export const whereabouts = { place: places[0], joinUrl: 'https://example.org/meeting-1', joinDetails: 'passcode-1' }

export const format = fc.constantFrom(
  { mode: 'in-person' },
  { mode: 'online' },
  { mode: 'hybrid', separateSeats: false },
  { mode: 'hybrid', separateSeats: true, onlineSeats: 1 },
  { mode: 'hybrid', separateSeats: true, onlineSeats: 3 },
)

/** The last word of a question stays when it is reworded. */
export const questions = fc.constantFrom(
  '',
  'Do you want lunch?',
  'May we take photos?\nDo you want lunch?',
  'Do you want some lunch?\nMay we take photos?',
)

const setting = fc.oneof<fc.Arbitrary<object>[]>(
  format,
  format,
  fc.record({ place: fc.constantFrom(...places) }),
  fc.record({ capacity: fc.integer({ min: 1, max: 5 }) }),
  fc.record({ approves: fc.boolean() }),
  fc.record({ questions }),
  fc.record({
    with: fc.subarray([
      { name: 'Acme', url: 'https://example.org/acme' },
      { name: 'Kim', line: 'Co-host' },
    ]),
  }),
  fc.constantFrom(
    { startTime: '15:00', endTime: '16:00' },
    { startTime: '18:00', endTime: '21:00' },
    { startTime: '23:00', endTime: '00:30' },
  ),
  fc.constantFrom<object[]>(
    { title: 'Tea Time #1' },
    { timeZone: 'America/New_York' },
    { plusOnes: 0 },
    { rsvpHours: 24 },
    { joinUrl: 'https://example.org/meeting-2', joinDetails: 'passcode-2' },
  ),
)

/** A form as it was opened, with a change. */
export function filledIn(saved: object, change: object): object {
  return {
    ...whereabouts,
    ...Object.fromEntries(Object.entries(saved).filter(([, value]) => value !== undefined)),
    ...change,
  }
}

const choices = fc.constantFrom<Choices[]>(
  {},
  {},
  { emailInvited: true },
  { emailInvited: false },
  { note: 'Sorry!' },
  { samePlace: true },
  { emailGuests: false, emailInvited: false },
)

export async function edit({ world, event }: Pick<Scene, 'world' | 'event'>, change: object, choices: Choices) {
  world.choices = choices
  const input = eventBody.parse(filledIn(toEditableEvent(event), change))
  const done = await editEvent(world.organizer, event.id, event.revision, input, choices)
  if (done.ok) noteEditedFields({ world, event }, change)
  return done
}

function noteEditedFields({ world, event }: Pick<Scene, 'world' | 'event'>, change: object) {
  world.editedByHand.set(event.id, [...(world.editedByHand.get(event.id) ?? []), ...Object.keys(change)])
}

const patch = userStep(
  'A program changes some fields of EVENT',
  ['organizer'],
  { change: setting, choices },
  async ({ world, event }, { change, choices }) => {
    world.choices = choices
    const done = await editEvent(world.organizer, event.id, undefined, eventPatchBody.parse(change), choices)
    if (done.ok) noteEditedFields({ world, event }, change)
    return done
  },
)

const changeEvent = step('EVENT changes', { change: setting, choices }, (scene, { change, choices }) =>
  edit(scene, change, choices),
)

export const shrinkRoom = step('EVENT gets one seat in the room, and three online', {}, (scene) =>
  edit(scene, { mode: 'hybrid', separateSeats: true, capacity: 1, onlineSeats: 3 }, { emailInvited: true }),
)

export const move = step('EVENT moves', { days: fc.constantFrom(-2, -1, 1, 10), choices }, (scene, { days, choices }) =>
  edit(scene, { date: addDays(scene.event.date, days) }, choices),
)

const seriesSetting = fc.oneof(setting, setting, fc.record({ weekday: fc.constantFrom('TU', 'WE', 'TH', 'FR') }))

const changeSeries = step(
  'The series changes',
  { change: seriesSetting, choices },
  async ({ world }, { change, choices }) => {
    world.choices = choices
    const saved = valued(await getEditableSeries(world.organizer, world.seriesId))
    // The form refuses a series that was ended before its first date, until it gets a later last date.
    const input = parse(seriesBody, filledIn(saved, change))
    return input.ok ? editSeries(world.organizer, world.seriesId, saved.revision, input.value, choices) : input
  },
)

const end = step('The series ends after EVENT', {}, ({ world, event }) => {
  world.choices = { emailInvited: true }
  return endSeries(world.organizer, world.seriesId, { ...world.choices, reason: 'We take a break.', after: event.date })
})

export const cancel = step('EVENT is canceled', { choices }, async ({ world, event }, { choices }) => {
  world.choices = choices
  const done = await cancelEvent(world.organizer, event.id, 'The room is flooded.', choices)
  if (done.ok && event.seriesDate) world.calledOff.add(periodOf(world, event.seriesDate))
  return done
})

export const restore = step('The first canceled event is restored', { choices }, async ({ world }, { choices }) => {
  const event = world.events.find((one) => one.status === 'cancelled' && !isOver(one))
  if (!event) return null
  world.choices = choices
  const done = await restoreEvent(world.organizer, event.id, choices)
  if (done.ok && event.seriesDate) world.calledOff.delete(periodOf(world, event.seriesDate))
  if (done.ok) world.openedByHand.add(event.id)
  return done
})

export const publish = step('The first draft is published', {}, async ({ world }) => {
  const event = world.events.find((one) => one.status === 'draft' && !one.skippedFrom && !isOver(one))
  if (!event) return null
  const done = await publishEvent(world.organizer, event.id)
  if (done.ok) world.openedByHand.add(event.id)
  return done
})

const takeBack = step('EVENT is unpublished, or deleted if it is a draft', {}, async ({ world, event }) => {
  if (event.status !== 'draft') return unpublishEvent(world.organizer, event.id)
  const done = await deleteDraft(world.organizer, event.id)
  if (done.ok) world.editedByHand.delete(event.id)
  return done
})

const skip = step('The last event of the series is skipped', {}, async ({ world }) => {
  const date = world.events.findLast(({ seriesDate, skippedFrom }) => seriesDate && !skippedFrom)?.seriesDate
  if (!date) return null
  const done = await skipSeriesDate(world.organizer, world.seriesId, date)
  if (done.ok) world.calledOff.add(periodOf(world, date))
  return done
})

const unskip = step('The first skipped date is restored', {}, async ({ world }) => {
  const { skipped } = await db().series.findUniqueOrThrow({ where: { id: world.seriesId } })
  const event = world.events.find(({ skippedFrom }) => skippedFrom)
  const date = event?.seriesDate ?? skipped[0]
  if (!date) return null
  const done = await restoreSeriesDate(world.organizer, world.seriesId, date)
  if (done.ok) world.calledOff.delete(periodOf(world, date))
  if (done.ok && event) world.openedByHand.add(event.id)
  return done
})

export const setDoorCode = step('The place of EVENT gets a new door code', {}, async ({ world, event }) => {
  if (!event.place) return null
  const doorCode = `door-${world.doorCodes.size}`
  world.doorCodes.set(doorCode, [event.place])
  return saveVenue(world.organizer, { id: event.id, doorCode })
})

export const anyEventStep = weighted(
  [12, changeEvent],
  [8, patch],
  [6, move],
  [16, changeSeries],
  [1, end],
  [2, cancel],
  [4, restore],
  [3, publish],
  [2, takeBack],
  [2, skip],
  [2, unskip],
  [2, setDoorCode],
)

export const approve = step(
  'The first RSVP to approve at EVENT is answered',
  { yes: fc.constantFrom(true, true, false) },
  async ({ world, event }, { yes }) => {
    const person = world.people.find(
      (one) => rsvpOf(event, one)?.status === 'waitlisted' && rsvpOf(event, one)?.awaitsApproval,
    )
    return person ? (yes ? approveGuest : removeGuest)(world.organizer, event.id, person.id) : null
  },
)

const block = step('PERSON is blocked or unblocked', {}, async ({ world, person }) => {
  // Every other member is blocked by their address, and the others on their page.
  const isByAddress = !person.blocked && world.people.indexOf(person) % 2 === 0
  const done = isByAddress
    ? await blockAddress(world.organizer, person.email)
    : await (person.blocked ? unblockPerson : blockPerson)(world.organizer, person.id)

  if (done.ok) person.blocked = !person.blocked
  if (done.ok && !person.blocked) await signIn(person)
  return done
})

const audience = fc.constantFrom<object[]>(
  { going: true, waitlist: true },
  { subscribers: true, last: true },
  { tag: 'friend' },
)

export const message = step(
  'A message about EVENT is sent',
  { audience, scheduled: fc.boolean() },
  ({ world, event }, { audience, scheduled }) => {
    const when = scheduled ? { date: event.date, time: '09:00' } : {}
    const text = { id: newId(), eventId: event.id, subject: 'See you soon', markdown: 'Bring a mug.', intent: 'send' }
    return saveOrSendMessage(world.organizer, messageBody.parse({ ...text, ...audience, ...when }))
  },
)

export const tidySubscribers = step('Former subscribers are removed from the list', {}, async ({ world }) => {
  const former = await db().subscription.findMany({ where: { endedAt: { not: null } } })
  for (const { id } of former) valued(await removeSubscriber(world.organizer, id))

  // Their answers to invitations go with them.
  for (const person of world.people.filter(({ email }) => former.some((one) => one.email === email)))
    for (const { declined } of world.meetings.values()) declined.delete(person.name)
  return former.length > 0 ? ok(null) : null
})

const role = fc.constantFrom('moderator', 'speaker', 'host')

export const giveRole = step('PERSON gets a role at EVENT', { role }, ({ world, person, event }, { role }) => {
  if (role === 'host') world.mayExceedLimit = person.id
  return assignRole(world.organizer, event.id, { role, email: person.email })
})

const takeRole = step('The first helper at EVENT loses a role', { role }, async ({ world, event }, { role }) => {
  const person = world.people.find(({ id }) => event.helpers.includes(id))
  return person ? removeRole(world.organizer, event.id, { role, personId: person.id }) : null
})

const add = step('PERSON is added to EVENT', {}, ({ world, person, event }) =>
  addGuest(world.organizer, event.id, { name: person.name, email: person.email }),
)

const seat = step('PERSON is given a seat at EVENT', {}, ({ world, person, event }) =>
  seatGuest(world.organizer, event.id, person.id),
)

export const leaveOneSeat = step('EVENT gets one seat, without approval', {}, (scene) =>
  edit(scene, { separateSeats: false, capacity: 1, approves: false }, { emailInvited: true }),
)

export const seatOverLimit = step(
  'Someone who waits is seated at EVENT over the limit',
  {},
  async ({ world, event }) => {
    const rsvp = world.people.map((one) => rsvpOf(event, one)).findLast((one) => one?.status === 'waitlisted')
    if (!rsvp) return null

    world.mayExceedLimit = rsvp.personId
    return seatGuest(world.organizer, event.id, rsvp.personId, { overLimit: true })
  },
)

const remove = step('PERSON is removed from EVENT', {}, ({ world, person, event }) =>
  removeGuest(world.organizer, event.id, person.id),
)

export const announce = step('EVENT is announced', {}, async ({ world, event }) => {
  const { mail, topics } = valued(await getAnnouncement(world.organizer, event.id, readTopicTeaser))
  const done = await announceEvent(world.organizer, event.id, { action: 'send', topics })
  if (done.ok) recordAcceptedTopics(world, event, mail.text)
  return done
})

const holdInvitation = step('The invitation to EVENT is held, or resumed', {}, ({ world, event }) =>
  announceEvent(world.organizer, event.id, { action: event.inviteHeld ? 'resume' : 'hold' }),
)

export const anyPeopleStep = weighted(
  [6, approve],
  [2, add],
  [1, seat],
  [2, remove],
  [3, giveRole],
  [2, takeRole],
  [1, block],
  [2, message],
  [1, announce],
  [1, holdInvitation],
)
