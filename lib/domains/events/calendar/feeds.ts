import type { Root } from 'hast'
import { personalMeetingUrlOf } from '#domains/events/meeting-links/meeting-links'
import { joinDetailsOf, meetingUrlOf, withOnlyPlaceOrMeetingLink } from '#domains/events/rules'
import { guestState, type RsvpState } from '#domains/events/rules-guest-state'
import { canceledEvents, publicEvents, publishedEvents } from '#domains/events/rules-status'
import type { EventMode } from '#domains/events/schema'
import { notesReplaceEventPage, placeLabel } from '#domains/events/view'
import { findCalendarOwner } from '#domains/people/account/personal-calendar-url'
import { getSite, siteNameWithSampleSuffix } from '#domains/site/queries'
import { type FeedEvent, toCalendarFeed } from '#lib/calendar/ics'
import { db } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { perLanguage } from '#lib/language'
import { excerptOf } from '#lib/markdown/excerpt'
import { withLabel } from '#lib/text/wording'
import { formatDate, formatEventTime } from '#lib/time/date-format'
import { dayMs } from '#lib/time/lengths'
import type { HourCycle } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
import { calendarDescriptionOf, calendarOrganizerOf, eventUrl, toCalendarEntry } from './queries.ts'

/** The iCalendar feed of all public events. It never contains details for guests only, such as the link to join. */
export async function getPublicCalendar(): Promise<string> {
  const [site, events] = await Promise.all([getSite(), listPublicEvents(calendarFeedDateRange(new Date()))])
  const name = siteNameWithSampleSuffix(site)
  const entries = events.map((event) => feedEntryOf(event, name, { sequence: event.sequence }))
  return toCalendarFeed(name, entries, calendarOrganizerOf(name))
}

/** A person's RSVPs and the events they moderate, as a private iCalendar feed with join links. Null for a bad token. */
export async function getPersonalCalendarFeed(token: string): Promise<string | null> {
  const owner = await findCalendarOwner(db(), token)
  if (!owner) return null
  const [{ name }, events] = await Promise.all([
    getSite(),
    listPersonalCalendarEvents(owner.personId, calendarFeedDateRange(new Date())),
  ])
  return toCalendarFeed(
    t('My events, {community}', { community: name }),
    events.map((event) => personalFeedEntryOf(event, name, owner.givesSeat)),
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

function feedEntryOf(event: PublicEvent, community: string, overrides: EntryOverrides): FeedEvent {
  const { sequence, joinUrl = null, tentative = false, title = event.title, first: intro = [] } = overrides
  const description = [...intro, ...calendarDescriptionOf(event)].join('\n\n')
  const entry = toCalendarEntry(event, sequence, community, joinUrl)
  return { ...entry, title, description, tentative, stampedAt: event.updatedAt }
}

const waitingTexts = perLanguage(
  (): Partial<Record<RsvpState, { label: string; text: string }>> => ({
    'to-approve': { label: t('Waiting for approval'), text: t('An organizer still has to approve your RSVP.') },
    waitlisted: { label: t('Waitlist'), text: t('You’re on the waitlist.') },
    offered: { label: t('Seat offered'), text: t('A seat opened up for you. Accept it with the link in our email.') },
  }),
)

function personalFeedEntryOf(event: OwnEvent, community: string, givesSeat: boolean): FeedEvent {
  const { rsvp } = event
  const sequence = Math.max(event.sequence, rsvp?.sequence ?? 0)
  const waits = rsvp && waitingTexts()[rsvp.state]
  if (waits)
    return feedEntryOf(event, community, {
      sequence,
      tentative: true,
      title: withLabel(waits.label, event.title),
      first: [waits.text],
    })
  const joinUrl =
    event.status !== 'published'
      ? null
      : rsvp
        ? personalMeetingUrlOf({ ...rsvp, event, givesSeat })
        : meetingUrlOf(event)
  const details = event.status === 'published' ? joinDetailsOf(event) : ''
  const intro = [
    ...(rsvp ? [] : [t('You moderate this event.')]),
    ...(joinUrl ? [t('Join online: {url}', { url: joinUrl })] : []),
    ...(details ? [details] : []),
  ]
  return feedEntryOf(event, community, { sequence, joinUrl, first: intro })
}

/** An event as an item of a news feed. `text` has the time and place, then an excerpt of the description. */
export type EventNews = { id: string; url: string; title: string; text: string; updatedAt: Date }

/** Public events for news feeds, most recently changed first. */
export async function getEventNewsFeedItems(limit: number): Promise<EventNews[]> {
  const [{ hourCycle }, events] = await Promise.all([getSite(), listRecentlyChangedEvents(limit)])
  return events.map((event) => newsItemOf(event, hourCycle, new Date()))
}

function newsItemOf(event: PublicEvent, hourCycle: HourCycle, now: Date): EventNews {
  const past = event.overAt <= now
  const when = formatEventTime({ ...event, hasTime: event.startTime !== null }, hourCycle, past)
  const where = placeLabel({ ...event, mode: event.mode as EventMode }, past)
  // The events of a series can share a title, and a feed reader lists only titles.
  const title = `${event.title} · ${formatDate(event.startsAt, event.timeZone)}`

  return {
    id: event.id,
    url: eventUrl(event),
    title: event.status === 'cancelled' ? t('Canceled: {title}', { title }) : title,
    text: [`${when}\n${where}`, excerptOf(event.summaryTree, 400)].filter(Boolean).join('\n\n'),
    updatedAt: event.updatedAt,
  }
}

type FeedSpan = {
  /** Past events are included if they ended after this time. */
  endedAfter: Date
  /** Canceled events are included if they were last changed after this time. */
  cancelledAfter: Date
  limit: number
}

/**
 * The range of a calendar feed. Events stay for a year after they end, because calendars delete what leaves the feed.
 * Canceled ones stay for 30 days, so that every calendar sees the cancellation.
 */
function calendarFeedDateRange(now: Date): FeedSpan {
  const before = (days: number) => new Date(now.getTime() - days * dayMs)
  return { endedAfter: before(365), cancelledAfter: before(30), limit: 1_000 }
}

/** The event columns for public feeds. `joinUrl` and `joinDetails` are left out, so that no feed can leak them. */
const publicColumns = {
  id: true,
  uid: true,
  slug: true,
  title: true,
  summaryTree: true,
  status: true,
  mode: true,
  place: true,
  startsAt: true,
  endsAt: true,
  overAt: true,
  startTime: true,
  timeZone: true,
  sequence: true,
  updatedAt: true,
} as const satisfies Prisma.EventSelect

type Row = Prisma.EventGetPayload<{ select: typeof publicColumns }>

type PublicEvent = Omit<Row, 'summaryTree'> & { summaryTree: Root }

const toPublic = <R extends Row>(row: R) => ({ ...row, summaryTree: row.summaryTree as unknown as Root })

const spanQuery = ({ endedAfter, cancelledAfter, limit: most }: FeedSpan) =>
  ({
    where: {
      OR: [
        { ...publishedEvents, overAt: { gt: endedAfter } },
        { ...canceledEvents, updatedAt: { gt: cancelledAfter } },
      ],
    },
    orderBy: [{ startsAt: 'desc' }, { id: 'asc' }],
    take: most,
  }) as const satisfies Prisma.EventFindManyArgs

/** Public events in this span, latest first. */
async function listPublicEvents(span: FeedSpan): Promise<PublicEvent[]> {
  return (await db().event.findMany({ ...spanQuery(span), select: publicColumns })).map(toPublic)
}

type OwnEvent = PublicEvent & {
  joinUrl: string | null
  joinDetails: string
  rsvp: { id: string; generation: number; state: RsvpState; sequence: number } | null
}

/** The events in this span for which a person has a seat or waits for one, and those that they moderate. */
async function listPersonalCalendarEvents(personId: string, span: FeedSpan): Promise<OwnEvent[]> {
  const { where, ...range } = spanQuery(span)
  const activeRsvp = { personId, status: { in: ['going' as const, 'waitlisted' as const] } }
  const theirs = { OR: [{ rsvps: { some: activeRsvp } }, { moderators: { some: { personId } } }] }
  const rows = await db().event.findMany({
    ...range,
    where: { AND: [where, theirs] },
    select: {
      ...publicColumns,
      joinUrl: true,
      joinDetails: true,
      separateSeats: true,
      rsvps: { where: activeRsvp, include: { person: { select: { removedAt: true } } } },
    },
  })
  return rows.map(({ rsvps, ...whole }) => {
    const [rsvp] = rsvps
    const { separateSeats: _separate, ...row } =
      rsvp?.status === 'going' ? withOnlyPlaceOrMeetingLink(whole, rsvp.mode) : whole
    return { ...toPublic(row), rsvp: rsvp ? { ...rsvp, state: guestState(rsvp, rsvp.person) } : null }
  })
}

async function listRecentlyChangedEvents(limit: number): Promise<PublicEvent[]> {
  const rows = await db().event.findMany({
    where: publicEvents,
    orderBy: [{ updatedAt: 'desc' }, { startsAt: 'asc' }, { id: 'asc' }],
    take: limit,
    select: publicColumns,
  })
  return rows.map(toPublic)
}

/** The slug and modification time of public events that have a page of their own, up to 20,000. */
export async function getEventSitemapEntries(): Promise<{ slug: string; updatedAt: Date }[]> {
  const events = await db().event.findMany({
    where: publicEvents,
    select: { slug: true, updatedAt: true, status: true, overAt: true, notes: { select: { status: true } } },
    orderBy: { id: 'asc' },
    take: 20_000,
  })

  const now = new Date()
  return events.flatMap(({ slug, updatedAt, status, overAt, notes }) => {
    const event = { status, overAt: overAt.toISOString(), hasNotes: notes?.status === 'published' }
    return notesReplaceEventPage(event, now) ? [] : [{ slug, updatedAt }]
  })
}
