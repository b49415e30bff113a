import { dayMs, hourMs } from '#lib/time/lengths'

export const reminders = ['week', 'day', 'hour'] as const
export type Reminder = (typeof reminders)[number]

/** The emails that can be switched off: reminders, and the thank-you with the notes. The API lists them in this order. */
export const optionalMails = ['week', 'day', 'thanks', 'hour'] as const
export type OptionalMail = (typeof optionalMails)[number]

/**
 * What a site can turn off. Without `all-without-seat-limit`, an event without a limit on seats has no reminder a week
 * before, and doesn't ask “Still coming?”.
 */
export const siteReminderSettings = [...optionalMails, 'all-without-seat-limit'] as const
export type SiteReminderSetting = (typeof siteReminderSettings)[number]

/**
 * When each reminder is sent, in ms before the event's start. It is due at `from`. After downtime, or if the event was
 * moved, it is sent late, but not after `until`.
 */
export const reminderTimes: Readonly<Record<Reminder, { from: number; until: number }>> = {
  week: { from: 7 * dayMs, until: 3 * dayMs },
  day: { from: dayMs, until: 2 * hourMs },
  hour: { from: hourMs, until: 0 },
}

/** A guest gets a reminder only if they got their seat at least this many ms before the reminder was due. */
export const recentSeatMs: Readonly<Record<Reminder, number>> = { week: dayMs, day: dayMs, hour: 0 }

/**
 * A reminder is sent again if the event is postponed by at least this many ms. `day` and `week` are an hour less than
 * their name says, because a change to daylight saving time shortens a day by an hour.
 */
export const resendAfterDelayMs: Readonly<Record<Reminder, number>> = {
  week: 7 * dayMs - hourMs,
  day: dayMs - hourMs,
  hour: hourMs,
}

/** When a reminder goes out, derived from the start, so that it moves with the event. */
export function reminderTime(reminder: Reminder, startsAt: Date): Date {
  return new Date(startsAt.getTime() - reminderTimes[reminder].from)
}

export function isTooLateForReminder(reminder: Reminder, startsAt: Date, now: Date): boolean {
  return startsAt.getTime() - now.getTime() <= reminderTimes[reminder].until
}

export function isReminderDue(reminder: Reminder, startsAt: Date, now: Date): boolean {
  return reminderTime(reminder, startsAt) <= now && !isTooLateForReminder(reminder, startsAt, now)
}

/**
 * Whether to ask a guest “Still coming?”. They are asked from the day-before reminder until they answer. A guest who
 * only just got a seat gets no such reminder, and so isn't asked.
 */
export function shouldAskIfStillComing(
  rsvp: { status: string; dayReminder: Date | null; keptAt: Date | null },
  startsAt: Date,
  now: Date,
): boolean {
  const left = startsAt.getTime() - now.getTime()
  const isAsked = rsvp.dayReminder !== null && startsAt.getTime() - rsvp.dayReminder.getTime() < resendAfterDelayMs.day
  return rsvp.status === 'going' && left > 0 && left <= dayMs && isAsked && rsvp.keptAt === null
}
