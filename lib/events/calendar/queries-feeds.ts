import type { Actor } from '#lib/auth/actor'
import { type FeedEvent, toCalendarFeed } from '#lib/calendar/ics'
import { formatEventTime, type HourCycle } from '#lib/date-format'
import { db } from '#lib/db/client'
import type { RsvpState } from '#lib/events/guests/rules'
import { joinUrlOf } from '#lib/events/join'
import { joinDetailsOf, joinLink } from '#lib/events/rules'
import type { EventMode } from '#lib/events/schema'
import { placeLabel } from '#lib/events/view'
import { excerptOf } from '#lib/markdown/excerpt'
import { findCalendarOwner } from '#lib/people/calendar/queries'
import { externalSiteName, getSite } from '#lib/site/queries'
import { calendarDescriptionOf, calendarEvent, calendarOrganizerOf, eventUrl } from './queries.ts'
import { calendarSpan } from './rules-feeds.ts'
import * as store from './store-feeds.ts'

/** The iCalendar feed of all public events. It never contains details for guests only, such as the link to join. */
export async function getPublicCalendar(actor: Actor): Promise<string> {
  const [site, events] = await Promise.all([getSite(actor), store.listPublicEvents(calendarSpan(new Date()))])
  const name = externalSiteName(site)
  const entries = events.map((event) => feedEntryOf(event, name, { sequence: event.sequence }))
  return toCalendarFeed(name, entries, calendarOrganizerOf(name))
}

/**
 * A person's private iCalendar feed: their RSVPs and the events that they moderate, with the links to join. Null if the
 * token is no longer valid.
 */
export async function getOwnCalendar(actor: Actor, token: string): Promise<string | null> {
  const owner = await findCalendarOwner(db(), token)
  if (!owner) return null
  const [{ name }, events] = await Promise.all([getSite(actor), store.listOwnEvents(owner, calendarSpan(new Date()))])
  return toCalendarFeed(
    `My events, ${name}`,
    events.map((event) => personalFeedEntryOf(event, name)),
    calendarOrganizerOf(name),
  )
}

type EntryOverrides = {
  sequence: number
  joinUrl?: string | null
  tentative?: boolean
  title?: string
  first?: string[]
}

function feedEntryOf(event: store.PublicEvent, community: string, overrides: EntryOverrides): FeedEvent {
  const { sequence, joinUrl = null, tentative = false, title = event.title, first: intro = [] } = overrides
  const description = [...intro, ...calendarDescriptionOf(event)].join('\n\n')
  const entry = calendarEvent(event, sequence, community, joinUrl)
  return { ...entry, title, description, tentative, stampedAt: event.updatedAt }
}

const waitingTexts: Partial<Record<RsvpState, { label: string; text: string }>> = {
  'to-approve': { label: 'Waiting for approval', text: 'An organizer still has to approve your RSVP.' },
  waitlisted: { label: 'Waitlist', text: 'You’re on the waitlist.' },
  offered: { label: 'Seat offered', text: 'A seat opened up for you. Accept it with the link in our email.' },
}

function personalFeedEntryOf(event: store.OwnEvent, community: string): FeedEvent {
  const { rsvp } = event
  const sequence = Math.max(event.sequence, rsvp?.sequence ?? 0)
  const waits = rsvp && waitingTexts[rsvp.state]
  if (waits)
    return feedEntryOf(event, community, {
      sequence,
      tentative: true,
      title: `${waits.label}: ${event.title}`,
      first: [waits.text],
    })
  const joinUrl = event.status !== 'published' ? null : rsvp ? joinUrlOf({ ...rsvp, event }) : joinLink(event)
  const details = event.status === 'published' ? joinDetailsOf(event) : ''
  const intro = [
    ...(rsvp ? [] : ['You moderate this event.']),
    ...(joinUrl ? [`Join online: ${joinUrl}`] : []),
    ...(details ? [details] : []),
  ]
  return feedEntryOf(event, community, { sequence, joinUrl, first: intro })
}

/** An event as an item of a news feed. `text` has the time and place, then an excerpt of the description. */
export type EventNews = { id: string; url: string; title: string; text: string; updatedAt: Date }

/** Public events for news feeds, most recently changed first. */
export async function getEventNews(actor: Actor, limit: number): Promise<EventNews[]> {
  const [{ hourCycle }, events] = await Promise.all([getSite(actor), store.listLatestEvents(limit)])
  return events.map((event) => newsItemOf(event, hourCycle, new Date()))
}

function newsItemOf(event: store.PublicEvent, hourCycle: HourCycle, now: Date): EventNews {
  const past = event.overAt <= now
  const when = formatEventTime({ ...event, hasTime: event.startTime !== null }, hourCycle, past)
  const where = placeLabel({ ...event, mode: event.mode as EventMode }, past)
  return {
    id: event.id,
    url: eventUrl(event),
    title: event.status === 'cancelled' ? `Canceled: ${event.title}` : event.title,
    text: [`${when}\n${where}`, excerptOf(event.summaryTree, 400)].filter(Boolean).join('\n\n'),
    updatedAt: event.updatedAt,
  }
}

/** The slug and modification time of every public event. */
export async function getEventPages(_actor: Actor): Promise<{ slug: string; updatedAt: Date }[]> {
  return store.listEventPages()
}
