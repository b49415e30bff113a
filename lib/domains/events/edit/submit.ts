import type { CoverAndVenue } from '#domains/events/changes/schema-cover-venue'
import { coverAndVenueBody } from '#domains/events/changes/schema-cover-venue'
import { copiedFrom } from '#domains/events/pictures/schema'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { withRowNumbers } from '#domains/events/rules-with'
import { createSeries } from '#domains/events/series/commands'
import { previewNewSeries } from '#domains/events/series/queries'
import { previewFingerprintOf } from '#domains/events/series/rules-preview-fingerprint'
import { seriesBody } from '#domains/events/series/schema'
import { type FormattedSeriesPlan, formatSeriesPlan } from '#domains/events/series/view-preview'
import { readUploadedPicture, resizePictureForStorage } from '#domains/site/pictures/queries'
import { createPicture } from '#domains/site/pictures/store'
import { db } from '#lib/db/client'
import { parse } from '#lib/http/handler/parse-with-schema'
import { runAction, runActionWithFile } from '#lib/http/run-server-action'
import type { Result } from '#lib/result'
import { type Failure, ok } from '#lib/result'
import { questionsFromRows } from './rules-rsvp-questions.ts'
import { withRowsFromForm } from './rules-with-rows.ts'

type Values = Record<string, string>

/**
 * Parses the fields that the event and series forms share. Uploaded pictures are stored at once, and their ids added to
 * `values`: the browser clears file inputs if the form is shown again with a confirmation or an error.
 */
export async function readEventForm(
  form: FormData,
  typed: Values,
): Promise<{ values: Values; failure: Failure } | { values: Values; failure: null; extras: CoverAndVenue }> {
  const values = { ...typed }
  const refused: Failure[] = []
  for (const name of ['cover', 'photo', ...withRowNumbers.map((slot) => `with${slot}-picture`)]) {
    const bytes = await readUploadedPicture(form, name)
    if (bytes.length === 0) continue
    const stored = await runActionWithFile(async (actor) => {
      const picture = mayEditEvents(actor) ? await resizePictureForStorage(bytes) : eventEditRefusal()
      return picture.ok ? ok(await createPicture(db(), { ...picture.value, fromEditor: true })) : picture
    })
    if (stored.ok) Object.assign(values, { [`${name}Id`]: stored.value, [`${name}Removed`]: 'no' })
    else refused.push({ ...stored.failure, fields: { [name]: [stored.failure.message] } })
  }
  if (refused[0]) return { values, failure: refused[0] }
  if ('questionText1' in values) {
    const questions = questionsFromRows(values)
    if (!questions.ok) return { values, failure: questions.failure }
    values.questions = questions.value
  }
  if ('with1-name' in values) {
    const rows = withRowsFromForm(values)
    if (!rows.ok) return { values, failure: rows.failure }
    values.with = rows.value
  }
  const extras = parse(coverAndVenueBody, values)
  return extras.ok ? { values, failure: null, extras: extras.value } : { values, failure: extras.failure }
}

/** Creates a series if the organizer has previewed exactly these dates. Otherwise returns the preview. */
export async function previewOrCreateSeries(
  values: Values,
  extras: CoverAndVenue,
): Promise<Result<{ id: string } | { plan: FormattedSeriesPlan }>> {
  const series = parse(seriesBody, values)
  if (!series.ok) return series
  const plan = await runAction((actor) => previewNewSeries(actor, series.value))
  if (!plan.ok) return plan
  if (values.seen !== previewFingerprintOf(plan.value)) return ok({ plan: formatSeriesPlan(plan.value) })
  return runAction((actor) => createSeries(actor, series.value, copiedFrom.parse(values).copyOf, extras))
}
