import ical, {
  ICalAttendeeRole,
  ICalAttendeeStatus,
  ICalCalendarMethod,
  ICalEventClass,
  type ICalEventData,
  ICalEventStatus,
} from 'ical-generator'
import { withSeatWarning } from '#lib/auth/seat-warning'
import { hourSeconds } from '#lib/time/lengths'

export type CalendarEvent = {
  /** The event's iCalendar UID. It must never change, or calendars show an update as a second entry. */
  uid: string
  sequence: number
  title: string
  description: string
  location: string | null
  url: string
  startsAt: Date
  endsAt: Date
  cancelled: boolean
  stampedAt: Date
  /** The date ("YYYY-MM-DD") of an event without a recorded time, which is shown as all-day. Otherwise null. */
  day: string | null
}

export type CalendarPerson = { name: string; email: string }

/**
 * The iCalendar method (RFC 5546). PUBLISH shows an event to anyone; REQUEST invites one guest; CANCEL removes it from that
 * guest's calendar, because the event or the guest's RSVP was canceled.
 */
export type CalendarMessage =
  { method: 'PUBLISH' } | { method: 'REQUEST' | 'CANCEL'; attendee: CalendarPerson; replies?: boolean }

/** The event's STATUS. Null for a CANCEL that removes only one attendee, which must omit it (RFC 5546, 3.2.5). */
function iCalendarStatusOf({ method }: CalendarMessage, { cancelled }: CalendarEvent): ICalEventStatus | null {
  if (cancelled) return ICalEventStatus.CANCELLED
  return method === 'CANCEL' ? null : ICalEventStatus.CONFIRMED
}

const prodId = { company: 'Quorum', product: 'Quorum', language: 'EN' }

/** Every line, including the last, ends in CRLF (RFC 5545, 3.4). */
const withFinalCrlf = (text: string) => `${text.trimEnd()}\r\n`

/** The fields that invitations and feeds have in common. Times are UTC, so no VTIMEZONE is needed. */
function commonICalendarFieldsOf(event: Omit<FeedEvent, 'tentative'>): ICalEventData {
  return {
    id: event.uid,
    sequence: event.sequence,
    // A day without a time is a DATE, which has no time zone (RFC 5545, 3.3.4).
    ...(event.day
      ? { start: new Date(`${event.day}T00:00:00Z`), allDay: true }
      : { start: event.startsAt, end: event.endsAt }),
    stamp: event.stampedAt,
    summary: event.title,
    description: withSeatWarning(event.description, event.location),
    location: event.location,
    url: event.url,
  }
}

/** An event as iCalendar text (RFC 5545, RFC 5546). */
export function toICalendar(message: CalendarMessage, event: CalendarEvent, organizer: CalendarPerson): string {
  const calendar = ical({ prodId, method: ICalCalendarMethod[message.method] })
  const entry = calendar.createEvent({
    ...commonICalendarFieldsOf(event),
    status: iCalendarStatusOf(message, event),
    organizer,
  })

  if (message.method !== 'PUBLISH') {
    // An invite has personal links. Without a CLASS, all who share the calendar may read them (RFC 5545, 3.8.1.3).
    entry.class(ICalEventClass.PRIVATE)
    entry.createAttendee({
      ...message.attendee,
      rsvp: message.replies ?? false,
      role: ICalAttendeeRole.REQ,
      status: message.method === 'CANCEL' ? ICalAttendeeStatus.DECLINED : ICalAttendeeStatus.ACCEPTED,
    })
  }

  return withFinalCrlf(calendar.toString())
}

/** An event in a calendar feed. `tentative` is true if the subscriber's seat is not certain yet. */
export type FeedEvent = Omit<CalendarEvent, 'url'> & { url: string | null; tentative: boolean }

/** How often calendar apps should poll the feed, in seconds. Many poll less often. */
const refreshSeconds = hourSeconds

/** A calendar needs at least one component (RFC 5545, 3.6). The library writes a zone only as the whole calendar's. */
const utcZone = `BEGIN:VTIMEZONE
TZID:UTC
BEGIN:STANDARD
DTSTART:19700101T000000
TZOFFSETFROM:+0000
TZOFFSETTO:+0000
END:STANDARD
END:VTIMEZONE
`.replaceAll('\n', '\r\n')

/**
 * Builds an iCalendar feed titled `name`. It contains no current time, so it changes only when an event does. No entry
 * is marked private, since Google Calendar shows such entries of a feed as "Busy", even to its subscriber.
 */
export function toCalendarFeed(name: string, events: readonly FeedEvent[], organizer: CalendarPerson | null): string {
  const text = toFeedBatch(name, events, organizer)
  return events.length > 0 ? text : text.replace(/END:VCALENDAR\r\n$/, `${utcZone}$&`)
}

/** For a feed that is joined from batches: without events, it has only the header and footer, and is no valid calendar. */
export function toFeedBatch(name: string, events: readonly FeedEvent[], organizer: CalendarPerson | null): string {
  const calendar = ical({ prodId, name, method: ICalCalendarMethod.PUBLISH, ttl: refreshSeconds })
  for (const event of events)
    calendar.createEvent({
      ...commonICalendarFieldsOf(event),
      lastModified: event.stampedAt,
      status: event.cancelled
        ? ICalEventStatus.CANCELLED
        : event.tentative
          ? ICalEventStatus.TENTATIVE
          : ICalEventStatus.CONFIRMED,
      organizer,
    })
  return withFinalCrlf(calendar.toString())
}
