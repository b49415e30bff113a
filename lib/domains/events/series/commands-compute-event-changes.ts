import { computeChangeConsequences } from '#domains/events/changes/commands'
import { computeSeriesTitleNumbers, listTitlesWithSamePrefix } from '#domains/events/changes/commands-title-numbers'
import type { Change } from '#domains/events/changes/rules'
import { isSkippedOrCanceled } from '#domains/events/recurrence/rules'
import { isInBreak } from '#domains/events/recurrence/rules-break'
import { addDays, mapOldToNewDates, scheduleOf, seriesDateInPeriod } from '#domains/events/recurrence/rules-event-dates'
import {
  applySeriesSettings,
  findChangedSettings,
  formatSettingNames,
  settingGroupsOf,
} from '#domains/events/recurrence/rules-inherited-settings'
import * as store from '#domains/events/recurrence/store'
import { checkDaylightSavingTimes, eventRowFromInput, mergeSettings } from '#domains/events/rules-event-row'
import { recurrenceDays } from '#lib/calendar/recurrence'
import type { Tx } from '#lib/db/client'
import type { Series } from '#lib/db/generated/client'
import { ok, type Result, wrongField } from '#lib/result'
import { localDateOf } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import { missingSeriesDatesOf } from './commands-create-events.ts'
import { computePrivacyChanges } from './commands-privacy.ts'
import { completeSeriesEdit } from './rules-partial-edit.ts'
import type { PrivacyChange } from './rules-privacy.ts'
import type { SeriesEdit, SeriesInput } from './schema.ts'
import { listLaterDateIds } from './store-privacy.ts'
import type { SeriesPlan } from './view.ts'

/** How far ahead a series is checked for times that daylight saving skips or repeats: two years of clock changes. */
const clockChangeCheckDays = 2 * 366

export const allDatesPassed = () =>
  wrongField('until', t('All dates of this series have passed. Choose a later last date.'))

/**
 * Validates a series' form and converts it to a database row. The row's `firstDate` must be a date of the recurrence
 * rule, since "every second week" counts from it.
 */
export function toSeriesRow(input: SeriesInput, saved?: Series): Result<store.SeriesRow> {
  const { repeat, weekday, from, until = null, inviteDays = null, ...rest } = input
  const fields = { ...rest, ...mergeSettings(input) }
  const schedule = scheduleOf({ repeat, weekday, until }, from, saved)
  const { rule, firstDate } = schedule
  if (!seriesDateInPeriod(schedule, firstDate))
    return wrongField('until', t('The series has no date before it ends. Choose a later last date.'))
  const today = localDateOf(new Date(), fields.timeZone)
  let last: string | undefined
  for (const date of recurrenceDays(rule, firstDate)) {
    if (date < today) continue
    last ??= addDays(date, clockChangeCheckDays)
    if (date > last) break
    const refusal = checkDaylightSavingTimes({ ...fields, date })
    if (refusal) return refusal
  }
  const event = eventRowFromInput({ ...fields, date: firstDate, links: [] })
  if (!event.ok) return event
  return ok({ ...fields, inviteDays, quietSince: null, summary: event.value.summary, ...schedule })
}

export function toEditedSeriesRow(series: Series, edit: SeriesEdit): Result<store.SeriesRow> {
  const input = completeSeriesEdit(series, edit)
  return input.ok ? toSeriesRow(input.value, series) : input
}

export type SeriesChanges = {
  changes: Change[]
  /** The events that remain after the edit, with their new `seriesDate`, start and end. */
  events: store.Occurrence[]
  skipped: string[]
  /** The days of new events that come before an existing one. */
  gapDays: string[]
  /** Deletions of events whose period has no date under the edited recurrence rule. */
  removed: Change[]
  /** Skips of events whose new date is in the series' break. */
  intoBreak: Change[]
  /** How many events have no date under the edited rule but can't be deleted, and so stay. */
  kept: number
  exceptions: SeriesPlan['exceptions']
  /** The new privacy of the events that haven't begun, also of skipped and canceled ones. */
  privacy: PrivacyChange[]
}

export const emptySeriesChanges = (): SeriesChanges => ({
  changes: [],
  events: [],
  skipped: [],
  gapDays: [],
  removed: [],
  intoBreak: [],
  kept: 0,
  exceptions: [],
  privacy: [],
})

/**
 * Computes how an edit of a series changes its events. Each event and each skipped date stays in its period.
 * Settings that were edited on a single event are kept. A skipped or canceled event gets the edit only when it is
 * restored, except for privacy.
 */
export async function computeSeriesEventChanges(
  tx: Tx,
  series: Series,
  next: store.SeriesRow,
  now: Date,
): Promise<Result<SeriesChanges>> {
  const events = await store.listOccurrences(tx, series.id)
  const { upcoming = [], settled = [] } = Object.groupBy(events, (event) =>
    !isSkippedOrCanceled(event) && event.startsAt > now ? 'upcoming' : 'settled',
  )
  const daysIn = (some: store.Occurrence[]) => some.map(({ seriesDate }) => seriesDate)
  const isMoved = series.rule !== next.rule || series.firstDate !== next.firstDate
  const moves = isMoved
    ? mapOldToNewDates(series, next, daysIn(upcoming), [...daysIn(settled), ...series.skipped])
    : null
  const moved = (day: string) => moves?.get(day) ?? day
  const changedSettings = findChangedSettings(series, { ...next, ...(isMoved && { date: 'another' }) })
  const titles = await listTitlesWithSamePrefix(tx, next.title)
  const laterIds = await listLaterDateIds(tx, series.id, now)
  const privacy = await computePrivacyChanges(tx, series, next, laterIds)
  const plan = { ...emptySeriesChanges(), skipped: series.skipped.map(moved), privacy }
  plan.events.push(...settled.map((event) => ({ ...event, seriesDate: moved(event.seriesDate) })))
  for (const event of upcoming) {
    const { id } = event
    if (moves && !moves.has(event.seriesDate)) {
      const deletion = { event, removal: 'edit-series' } as const
      if (!(await computeChangeConsequences(tx, null, deletion, now)).refusal) {
        plan.removed.push(deletion)
        continue
      }
      plan.kept += 1
    }
    const seriesDate = moved(event.seriesDate)
    const { row, keeps } = applySeriesSettings(event, next, seriesDate, now, titles)
    if (!row.ok) return row
    const skip = await planSkipIfMovedIntoBreak(tx, series, event, row.value.date, now)
    if (skip) {
      plan.intoBreak.push(skip)
      plan.events.push({ ...event, seriesDate, skippedFrom: event.status, skippedForBreak: true })
      continue
    }
    const { title, startsAt, endsAt, timeZone } = row.value
    const isChanged = findChangedSettings(event, row.value).length > 0
    if (isChanged) plan.changes.push({ event, row: row.value })
    const ownPrivacy = privacy.find((change) => change.id === id)?.keeps ?? []
    const own = [...keeps, ...ownPrivacy]
    if (ownPrivacy.length > 0 || keeps.some((name) => isChanged || changedSettings.includes(name)))
      plan.exceptions.push({
        id,
        title,
        startsAt: startsAt.toISOString(),
        timeZone,
        keeps: settingGroupsOf(own),
        ownSettings: own,
        ownSettingsText: formatSettingNames(own),
      })
    plan.events.push({ ...event, seriesDate, date: row.value.date, startsAt, endsAt })
  }
  const edited = { ...series, ...next, skipped: plan.skipped }
  const days = missingSeriesDatesOf(edited, plan.events, now, { fillsGaps: true })
  const { changes } = await computeSeriesTitleNumbers(tx, edited, now, {
    changes: plan.changes,
    removed: [...plan.removed, ...plan.intoBreak].map(({ event }) => event.id),
    days,
  })
  const gapDays = days.filter((day) =>
    plan.events.some((event) => !isSkippedOrCanceled(event) && event.seriesDate > day),
  )
  return ok({ ...plan, changes, gapDays })
}

/** An event that Skip refuses moves like any other, since an edit cancels nothing. */
async function planSkipIfMovedIntoBreak(
  tx: Tx,
  series: Series,
  event: store.Occurrence,
  newDay: string,
  now: Date,
): Promise<Change | null> {
  if (isInBreak(series, event.date) || !isInBreak(series, newDay)) return null

  const skip = { event, removal: 'skip', isForBreak: true } as const
  return (await computeChangeConsequences(tx, null, skip, now)).refusal ? null : skip
}
