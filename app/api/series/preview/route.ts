import { previewSeries } from '#domains/events/pages/api'
import { previewSeriesEdit } from '#domains/events/series/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(previewSeries, ({ actor, body: { id = null, ...series } }) =>
  runActionAs(actor, (organizer) => previewSeriesEdit(organizer, id, series)),
)
