import { applyChanges, computeChangeConsequences, longTransaction } from '#domains/events/changes/commands'
import type { Change } from '#domains/events/changes/rules'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { patternOf, recurrenceRuleOf } from '#domains/events/recurrence/rules'
import { addDays } from '#domains/events/recurrence/rules-event-dates'
import * as store from '#domains/events/recurrence/store'
import { noSuchSeries } from '#domains/events/rules'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { localDateOf } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import type { SeriesEnd } from './schema.ts'

/**
 * Plans the end of a series: later published events are canceled, and later drafts are deleted unless they have their
 * own text, topics, notes or sent invitations. Writes nothing.
 */
export async function planSeriesEnd(tx: Tx, id: string, { after, reason }: SeriesEnd, now: Date) {
  const rest = (await store.listOccurrences(tx, id)).filter(
    ({ startsAt, date }) => startsAt > now && date > (after ?? ''),
  )
  const published = rest.filter(({ status }) => status === 'published')
  const changes = published.map((event): Change => ({ event, status: 'cancelled', cancelReason: reason }))
  const [deleted, kept]: [store.Occurrence[], store.Occurrence[]] = [[], []]
  for (const event of rest.filter(({ status }) => status === 'draft')) {
    const deletion = { event, removal: 'end-series' } as const
    if ((await computeChangeConsequences(tx, null, deletion, now)).refusal) kept.push(event)
    else {
      deleted.push(event)
      changes.push(deletion)
    }
  }
  return { changes, cancelled: published, deleted, kept }
}

/** Ends a series now, or after a day. Each guest of its later events gets one email with the reason. Idempotent. */
export async function endSeries(actor: Actor, id: string, typed: SeriesEnd): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const end = await withoutSecretLinks(db(), typed)
  return runTransactionOrRollBack(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    const { series, now } = locked
    const { changes, deleted } = await planSeriesEnd(tx, id, end, now)
    const pattern = patternOf(series.rule)
    const last = end.after ?? addDays(localDateOf(now, series.timeZone), -1)
    const until = pattern.until && pattern.until < last ? pattern.until : last
    if (until === pattern.until && changes.length === 0) return ok(null)
    await applyChanges(tx, actor, changes, { emailGuests: end.emailGuests, emailInvited: end.emailInvited })
    // Mark the dates of deleted drafts as skipped. Otherwise a draft that was moved past the series' end would be
    // recreated on its original date.
    const skipped = [...series.skipped, ...deleted.map(({ seriesDate }) => seriesDate)].filter((day) => day <= until)
    await store.updateSeries(tx, id, { rule: recurrenceRuleOf({ ...pattern, until }), skipped }, now)
    await recordAuditEntry(tx, actor, { act: 'series-ended', subject: 'series', subjectId: id })
    return ok(null)
  }, longTransaction)
}

/**
 * Deletes a series and its upcoming events. Refused if it has RSVPs. Past events, and events with people or their own
 * text, are kept as single events.
 */
export async function deleteSeries(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    if (await store.hasRsvps(tx, id))
      return fail(
        'conflict',
        'people-come',
        t('People have already RSVP’d. End the series instead, so they hear about it.'),
      )
    const upcoming = (await store.listOccurrences(tx, id)).filter(({ startsAt }) => startsAt > locked.now)
    await applyChanges(
      tx,
      actor,
      upcoming.map((event) => ({ event, removal: 'delete-series' })),
    )
    await store.deleteSeries(tx, id)
    await recordAuditEntry(tx, actor, { act: 'series-deleted', subject: 'series', subjectId: id })
    return ok(null)
  })
}
