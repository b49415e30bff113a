import { toAnswerOfChange } from '#domains/events/changes/schema'
import { editSeries, readSeries } from '#domains/events/pages/api'
import { editSeriesByRequest } from '#domains/events/series/commands-api'
import { getEditableSeries } from '#domains/events/series/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok } from '#lib/result'

/** A series with its upcoming dates, for organizers. */
export const GET = handle(readSeries, ({ actor, params }) => getEditableSeries(actor, params.seriesId))

export const POST = handle(editSeries, async ({ actor, params, body }) => {
  const stopped = await runActionAs(actor, (organizer) => editSeriesByRequest(organizer, params.seriesId, body))
  return stopped.ok ? ok(toAnswerOfChange(stopped.value)) : stopped
})
