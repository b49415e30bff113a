import { applyChanges, computeChangeConsequences, longTransaction } from '#domains/events/changes/commands'
import { tellChatsOfNewDates } from '#domains/events/changes/commands-chat-news'
import { computeSeriesTitleNumbers, listTitlesWithSamePrefix } from '#domains/events/changes/commands-title-numbers'
import { saveCoverAndVenue } from '#domains/events/changes/cover-venue'
import { stoppedMessagesOf } from '#domains/events/changes/rules'
import type { Choices, StoppedMessage } from '#domains/events/changes/schema'
import type { CoverAndVenue } from '#domains/events/changes/schema-cover-venue'
import { startDueAnnouncements } from '#domains/events/invitations/commands'
import { findCover } from '#domains/events/pictures/store'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { seriesDateInPeriod } from '#domains/events/recurrence/rules-event-dates'
import { applySeriesSettings } from '#domains/events/recurrence/rules-inherited-settings'
import * as store from '#domains/events/recurrence/store'
import { setSeriesOwnerIfNone } from '#domains/events/roles/store-organizers'
import { noSuchSeries } from '#domains/events/rules'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import { db, readDatabaseTime, runTransactionOrRollBack, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { editConflict, fail, ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import {
  allDatesPassed,
  computeSeriesEventChanges,
  toEditedSeriesRow,
  toSeriesRow,
} from './commands-compute-event-changes.ts'
import { createMissingSeriesEvents } from './commands-create-events.ts'
import { readPrivacyOfNewSeries, saveDatePrivacy } from './commands-privacy.ts'
import { applyWithNewNumbers, planReturnFromBreak } from './commands-skip-and-restore.ts'
import type { SeriesEdit, SeriesInput } from './schema.ts'
import { lockBoardsOfLaterDates } from './store-privacy.ts'

/** Creates a series and its first events. `copyOf` is the id of an event to copy the cover and privacy from. */
export async function createSeries(
  actor: Actor,
  typed: SeriesInput,
  copyOf?: string,
  extras?: CoverAndVenue,
): Promise<Result<{ id: string }>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const input = await withoutSecretLinks(db(), typed)
  const row = toSeriesRow(input)
  if (!row.ok) return row
  return runTransactionOrRollBack(async (tx) => {
    const cover = copyOf ? await findCover(tx, { of: 'event', id: copyOf }) : {}
    const privacy = await readPrivacyOfNewSeries(tx, copyOf)
    const series = await store.createSeries(tx, { ...privacy, ...row.value, ...cover, id: newId() })
    const made = await createMissingSeriesEvents(tx, series, await readDatabaseTime(tx))
    if (made.length === 0) return allDatesPassed()

    await tellChatsOfNewDates(tx, made)
    await setSeriesOwnerIfNone(tx, series.id, actor)
    await startDueAnnouncements(tx, { seriesId: series.id })
    await recordAuditEntry(tx, actor, { act: 'series-created', subject: 'series', subjectId: series.id })
    const saved = await saveCoverAndVenue(tx, { of: 'series', id: series.id }, input, extras)
    return saved.ok ? ok({ id: series.id }) : saved
  })
}

/**
 * Changes the fields in `typed`, unless the series was edited since `revision`. Upcoming events change too, except for settings
 * that were edited on a single event. Each guest gets one email. RSVPs and topics stay. Returns the messages that this stopped.
 */
export async function editSeries(
  actor: Actor,
  id: string,
  revision: number,
  typed: SeriesEdit,
  typedChoices?: Choices,
  extras?: CoverAndVenue,
): Promise<Result<StoppedMessage[]>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  const { input, choices } = await withoutSecretLinks(db(), { input: typed, choices: typedChoices })
  return runTransactionOrRollBack<StoppedMessage[]>(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    const { series, now } = locked
    if (series.revision !== revision) return editConflict(t('Someone else just saved this series.'))
    const next = toEditedSeriesRow(series, input)
    if (!next.ok) return next
    await lockBoardsOfLaterDates(tx, id, now)
    const plan = await computeSeriesEventChanges(tx, series, next.value, now)
    if (!plan.ok) return plan
    const { changes, events, removed, intoBreak, skipped, privacy } = plan.value
    for (const change of privacy) await saveDatePrivacy(tx, change)
    await applyChanges(tx, actor, removed)
    await store.setSeriesDateOfEvents(tx, events)
    const applied = await applyChanges(tx, actor, changes, choices)

    const edited = await store.updateSeries(tx, id, { ...next.value, skipped }, now)
    await applyWithNewNumbers(tx, actor, { series: edited, now }, [
      ...intoBreak,
      ...(await planReturnFromBreak(tx, edited, now)),
    ])
    await tellChatsOfNewDates(tx, await createMissingSeriesEvents(tx, edited, now, { fillsGaps: true }))

    await setSeriesOwnerIfNone(tx, id, actor)
    await startDueAnnouncements(tx, { seriesId: id })
    await recordAuditEntry(tx, actor, { act: 'series-edited', subject: 'series', subjectId: id })
    const saved = await saveCoverAndVenue(tx, { of: 'series', id }, input, extras)
    return saved.ok ? ok(stoppedMessagesOf(applied)) : saved
  }, longTransaction)
}

/**
 * Skips a date of a series by hiding its event, whose content is kept. Refused if people are involved in the event,
 * such as by an RSVP. Idempotent.
 */
export async function skipSeriesDate(actor: Actor, id: string, date: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    const { series, now } = locked
    const event = (await store.listOccurrences(tx, id)).find(({ seriesDate }) => seriesDate === date)
    if (series.skipped.includes(date) || event?.skippedFrom) return ok(null)
    if (!event && seriesDateInPeriod(series, date) !== date)
      return wrongField('date', t('The series has no event on that date.'))
    if (event && event.startsAt <= now) return fail('conflict', 'event-begun', t('This event has already started.'))

    if (event) {
      const skip = { event, removal: 'skip' } as const
      const { refusal } = await computeChangeConsequences(tx, actor, skip, now)
      if (refusal) return { ok: false, failure: refusal }
      await applyWithNewNumbers(tx, actor, locked, [skip])
    }
    await createMissingSeriesEvents(
      tx,
      event ? series : await store.setSkippedDates(tx, id, [...series.skipped, date]),
      now,
    )
    await recordAuditEntry(tx, actor, { act: 'series-date-skipped', subject: 'series', subjectId: id })
    return ok(null)
  })
}

/**
 * Restores a skipped date of a series. Its hidden event gets back its old status, plus any edits made to the series
 * meanwhile. If the date has no event, it gets one like any other date. Idempotent.
 */
export async function restoreSeriesDate(actor: Actor, id: string, date: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    const { series, now } = locked
    const event = (await store.listOccurrences(tx, id)).find(({ seriesDate }) => seriesDate === date)
    if (!series.skipped.includes(date) && !event?.skippedFrom) return ok(null)
    if (event?.skippedFrom) {
      const { row } = applySeriesSettings(event, series, date, now, await listTitlesWithSamePrefix(tx, series.title))
      if (!row.ok) return row
      if (row.value.startsAt <= now) return fail('conflict', 'event-begun', t('That date has passed.'))
      const restored = { event, row: row.value, status: event.skippedFrom }
      await applyWithNewNumbers(tx, actor, locked, [restored])
    }
    const rest = series.skipped.filter((other) => other !== date)
    const added = await createMissingSeriesEvents(tx, await store.setSkippedDates(tx, id, rest), now)
    await tellChatsOfNewDates(tx, added)
    await recordAuditEntry(tx, actor, { act: 'series-date-restored', subject: 'series', subjectId: id })
    return ok(null)
  })
}

/** Puts the numbers in the titles of a series in date order, and emails guests their event's new title. Idempotent. */
export async function renumberSeries(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()

    const { changes } = await computeSeriesTitleNumbers(tx, locked.series, locked.now, {})
    await applyChanges(tx, actor, changes)
    return ok(null)
  })
}

/** Publishes the upcoming drafts of a series. Idempotent. */
export async function publishSeriesDrafts(actor: Actor, id: string): Promise<Result<null>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()
  return transaction(async (tx) => {
    const locked = await store.lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    const drafts = (await store.listOccurrences(tx, id)).filter(
      ({ status, skippedFrom, overAt }) => status === 'draft' && !skippedFrom && overAt > locked.now,
    )
    await applyChanges(
      tx,
      actor,
      drafts.map((event) => ({ event, status: 'published' })),
    )
    await startDueAnnouncements(tx, { seriesId: id })
    return ok(null)
  })
}
