import { patternOf } from '#domains/events/recurrence/rules'
import { mergeSettings } from '#domains/events/rules-event-row'
import { checkOneTimeAlone, withSentFields } from '#domains/events/rules-partial-edit'
import { type EventMode, hasPlace, placeMissing } from '#domains/events/schema'
import { pick } from '#domains/events/schema-settings'
import type { Series } from '#lib/db/generated/client'
import { ok, type Result, wrongField } from '#lib/result'
import { seriesPrivacyOf } from './rules-privacy.ts'
import { endsBeforeItStarts, type SeriesEdit, type SeriesInput, startsBeforeItEnds } from './schema.ts'

/** Completes an edit with the series' saved values. */
export function completeSeriesEdit(series: Series, edit: SeriesEdit): Result<SeriesInput> {
  const saved = {
    ...pick(series, ['title', 'summary', 'startTime', 'endTime', 'timeZone', 'ahead', 'publishes', 'inviteDays']),
    ...patternOf(series.rule),
    ...seriesPrivacyOf(series),
    mode: series.mode as EventMode,
    from: series.fromDate ?? series.firstDate,
  }
  const fields = withSentFields(saved, edit)
  const input = { ...fields, ...mergeSettings({ ...edit, mode: fields.mode }, series), summary: fields.summary ?? '' }

  if (!hasPlace(input)) return wrongField('place', placeMissing.error())
  if (!startsBeforeItEnds(input)) return wrongField('until', endsBeforeItStarts.error())

  const times = checkOneTimeAlone(series, edit)
  return times.ok ? ok(input) : times
}
