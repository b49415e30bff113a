'use server'

import { redirect } from 'next/navigation'
import { z } from 'zod'
import { runForm } from '#app/_shared/run-form'
import { directionsQueryOf } from '#app/organize/directions-notice.tsx'
import { stateAfterEditConflict } from '#components/events/edit/event-form-values.ts'
import {
  type SeriesState,
  seriesFieldLabels,
  seriesToFormValues,
} from '#components/events/series/series-form-values.ts'
import type { BreakState } from '#components/events/series/take-break-form.tsx'
import { type FormState, type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { type BreakWithDaysPreview, previewBreakWithDays } from '#domains/events/breaks/queries'
import { getCoverAndVenue } from '#domains/events/changes/cover-venue'
import { choicesBody } from '#domains/events/changes/schema'
import { readEventForm } from '#domains/events/edit/submit'
import {
  editSeries,
  publishSeriesDrafts,
  renumberSeries,
  restoreSeriesDate,
  skipSeriesDate,
} from '#domains/events/series/commands'
import { deleteSeries, endSeries } from '#domains/events/series/commands-end'
import { getSeriesForOrganizer, previewSeriesEdit, previewSeriesEnd } from '#domains/events/series/queries'
import { previewFingerprintOf } from '#domains/events/series/rules-preview-fingerprint'
import { seriesBody, seriesBreakBody, seriesDateBody, seriesEndBody } from '#domains/events/series/schema'
import { formatSeriesPlan } from '#domains/events/series/view-preview'
import type { Actor } from '#lib/auth/actor'
import { currentActor } from '#lib/http/current-request'
import { parse } from '#lib/http/handler/parse-with-schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { runAction } from '#lib/http/run-server-action'
import { paths } from '#lib/paths'
import type { Failure, Result } from '#lib/result'
import { id, revisionNumber } from '#lib/text/schemas'

const seriesIdForm = z.object({ id })
const seriesRevisionForm = seriesIdForm.extend({ revision: revisionNumber })
const seriesBreakForm = seriesBreakBody
  .pick({ from: true, backOn: true, reason: true })
  .extend({ id, needsPreview: z.string().optional(), seen: z.string().optional() })
const seriesEndForm = seriesEndBody.extend({ id })

/** Previews an edit of a series. Saves it once the organizer has seen the preview. */
export async function saveSeries(_before: SeriesState, form: FormData): Promise<SeriesState> {
  const read = await readEventForm(form, formValues(form))
  if (read.failure) return read
  const { values, extras } = read
  const refused = (failure: Failure): SeriesState => ({ failure, values, plan: null })
  const which = parse(seriesRevisionForm, values)
  if (!which.ok) return refused(which.failure)
  const series = parse(seriesBody, values)
  if (!series.ok) return refused(series.failure)
  const plan = await runAction((actor) => previewSeriesEdit(actor, which.value.id, series.value))
  if (!plan.ok) return refused(plan.failure)
  if (values.seen !== previewFingerprintOf(plan.value))
    return { failure: null, values, plan: formatSeriesPlan(plan.value) }
  const choices = parse(choicesBody, values)
  if (!choices.ok) return { failure: choices.failure, values, plan: formatSeriesPlan(plan.value) }
  const saved = await runAction((actor) =>
    editSeries(actor, which.value.id, which.value.revision, series.value, choices.value, extras),
  )
  if (!saved.ok && saved.failure.code === 'edited-meanwhile')
    return mergeWithSavedSeries(values, which.value.id, saved.failure)
  if (!saved.ok) return refused(saved.failure)

  const wasEmailed = plan.value.emails > 0 && choices.value.emailGuests !== false
  return redirectToSeries(which.value.id, `series-saved${directionsQueryOf(extras, wasEmailed)}`)
}

/** After an edit conflict, merges the series that another organizer has saved into the form's values. */
async function mergeWithSavedSeries(typed: FormValues, seriesId: string, failure: Failure): Promise<SeriesState> {
  const found = await getSeriesForOrganizer(await currentActor(), seriesId)
  if (!found.ok) return { failure: found.failure, values: typed, plan: null }
  const extras = await getCoverAndVenue(await currentActor(), { of: 'series', id: seriesId }, found.value.place)
  return stateAfterEditConflict(
    failure,
    typed,
    { ...seriesToFormValues(found.value), ...extras.values },
    seriesFieldLabels(),
  )
}

// The timestamp gives each success its own URL, so that the page resets its forms.
const redirectToSeries = (id: string, done = 'series-saved') =>
  redirect(`${paths.organizeSeries(id)}?done=${done}&at=${Date.now()}`)

/** Publishes the upcoming drafts of a series. */
export async function publish(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, seriesIdForm, {
    command: (actor, { id }) => publishSeriesDrafts(actor, id),
    done: ({ id }) => redirectWithConfirmation(paths.organizeSeries(id), 'published'),
  })
}

/** Skips a date of a series. */
export async function skip(_before: FormState, form: FormData): Promise<FormState> {
  return runSeriesDateCommand(form, skipSeriesDate, 'date-skipped')
}

/** Restores a skipped date of a series. */
export async function restore(_before: FormState, form: FormData): Promise<FormState> {
  return runSeriesDateCommand(form, restoreSeriesDate, 'date-restored')
}

/** Puts the numbers in the titles in date order. */
export async function renumber(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, seriesIdForm, {
    command: (actor, { id }) => renumberSeries(actor, id),
    done: ({ id }) => redirectWithConfirmation(paths.organizeSeries(id), 'renumbered'),
  })
}

async function runSeriesDateCommand(form: FormData, command: typeof skipSeriesDate, done: string): Promise<FormState> {
  return runForm(form, seriesDateBody, {
    command: (actor, { id, date }) => command(actor, id, date),
    done: ({ id }) => redirectWithConfirmation(paths.organizeSeries(id), done),
  })
}

/** Ends a series, after the organizer has seen the consequences. */
export async function end(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, seriesEndForm, {
    command: (actor, input) => previewSeriesEnd(actor, input.id, input),
    done: (_input, confirmation, values) => {
      if (values.seen !== JSON.stringify(confirmation)) return { failure: null, values, confirmation }
      return runForm(form, seriesEndForm, {
        command: (actor, input) => endSeries(actor, input.id, input),
        done: ({ id }) => redirectToSeries(id, 'series-ended'),
      })
    },
  })
}

/** Starts or changes a break, after the organizer has seen what it does. The page itself shows that for a new one without days. */
export async function takeBreak(_before: FormState, form: FormData): Promise<BreakState> {
  return runForm(form, seriesBreakForm, {
    command: previewOrTakeBreak,
    done: (input, preview, values): BreakState => {
      if (preview) return { failure: null, values, preview }

      return redirectToSeries(input.id, isNewWithoutDays(input) ? 'series-break-taken' : 'series-break-saved')
    },
  })
}

type BreakInput = z.output<typeof seriesBreakForm>

const isNewWithoutDays = ({ from, backOn, needsPreview }: BreakInput) => !from && !backOn && !needsPreview

/** Returns the preview if the organizer still has to see it, and null once the break is saved. */
async function previewOrTakeBreak(actor: Actor, input: BreakInput): Promise<Result<BreakWithDaysPreview | null>> {
  const { id, from, backOn, reason, seen } = input
  if (isNewWithoutDays(input)) return takeSeriesBreak(actor, id, { reason })

  const preview = await previewBreakWithDays(actor, id, { from, backOn })
  if (!preview.ok || seen !== JSON.stringify(preview.value)) return preview

  return takeSeriesBreak(actor, id, { from, backOn, reason, clearsDays: true })
}

/** Ends the break of a series. */
export async function resume(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, seriesIdForm, {
    command: (actor, { id }) => resumeSeries(actor, id),
    done: ({ id }) => redirectToSeries(id, 'series-goes-on'),
  })
}

/** Deletes a series without RSVPs. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, seriesIdForm, {
    command: (actor, { id }) => deleteSeries(actor, id),
    done: () => redirectWithConfirmation(paths.organize(), 'deleted'),
  })
}
