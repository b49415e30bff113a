import { resumeSeries, takeSeriesBreak } from '#domains/events/breaks/commands'
import { answerStillMeeting } from '#domains/events/breaks/commands-quiet'
import { changeSeriesStatus } from '#domains/events/pages/api'
import { renumberSeries } from '#domains/events/series/commands'
import { deleteSeries, endSeries } from '#domains/events/series/commands-end'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok } from '#lib/result'

export const POST = handle(changeSeriesStatus, ({ actor, params: { seriesId }, body }) =>
  runActionAs(actor, (organizer) => {
    switch (body.action) {
      case 'end':
        return endSeries(organizer, seriesId, body)
      case 'delete':
        return deleteSeries(organizer, seriesId)
      case 'take-break':
        return takeSeriesBreak(organizer, seriesId, body)
      case 'resume':
        return resumeSeries(organizer, seriesId)
      case 'renumber':
        return renumberSeries(organizer, seriesId)
      case 'carry-on':
        return answerStillMeeting(organizer, seriesId, 'carry-on').then((done) => (done.ok ? ok(null) : done))
    }
  }),
)
