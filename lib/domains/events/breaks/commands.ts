import { longTransaction } from '#domains/events/changes/commands'
import { tellChatsOfNewDates } from '#domains/events/changes/commands-chat-news'
import type { Change } from '#domains/events/changes/rules'
import { isRemovalBlocked } from '#domains/events/changes/rules-delete-or-unpublish'
import { readDependentRecordKinds } from '#domains/events/changes/store-dependent-records'
import { startDueAnnouncements } from '#domains/events/invitations/commands'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { isSkippedOrCanceled } from '#domains/events/recurrence/rules'
import { type BreakColumns, breakOf, isInBreak, noBreak, toBreakColumns } from '#domains/events/recurrence/rules-break'
import { type LockedSeries, listOccurrences, lockSeriesAndEvents } from '#domains/events/recurrence/store'
import { noSuchSeries } from '#domains/events/rules'
import { isPublishedEvent } from '#domains/events/rules-status'
import { activityOf } from '#domains/events/series/activity'
import { createMissingSeriesEvents } from '#domains/events/series/commands-create-events'
import { applyWithNewNumbers, planReturnFromBreak } from '#domains/events/series/commands-skip-and-restore'
import type { SeriesBreak } from '#domains/events/series/schema'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, runTransactionOrRollBack, type Tx } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { clearBreak, listSeriesWith, saveActivity } from './store.ts'

/**
 * Plans what a new, changed or ended break does to existing dates. Those that it newly covers are skipped where Skip allows
 * that, and other published ones are canceled. A draft that can't be skipped stays as it is. Writes nothing.
 */
export async function planBreakChange(
  tx: Tx,
  { series, now }: LockedSeries,
  next: BreakColumns,
  cancelReason = t('We’re taking a break.'),
): Promise<Change[]> {
  const covered = (await listOccurrences(tx, series.id))
    .filter((event) => event.startsAt > now && !isSkippedOrCanceled(event))
    // A date within the saved break was restored or moved there on purpose.
    .filter(({ date }) => isInBreak(next, date) && !isInBreak(series, date))
  const dependencies = await readDependentRecordKinds(
    tx,
    covered.map((event) => event.id),
  )

  const leftOut = covered.flatMap((event): Change[] => {
    if (!isRemovalBlocked('skip', dependencies.get(event.id) ?? []))
      return [{ event, removal: 'skip', isForBreak: true }]
    return isPublishedEvent(event) ? [{ event, status: 'cancelled', cancelReason }] : []
  })
  return [...leftOut, ...(await planReturnFromBreak(tx, { ...series, ...next }, now))]
}

/**
 * Starts or plans a break, or replaces its days. Each guest of a canceled event gets one email. Idempotent. Without days, a break
 * that has begun stays as it is, unless `clearsDays` says that the organizer has seen what losing its end does.
 */
export async function takeSeriesBreak(
  actor: Actor,
  id: string,
  typed: SeriesBreak & { clearsDays?: boolean },
): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const input = await withoutSecretLinks(db(), typed)

  return runTransactionOrRollBack(async (tx) => {
    const locked = await lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()

    const setsDays = input.from || input.backOn || input.clearsDays
    if (!setsDays && activityOf(locked.series, locked.now) === 'on-break') return ok(null)

    const saved = breakOf(locked.series, locked.now)
    if (saved && saved.from === input.from && saved.backOn === input.backOn) return ok(null)

    const next = toBreakColumns(input, locked.series.timeZone, locked.now)
    if (!next.ok) return next

    await replaceBreak(tx, actor, locked, next.value, input)
    return ok(null)
  }, longTransaction)
}

/** Ends a break, or calls off a planned one. Events that it canceled stay canceled. Idempotent. */
export async function resumeSeries(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()

  return runTransactionOrRollBack(async (tx) => {
    const locked = await lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()

    if (locked.series.breakSince) await replaceBreak(tx, actor, locked, noBreak)
    return ok(null)
  }, longTransaction)
}

/** Replaces a series' break, and makes its dates agree. The caller must lock the series and its events. */
export async function replaceBreak(
  tx: Tx,
  actor: Actor,
  locked: LockedSeries,
  next: BreakColumns,
  { reason, emailGuests, emailInvited }: SeriesBreak = {},
): Promise<void> {
  const changes = await planBreakChange(tx, locked, next, reason)
  await applyWithNewNumbers(tx, actor, locked, changes, { emailGuests, emailInvited })

  const series = await saveActivity(tx, locked.series.id, { ...next, quietSince: null })
  await tellChatsOfNewDates(tx, await createMissingSeriesEvents(tx, series, locked.now, gapOptionsAfter(locked.series)))
  await startDueAnnouncements(tx, { seriesId: series.id })

  const act = next.breakSince ? 'series-break-taken' : 'series-resumed'
  await recordAuditEntry(tx, actor, { act, subject: 'series', subjectId: series.id })
}

/** A break that has or had an end has dates after it, and so leaves a gap when it changes. */
export const gapOptionsAfter = ({ breakSince }: BreakColumns) => ({ fillsGaps: breakSince !== null })

/** Removes the breaks whose Back on has come. Their series already have their later dates. Idempotent. */
export async function clearFinishedBreaks(): Promise<void> {
  const now = new Date()
  for (const series of await listSeriesWith('breakSince')) if (!breakOf(series, now)) await clearBreak(series, now)
}
