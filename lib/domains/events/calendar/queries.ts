import type { Root } from 'hast'
import { type JoinLinkFields, personalMeetingUrlOf, seatUrlOf } from '#domains/events/meeting-links/meeting-links'
import { joinDetailsOf, rsvpLinkExpiry, rsvpTokenScope } from '#domains/events/rules'
import { receivesCalendarReplies } from '#domains/mail/bounces-and-inbound-webhook'
import { isolateBidi, mailSafeUrl } from '#domains/mail/render-html-and-text'
import { senderAddressOf } from '#domains/mail/rules'
import { makeToken } from '#lib/auth/token'
import { googleCalendarUrl } from '#lib/calendar/google'
import { type CalendarEvent, type CalendarMessage, type CalendarPerson, toICalendar } from '#lib/calendar/ics'
import { type OutlookLinks, outlookEventLinks } from '#lib/calendar/outlook'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { excerptOf } from '#lib/markdown/excerpt'
import { paths } from '#lib/paths'
import { localDateOf } from '#lib/time/dates'
import { t } from '#lib/translation/t'

type CalendarFields = Pick<
  Event,
  | 'id'
  | 'uid'
  | 'slug'
  | 'title'
  | 'status'
  | 'mode'
  | 'place'
  | 'joinUrl'
  | 'joinDetails'
  | 'startsAt'
  | 'endsAt'
  | 'startTime'
  | 'timeZone'
>

/** The site's host name, which is part of the calendar UID of new events. */
export function calendarHost(): string {
  return new URL(env().siteUrl).hostname
}

export function calendarUidOf(event: { id: string; uid?: string | null }): string {
  return event.uid ?? `${event.id}@${calendarHost()}`
}

/** An invitation's ORGANIZER has our sender address, since email programs distrust the invitation if the two differ. */
export function calendarOrganizerOf(community: string): CalendarPerson {
  return { name: community, email: senderAddressOf(env().mailFrom) }
}

const isSenderAddress = (email: string) => email.toLowerCase() === senderAddressOf(env().mailFrom).toLowerCase()

/**
 * An invite or its cancellation for one person. Calendars ignore one that names their own owner as ORGANIZER, so the
 * sender's own address gets another one there. Its prefix makes it differ from any sender.
 */
export function personalIcsOf(
  message: Exclude<CalendarMessage, { method: 'PUBLISH' }>,
  entry: CalendarEvent,
  community: string,
): string {
  const { email } = message.attendee
  const organizer = isSenderAddress(email)
    ? { name: community, email: `calendar.${email.split('@')[0]}@${calendarHost()}` }
    : calendarOrganizerOf(community)
  return toICalendar(message, entry, organizer)
}

/** Whether a “No” from this person's calendar reaches us. It goes to the invite's ORGANIZER. */
export async function receivesCalendarRepliesOf({ email }: { email: string }): Promise<boolean> {
  return !isSenderAddress(email) && (await receivesCalendarReplies(db()))
}

export function eventUrl(event: Pick<Event, 'slug'>): string {
  return env().siteUrl + paths.event(event.slug)
}

/** The fields of an event's calendar entry. Pass `joinUrl` only if the recipient may have that link. */
export function toCalendarEntry(
  event: Omit<CalendarFields, 'joinUrl' | 'joinDetails'>,
  sequence: number,
  community: string,
  joinUrl: string | null,
): Omit<CalendarEvent, 'description'> {
  return {
    uid: calendarUidOf(event),
    // The sequence is -1 until a guest's first invitation, but they can download the calendar entry before that.
    sequence: Math.max(0, sequence),
    title: `${isolateBidi(event.title)}, ${community}`,
    location: event.place ?? joinUrl,
    url: eventUrl(event),
    startsAt: event.startsAt,
    endsAt: event.endsAt,
    cancelled: event.status === 'cancelled',
    stampedAt: new Date(),
    day: event.startTime === null ? localDateOf(event.startsAt, event.timeZone) : null,
  }
}

export type RsvpTokenFields = {
  id: string
  event: { id: string; endsAt: Date }
  person: { email: string }
  generation: number
} & Pick<JoinLinkFields, 'givesSeat'>

export function rsvpToken({ id, event, person, generation, givesSeat = true }: RsvpTokenFields): string {
  return makeToken(id, rsvpLinkExpiry(event.endsAt), {
    ...rsvpTokenScope({ eventId: event.id, email: person.email, generation }),
    givesSeat,
  })
}

/** The URL of the page where a guest confirms, changes or cancels an RSVP. */
export function manageRsvpUrl(rsvp: RsvpTokenFields): string {
  return env().siteUrl + paths.rsvp(rsvpToken(rsvp))
}

function joinOnlineLines(joinUrl: string | null): string[] {
  return joinUrl ? [t('Join online: {url}', { url: mailSafeUrl(joinUrl) })] : []
}

/** The “Add to calendar” links. `file` is the path of the .ics file on this site. */
export type AddToCalendarLinks = OutlookLinks & { google: string; file: string }

/** The “Add to calendar” links of a guest with a seat. They include the guest's link to join. */
export function addToCalendarLinksOf(
  rsvp: RsvpTokenFields & { event: CalendarFields; sequence: number },
  community: string,
): AddToCalendarLinks {
  const { event, sequence } = rsvp
  const joinUrl = personalMeetingUrlOf(rsvp)
  const description = [...joinOnlineLines(joinUrl), eventUrl(event)].join('\n\n')

  const entry = { ...toCalendarEntry(event, sequence, community, joinUrl), title: event.title, description }
  const file = `${paths.eventCalendar(event.slug)}?rsvp=${rsvpToken(rsvp)}`
  return { google: googleCalendarUrl(entry), ...outlookEventLinks(entry), file }
}

/** The iCalendar invitation (METHOD:REQUEST) for a guest with a seat. */
export async function invitationIcsOf(
  rsvp: RsvpTokenFields & { event: CalendarFields; person: { name: string; email: string }; sequence: number },
  community: string,
): Promise<string> {
  const { event, person, sequence } = rsvp
  const joinUrl = personalMeetingUrlOf(rsvp)
  const details = joinDetailsOf(event)
  const replies = await receivesCalendarRepliesOf(person)
  const description = [
    ...joinOnlineLines(joinUrl),
    ...(details ? [details] : []),
    t('See the topics: {url}', { url: seatUrlOf(rsvp) }),
    replies
      ? t('Can’t make it? Answer “No”, or cancel here: {url}', { url: manageRsvpUrl(rsvp) })
      : t('Can’t make it? A “No” in your calendar doesn’t reach us. Cancel here: {url}', { url: manageRsvpUrl(rsvp) }),
  ].join('\n\n')
  const attendee = { name: person.name || person.email, email: person.email }
  const entry = { ...toCalendarEntry(event, sequence, community, joinUrl), description }
  return personalIcsOf({ method: 'REQUEST', attendee, replies }, entry, community)
}

/** The iCalendar cancellation (METHOD:CANCEL) that removes a canceled event or RSVP from a guest's calendar. */
export function cancellationIcsOf(
  rsvp: { event: CalendarFields; person: { name: string; email: string } },
  sequence: number,
  community: string,
): string {
  const { event, person } = rsvp
  const attendee = { name: person.name || person.email, email: person.email }
  const entry = { ...toCalendarEntry(event, sequence, community, null), description: eventUrl(event) }
  return personalIcsOf({ method: 'CANCEL', attendee }, entry, community)
}

export function calendarDescriptionOf(event: { slug: string; summaryTree: Root }): string[] {
  return [excerptOf(event.summaryTree, 400), t('Details and topics: {url}', { url: eventUrl(event) })].filter(Boolean)
}

/** A public calendar entry, without the link to join. */
export function publicIcsOf(event: Event, community: string): string {
  const description = calendarDescriptionOf({ ...event, summaryTree: event.summaryTree as unknown as Root }).join(
    '\n\n',
  )
  const entry = { ...toCalendarEntry(event, event.sequence, community, null), title: event.title, description }
  return toICalendar({ method: 'PUBLISH' }, entry, calendarOrganizerOf(community))
}
