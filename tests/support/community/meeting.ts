import { newId } from '#lib/ids'
import { hourMs, minuteMs } from '#lib/time/lengths'

/** What the addresses of an event are made of. */
export type Meeting = { id: string; slug: string }

/** An event's row with defaults: published, online, upcoming, unlimited seats. */
export function meetingRow<Change extends object>(change: Change) {
  const id = newId()
  return {
    id,
    slug: `chat-${id.slice(0, 8)}`,
    title: 'Coffee Chat',
    summary: '',
    summaryTree: { type: 'root', children: [] },
    status: 'published' as const,
    mode: 'online' as const,
    date: '2099-07-09',
    startTime: '18:00',
    endTime: '19:00',
    timeZone: 'America/Los_Angeles',
    startsAt: new Date('2099-07-10T01:00:00Z'),
    endsAt: new Date('2099-07-10T02:00:00Z'),
    ...change,
  }
}

/** Whether this slug belongs to one of the sample's monthly events. */
export function isMonthly(slug: string): boolean {
  return /^\d{4}-\d\d-\d\d-distributed-systems-chat-\d\d$/.test(slug)
}

/** The times of an hour's event that starts in so many minutes: 0 if it has just begun, or less if that was earlier. */
export function inMinutes(minutes: number): { startsAt: Date; endsAt: Date } {
  const startsAt = new Date(Date.now() + minutes * minuteMs)
  return { startsAt, endsAt: new Date(+startsAt + hourMs) }
}

/** An event's columns for these instants, in whole minutes. A running site corrects instants that differ from the local time. */
export function timesInUtc(start: Date, lengthMs: number) {
  const startsAt = new Date(+start - (+start % 60_000))
  const endsAt = new Date(+startsAt + lengthMs)
  const [startTime, endTime] = [startsAt.toISOString().slice(11, 16), endsAt.toISOString().slice(11, 16)]
  return { date: startsAt.toISOString().slice(0, 10), startTime, endTime, timeZone: 'UTC', startsAt, endsAt }
}
