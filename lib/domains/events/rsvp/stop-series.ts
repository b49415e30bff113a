import { seriesName } from '#domains/events/recurrence/rules-titles'
import { type Proof, readProofOf, restoreRegular } from '#domains/events/regulars/commands'
import type { StopSeriesInput } from '#domains/events/regulars/schema'
import { isRegular } from '#domains/events/regulars/store'
import { invalidLinkError, noSuchSeries } from '#domains/events/rules'
import { mayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { lockExistingPerson, lockPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { getUnsubscribePageData, type UnsubscribeLink } from '#domains/people/subscriptions/queries'
import type { Actor } from '#lib/auth/actor'
import { db, type Tx, transaction } from '#lib/db/client'
import { type Person, Prisma } from '#lib/db/generated/client'
import { alphabeticalSql } from '#lib/db/site-language'
import { ok, type Result, signInFirst } from '#lib/result'
import { endBeingRegular } from './commands-end-regular.ts'

// Stopping the emails of one series, on the unsubscribe page or in a member's settings.

export type StoppableSeries = { id: string; name: string; isStopped: boolean }

/** SQL: whether `series` may be named. Skipped dates count, since a break may have skipped all that were public. */
const hasBeenPublic = Prisma.sql`EXISTS (SELECT FROM "Event" e
  WHERE e."seriesId" = series."id" AND (event_is_public(e) OR e."skippedFrom" <> 'draft'))`

/** The series that an address has stopped, and the ongoing ones if there are several. */
async function listStoppableSeries(email: string): Promise<StoppableSeries[]> {
  const rows = await db().$queryRaw<{ id: string; title: string; isStopped: boolean }[]>`
    WITH ongoing AS (SELECT series."id" FROM "Series" series WHERE series_is_ongoing(series."id") AND ${hasBeenPublic})
    SELECT s."id", s."title", stopped."email" IS NOT NULL AS "isStopped"
      FROM "Series" s LEFT JOIN "StoppedSeries" stopped ON stopped."seriesId" = s."id" AND stopped."email" = ${email}
     WHERE stopped."email" IS NOT NULL OR s."id" IN (SELECT "id" FROM ongoing) AND (SELECT count(*) FROM ongoing) > 1
     ORDER BY ${alphabeticalSql('s."title"')}, s."id"`
  return rows.map(({ id, title, isStopped }) => ({ id, name: seriesName(title), isStopped }))
}

export async function getOwnStoppableSeries(actor: Actor): Promise<StoppableSeries[]> {
  return actor.kind === 'member' ? listStoppableSeries(actor.email) : []
}

/** An unsubscribe link never expires, so on a site for members only it names series only while its owner is a member. */
export async function getStoppableSeriesOfLink(link: UnsubscribeLink): Promise<StoppableSeries[]> {
  if (link.state === 'gone' || !(await mayJoin(db(), link.email)) || (await isBlocked(db(), link.email))) return []

  const series = await listStoppableSeries(link.email)
  return link.state === 'subscribed' ? series : series.filter(({ isStopped }) => isStopped)
}

/** Stops a series for a member, or undoes that. Idempotent. */
export async function setOwnSeriesStopped(actor: Actor, { seriesId, action }: StopSeriesInput): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  return transaction(async (tx) => {
    const person = await lockPerson(tx, actor.id)
    if (person?.removedAt !== null) return personBlockedError()

    const choice = { seriesId, email: person.email }
    return action === 'stop'
      ? stopEmails(tx, choice, person)
      : undoStop(tx, choice, person, await readProofOf(tx, actor))
  })
}

/** The same with the token of an unsubscribe link. */
export async function setSeriesStoppedByLink(
  token: string,
  { seriesId, action }: StopSeriesInput,
): Promise<Result<null>> {
  const link = await getUnsubscribePageData(token)
  if (!link || link.state === 'gone') return invalidLinkError()

  return transaction(async (tx) => {
    const person = await lockExistingPerson(tx, link.email)
    if (person?.removedAt) return personBlockedError()
    if (!person && !(await lockSubscriber(tx, link.email))) return invalidLinkError()

    const choice = { seriesId, email: link.email }
    return action === 'stop' ? stopEmails(tx, choice, person) : undoStop(tx, choice, person, 'link')
  })
}

/** False if the address was deleted or changed since its link was read. */
async function lockSubscriber(tx: Tx, email: string): Promise<boolean> {
  const rows = await tx.$queryRaw<unknown[]>`SELECT 1 FROM "Subscription" WHERE "email" = ${email} FOR KEY SHARE`
  return rows.length > 0
}

type Choice = { seriesId: string; email: string }

/** It doesn't ask for a second series, which may have ended since the page was opened. */
async function stopEmails(tx: Tx, { seriesId, email }: Choice, person: Person | null): Promise<Result<null>> {
  const found = await tx.$queryRaw<unknown[]>`
    SELECT 1 FROM "Series" series WHERE series."id" = ${seriesId}::uuid AND ${hasBeenPublic} FOR KEY SHARE`
  if (found.length === 0) return noSuchSeries()

  const wasRegular = person !== null && (await isRegular(tx, seriesId, person.id))
  await tx.stoppedSeries.createMany({ data: [{ seriesId, email, wasRegular }], skipDuplicates: true })
  if (person) await endBeingRegular(tx, person.id, [seriesId])
  return ok(null)
}

async function undoStop(tx: Tx, choice: Choice, person: Person | null, proof: Proof): Promise<Result<null>> {
  const stopped = await tx.stoppedSeries.findFirst({ where: choice })
  await tx.stoppedSeries.deleteMany({ where: choice })

  if (person && stopped?.wasRegular) await restoreRegular(tx, choice.seriesId, person, proof)
  return ok(null)
}
