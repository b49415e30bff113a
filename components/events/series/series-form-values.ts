import type { FormStateWithConfirmation } from '#components/events/edit/event-form-state.ts'
import {
  commonEventFormValuesOf,
  eventCopyToFormValues,
  eventFieldLabels,
  newEventFormDefaults,
} from '#components/events/edit/event-form-values.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { automaticInviteDays, inviteDaysFor, monthlyPatternOf, patternOf } from '#domains/events/recurrence/rules'
import { formatSettingNames } from '#domains/events/recurrence/rules-inherited-settings'
import type { ManagedSeries } from '#domains/events/series/queries'
import { privacyNames } from '#domains/events/series/rules-privacy'
import type { FormattedSeriesPlan } from '#domains/events/series/view-preview'
import type { EventView } from '#domains/events/view'
import type { SeriesPrivacy } from '#domains/site/rules-inherited-privacy'
import { perLanguage } from '#lib/language'
import { dayAfter, localDateOf } from '#lib/time/dates'
import { t } from '#lib/translation/t'
import { seriesDefaults } from './repeat-values.ts'

/** The state of the series form. `plan` previews what saving would do, for the organizer to confirm. */
export type SeriesState = FormStateWithConfirmation & { plan?: FormattedSeriesPlan | null }

export type SeriesAction = (before: SeriesState, form: FormData) => Promise<SeriesState>

export function seriesToFormValues(series: ManagedSeries): FormValues {
  const { repeat, weekday, until } = patternOf(series.rule)
  return {
    ...commonEventFormValuesOf(series),
    repeat,
    weekday,
    from: series.fromDate ?? series.firstDate,
    until: until ?? '',
    inviteDays: series.inviteDays === inviteDaysFor(repeat) ? automaticInviteDays : String(series.inviteDays ?? ''),
    ahead: String(series.ahead),
    publishes: String(series.publishes),
    ...privacyToFormValues(series),
  }
}

export function privacyToFormValues({ chathamHouse, notesHidden, admission }: SeriesPrivacy): FormValues {
  return { chathamHouse: chathamHouse ? 'on' : 'off', notesHidden: notesHidden ? 'on' : 'off', admission }
}

/** The initial values of a new series: from the event to repeat (`repeated`), or else from the latest event. */
export function newSeriesFormDefaults(
  given: { timeZone: string; today: string; last: EventView | null },
  repeated: (ManagedEvent & { nextTitle: string }) | null,
): FormValues {
  const last = given.last && localDateOf(new Date(given.last.startsAt), given.last.timeZone)
  const day = repeated?.date ?? last ?? given.today
  const common = { ...monthlyPatternOf(day), from: given.today, ...seriesDefaults }
  if (!repeated) return { ...newEventFormDefaults(given.timeZone, given.last), ...common }
  return {
    ...eventCopyToFormValues(repeated),
    ...common,
    title: repeated.nextTitle,
    from: day > given.today ? dayAfter(day) : given.today,
  }
}

/** Each field's name as used within a sentence, for messages about edit conflicts. */
export const seriesFieldLabels = perLanguage(() => ({
  ...eventFieldLabels(),
  repeat: t('rhythm'),
  weekday: t('day of the week'),
  from: t('first date'),
  until: t('last date'),
  inviteDays: t('number of days for invitations'),
  ahead: t('number of upcoming events'),
  ...Object.fromEntries(privacyNames.map((name) => [name, formatSettingNames([name])])),
}))
