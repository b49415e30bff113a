import { previewSeries } from '#domains/events/pages/api'
import { previewNewSeries, previewSeriesEdit } from '#domains/events/series/queries'
import { seriesBody } from '#domains/events/series/schema'
import { handle } from '#lib/http/handler/handle-json-route'
import { parse } from '#lib/http/handler/parse-with-schema'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(previewSeries, ({ actor, body }) =>
  runActionAs(actor, async (organizer) => {
    if (body.id) return previewSeriesEdit(organizer, body.id, body)

    // A new series needs the fields that an edit may leave out.
    const series = parse(seriesBody, { ...body, summary: body.summary ?? '' })
    return series.ok ? previewNewSeries(organizer, series.value) : series
  }),
)
