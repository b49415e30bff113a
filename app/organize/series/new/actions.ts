'use server'

import { redirect } from 'next/navigation'
import { directionsQueryOf } from '#app/organize/directions-notice.tsx'
import type { SeriesState } from '#components/events/series/series-form-values.ts'
import { formValues } from '#components/ui/form/form-state.ts'
import { previewOrCreateSeries, readEventForm } from '#domains/events/edit/submit'
import { paths } from '#lib/paths'

/** Previews the dates of a new series. Creates it with its first events once the organizer has seen them. */
export async function saveNewSeries(_before: SeriesState, form: FormData): Promise<SeriesState> {
  const read = await readEventForm(form, formValues(form))
  if (read.failure) return read
  const { values, extras } = read
  const series = await previewOrCreateSeries(values, extras)
  if (!series.ok) return { failure: series.failure, values }
  if ('plan' in series.value) return { failure: null, values, ...series.value }
  redirect(`${paths.organizeSeries(series.value.id)}?done=series-created${directionsQueryOf(extras)}`)
}
