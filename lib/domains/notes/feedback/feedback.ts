import { guestIdFromCookie } from '#domains/board/context/guest-cookie'
import { type Ratings, ratingsFromCounts } from '#domains/board/view/ratings'
import { linkRsvpToParticipant } from '#domains/events/attendance/store'
import { type FeedbackLinkAction, feedbackTokenScope } from '#domains/events/feedback/schema'
import {
  findGuestForFeedback,
  findNextPublishedEvent,
  hasRated,
  listFeedbackComments,
  saveFeedbackComment,
  saveRating,
} from '#domains/events/feedback/store'
import { type NextEventName, nextEventNameOf } from '#domains/events/feedback/view-next-event'
import { invalidLinkError } from '#domains/events/rules'
import { mayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import { subscribeConfirmedEmail } from '#domains/people/subscriptions/commands'
import { findActiveSubscriptionId } from '#domains/people/subscriptions/store'
import { getSite } from '#domains/site/queries'
import { type Actor, isOrganizer, isOwnEmail } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { idArrayParameterSql, prepared } from '#lib/db/prepared-statements'
import { ok, type Result } from '#lib/result'
import { formatEventTime } from '#lib/time/date-format'

export type FeedbackLink = {
  title: string
  slug: string
  email: string
  hasRating: boolean
  hasComment: boolean
  /** The rating and the comment are null unless their author is signed in, because the email gets forwarded. */
  rating: number | null
  comment: string | null
  subscribed: boolean
  /** The next event, the same one that the thank-you email names. */
  next: (NextEventName & { slug: string; when: string }) | null
}

type Guest = NonNullable<Awaited<ReturnType<typeof findGuestForFeedback>>>

async function findRsvpByFeedbackToken(tx: Tx, text: string, now: Date): Promise<Guest | null> {
  const token = readToken(text)
  const rsvp = token && (await findGuestForFeedback(tx, token.id))
  if (!rsvp || !(await mayJoin(tx, rsvp.person.email))) return null
  const scope = feedbackTokenScope({ eventId: rsvp.eventId, email: rsvp.person.email })
  return checkToken(token, scope, now) === 'good' ? rsvp : null
}

/** What the page of a feedback link shows; null if the link no longer works. Changes nothing. */
export async function getFeedbackPageData(actor: Actor, text: string): Promise<FeedbackLink | null> {
  const rsvp = await findRsvpByFeedbackToken(db(), text, new Date())
  if (!rsvp) return null
  const { event, person } = rsvp
  const next = await findNextPublishedEvent(db(), event.seriesId, event.id)
  const { hourCycle } = await getSite()
  const rating = rsvp.rating ?? (await findBoardRating(event.id, person.id))
  const isAuthor = isOwnEmail(actor, person.email)
  return {
    title: event.title,
    slug: event.slug,
    email: person.email,
    hasRating: await hasRated(db(), rsvp.id),
    hasComment: rsvp.comment !== null,
    rating: isAuthor ? rating : null,
    comment: isAuthor ? rsvp.comment : null,
    subscribed: (await findActiveSubscriptionId(db(), person.email)) !== null,
    next: next && {
      ...nextEventNameOf(next, event.seriesId),
      slug: next.slug,
      when: formatEventTime({ ...next, hasTime: next.startTime !== null }, hourCycle),
    },
  }
}

/** An event's ratings from its board and from emails, or null. If there are too few, only their count is returned. */
export async function getEventRatings(eventId: string): Promise<Ratings | null> {
  return (await readRatings([eventId])).get(eventId) ?? null
}

/** What guests wrote about an event, without their names. Empty for everyone but organizers. */
export async function getFeedbackComments(actor: Actor, eventId: string): Promise<string[]> {
  return isOrganizer(actor) ? listFeedbackComments(db(), eventId) : []
}

/**
 * Rates an event, comments on it, or subscribes to future ones, by the link in a thank-you email. Idempotent.
 * @param cookies - the Cookie header, which shows whether this browser was a guest on the event's board
 */
export async function submitFeedback(
  text: string,
  act: FeedbackLinkAction,
  cookies: string | null = null,
): Promise<Result<null>> {
  return transaction(async (tx) => {
    const now = await readDatabaseTime(tx)
    const rsvp = await findRsvpByFeedbackToken(tx, text, now)
    if (!rsvp) return invalidLinkError()
    if ((await lockPerson(tx, rsvp.personId))?.removedAt !== null) return personBlockedError()

    // If the email's owner took part as themselves, a guest in this browser may be someone to whom they forwarded it.
    const guestId = guestIdFromCookie(cookies, rsvp.eventId)
    if (guestId && !(await tookPartAsThemselves(tx, rsvp))) await linkRsvpToParticipant(tx, rsvp.id, guestId)

    if (act.action === 'rate') await saveRating(tx, rsvp.id, act.value)
    else if (act.action === 'subscribe')
      await subscribeConfirmedEmail(tx, { email: rsvp.person.email, source: 'rsvp', askedAt: now })
    else if (act.comment || act.ifBlank !== 'keep') await saveFeedbackComment(tx, rsvp.id, act.comment)
    return ok(null)
  })
}

async function tookPartAsThemselves(tx: Tx, { eventId, personId }: Guest): Promise<boolean> {
  return (await tx.participant.count({ where: { boardId: eventId, personId, attended: true } })) > 0
}

/**
 * Each event's ratings, given on its board or by the link in the thank-you email. If someone rated in both ways, only
 * the rating by link counts. Events without ratings are left out.
 */
export async function readRatings(eventIds: readonly string[]): Promise<Map<string, Ratings>> {
  const rows = await db().$queryRaw<{ id: string; given: number[] }[]>`
    ${prepared} SELECT "id", array_agg("rating") AS given FROM (
      SELECT r."eventId" AS "id", r."rating" FROM "Rsvp" r WHERE r."eventId" = ANY(${idArrayParameterSql(eventIds)}) AND r."rating" IS NOT NULL
      UNION ALL
      SELECT p."boardId", p."rating" FROM "Participant" p WHERE p."boardId" = ANY(${idArrayParameterSql(eventIds)}) AND p."rating" IS NOT NULL
        AND NOT EXISTS (SELECT 1 FROM "Rsvp" r
              WHERE r."eventId" = p."boardId" AND r."rating" IS NOT NULL
                AND (r."personId" = p."personId" OR r."participantId" = p."id" AND p."personId" IS NULL))
    ) ratings GROUP BY "id"`
  const tally = (given: number[]) => [1, 2, 3, 4, 5].map((value) => given.filter((one) => one === value).length)
  return new Map(rows.map(({ id, given }) => [id, ratingsFromCounts(tally(given))]))
}

async function findBoardRating(eventId: string, personId: string): Promise<number | null> {
  const where = { boardId: eventId, personId }
  return (await db().participant.findFirst({ where, select: { rating: true } }))?.rating ?? null
}
