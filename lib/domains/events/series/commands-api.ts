import type { StoppedMessage } from '#domains/events/changes/schema'
import { checkReadOnlyFields } from '#domains/events/rules-read-only-fields'
import type { Actor } from '#lib/auth/actor'
import type { Result } from '#lib/result'
import { editSeries } from './commands.ts'
import { getEditableSeries } from './queries.ts'
import { readOnlySeriesFields, type SeriesEditRequest } from './schema.ts'

/** Edits a series for the API, and returns the messages that this stopped. */
export async function editSeriesByRequest(
  actor: Actor,
  id: string,
  request: SeriesEditRequest,
): Promise<Result<StoppedMessage[]>> {
  const series = await getEditableSeries(actor, id)
  if (!series.ok) return series

  const unchanged = checkReadOnlyFields(Object.keys(readOnlySeriesFields), request, series.value)
  if (!unchanged.ok) return unchanged

  const { revision, emailGuests, emailInvited, note, samePlace, ...edit } = request
  return editSeries(actor, id, revision, edit, { emailGuests, emailInvited, note, samePlace })
}
