import type { Root } from 'hast'
import { db } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { guestState, type RsvpState } from '#lib/events/guests/rules'
import { asAttendedBy } from '#lib/events/rules'
import type { FeedSpan } from './rules-feeds.ts'

/** Leaves out `joinUrl` and `joinDetails`, so that a public feed cannot leak them. */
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

/** An event with only its public fields. */
export type PublicEvent = Omit<Row, 'summaryTree'> & { summaryTree: Root }

const toPublic = <R extends Row>(row: R) => ({ ...row, summaryTree: row.summaryTree as unknown as Root })

const spanQuery = ({ endedAfter, cancelledAfter, limit: most }: FeedSpan) =>
  ({
    where: {
      OR: [
        { status: 'published', overAt: { gt: endedAfter } },
        { status: 'cancelled', updatedAt: { gt: cancelledAfter } },
      ],
    },
    orderBy: [{ startsAt: 'desc' }, { id: 'asc' }],
    take: most,
  }) as const satisfies Prisma.EventFindManyArgs

/** Public events in this span, latest first. */
export async function listPublicEvents(span: FeedSpan): Promise<PublicEvent[]> {
  return (await db().event.findMany({ ...spanQuery(span), select: publicColumns })).map(toPublic)
}

/** An event in a person's own calendar, with their RSVP if they have one. */
export type OwnEvent = PublicEvent & {
  joinUrl: string | null
  joinDetails: string
  rsvp: { id: string; generation: number; state: RsvpState; sequence: number } | null
}

/** The events in this span for which a person has a seat or waits for one, and those that they moderate. */
export async function listOwnEvents(personId: string, span: FeedSpan): Promise<OwnEvent[]> {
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
    const { separateSeats: _separate, ...row } = rsvp?.status === 'going' ? asAttendedBy(whole, rsvp.mode) : whole
    return { ...toPublic(row), rsvp: rsvp ? { ...rsvp, state: guestState(rsvp, rsvp.person) } : null }
  })
}

/** Public events, most recently changed first. */
export async function listLatestEvents(limit: number): Promise<PublicEvent[]> {
  const rows = await db().event.findMany({
    where: { status: { not: 'draft' } },
    orderBy: [{ updatedAt: 'desc' }, { id: 'asc' }],
    take: limit,
    select: publicColumns,
  })
  return rows.map(toPublic)
}

/** The slug and modification time of public events, up to 20,000. */
export async function listEventPages(): Promise<{ slug: string; updatedAt: Date }[]> {
  return db().event.findMany({
    where: { status: { not: 'draft' } },
    select: { slug: true, updatedAt: true },
    orderBy: { id: 'asc' },
    take: 20_000,
  })
}
