import { eventIsOver } from '#domains/events/rules'
import type { EventState } from '#domains/events/rules-status'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

type PlannedEvent = EventState & { endsAt: Date }
type Times = { startsAt: Date; endsAt: Date }

export type Affected = {
  /** Whether anyone has RSVP'd or was invited. */
  hasAudience: boolean
  /** Whether anyone was checked in, or a topic was discussed. */
  tookPlace: boolean
}

/** Checks an event's new time. One that took place can't move into the future, since postponing erases who came. */
export function checkReschedule(before: PlannedEvent, after: Times, affected: Affected, now: Date): Result<null> {
  if (affected.tookPlace && before.overAt <= now && now < after.startsAt)
    return invalidDate(t('This event is over, and moving it would erase who came. Use “Copy event” for another day.'))

  return affected.hasAudience ? checkNewTimeForAudience(before, after, now) : ok(null)
}

/**
 * An event with guests or invitees can't move from the future into the past (they would hear too late), or from the
 * past into the future (they would be invited again). "Past" means after the planned end, so an event whose board was
 * closed early can still be postponed. One that is running over can get a later end.
 */
function checkNewTimeForAudience(before: PlannedEvent, after: Times, now: Date): Result<null> {
  if (before.status === 'cancelled') return ok(null)

  const [wasOver, isOver] = [before.endsAt <= now, after.endsAt <= now]
  if (!wasOver && isOver && before.status === 'published')
    return invalidDate(
      t(
        'That time has passed, and people have already RSVP’d or were invited. Choose a later time, or cancel the event.',
      ),
    )

  const extendsMeeting = now < before.overAt && after.startsAt <= now
  // This includes a draft, since “It didn’t happen” keeps its RSVPs.
  if (wasOver && !extendsMeeting && !isOver)
    return invalidDate(
      t('This event is over. Copy it for another day, so that people who had a seat aren’t invited again.'),
    )
  return ok(null)
}

/** Whether an event is moved to a future time after its planned end. A short delay doesn't count as postponing. */
export function isPostponed(before: { endsAt: Date }, after: { startsAt: Date }, now: Date): boolean {
  return now < after.startsAt && before.endsAt <= after.startsAt
}

const invalidDate = (message: string) => fail('invalid', 'invalid', message, { fields: { date: [message] } })

export function checkMayCancelOrRestore(event: PlannedEvent, now: Date): Result<null> {
  if (event.status === 'draft') return fail('conflict', 'event-draft', t('This is a draft, so no one has RSVP’d.'))
  if (now >= event.overAt) return eventIsOver()
  return ok(null)
}
