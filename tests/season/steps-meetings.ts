import * as fc from 'fast-check'
import { createEvent } from '#domains/events/edit/commands'
import { toEditableEvent } from '#domains/events/edit/view'
import { assignRole } from '#domains/events/roles/commands-assign'
import { cancelRsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { join, look } from '#tests/season/boards'
import { Breach } from '#tests/season/breach'
import { hasStarted, isClosed, isJoinOpen, meetingOf, tookPart } from '#tests/season/meetings'
import { userStep } from '#tests/season/step'
import { edit, filledIn } from '#tests/season/steps-organizer'
import { hasActiveRsvp } from '#tests/season/users'
import { addDays, labelOf, names, periodOf, type StoredEvent } from '#tests/season/world'
import { day, valued } from '#tests/support/community/factories'

// What the organizer does around a meeting.

const appoint = (role: 'moderator' | 'note-taker') =>
  userStep(`PERSON becomes the ${role} of EVENT`, names, {}, async ({ world, user, event }) =>
    user.account ? assignRole(world.organizer, event.id, { role, email: user.account.email }) : null,
  )

export const appointModerator = appoint('moderator')
export const appointNoteTaker = appoint('note-taker')

export const moveAfterClose = userStep(
  'EVENT moves to a later day, after its board was closed',
  ['organizer'],
  { days: fc.constantFrom(1, 3) },
  async (scene, { days }) =>
    isClosed(scene.event) ? edit(scene, { date: addDays(scene.event.date, days) }, { emailInvited: true }) : null,
)

const isAboutToStart = (event: StoredEvent) => isJoinOpen(event) && !hasStarted(event)

export const postpone = userStep('EVENT moves to the next day at the last minute', ['organizer'], {}, async (scene) =>
  isAboutToStart(scene.event) ? edit(scene, { date: addDays(scene.event.date, 1) }, { emailInvited: true }) : null,
)

export const delay = userStep(
  'EVENT is delayed by half an hour at the last minute',
  ['organizer'],
  {},
  async (scene) =>
    isAboutToStart(scene.event) && scene.event.startTime === '18:00'
      ? edit(scene, { startTime: '18:30', endTime: '19:30' }, { emailInvited: true })
      : null,
)

export const cancelAfterTakingPart = userStep(
  'A guest who has taken part in EVENT cancels before its start',
  ['organizer'],
  {},
  async ({ world, event }) => {
    const meeting = meetingOf(world, event)
    const person = world.people.find((one) => tookPart(meeting, one.name) && hasActiveRsvp(event, one))
    if (!person || hasStarted(event)) return null

    world.history.push(`    it is ${person.name}`)
    return cancelRsvpAsMember(person, event.id)
  },
)

export const copy = userStep('EVENT is copied', ['organizer'], {}, async ({ world, event }) => {
  const change = { title: `Copy ${world.events.length} of a chat`, date: addDays(event.date, 9) }
  const made = await createEvent(world.organizer, eventBody.parse(filledIn(toEditableEvent(event), change)), event.id)
  const { chathamHouse, notesHidden } = meetingOf(world, event)
  if (made.ok) Object.assign(meetingOf(world, made.value), { chathamHouse, notesHidden })
  return made
})

/** The first skip shows that nothing else is in the way. */
export const lookAndSkip = userStep(
  'PERSON looks at the board of the last event of the series, and skips it',
  ['organizer'],
  {},
  async ({ world, user }) => {
    const event = world.events.findLast(({ seriesDate, status }) => seriesDate && status === 'published')
    // Restoring a nearer date would invite people.
    if (!event?.seriesDate || event.startsAt.getTime() < world.time + 8 * day) return null
    const date = event.seriesDate
    const skip = () => skipSeriesDate(world.organizer, world.seriesId, date)
    const skipped = await skip()
    if (!skipped.ok) return skipped
    valued(await restoreSeriesDate(world.organizer, world.seriesId, date))
    await look({ user, event })
    await join({ world, user, event }, { watching: true })
    const again = await skip()
    if (!again.ok)
      throw new Breach('Twins: a look at a board changes nothing', `${labelOf(event)}: ${again.failure.message}`)
    world.calledOff.add(periodOf(world, date))
    return again
  },
)
