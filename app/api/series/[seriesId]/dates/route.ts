import { changeSeriesDate } from '#domains/events/pages/api'
import { restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(changeSeriesDate, ({ actor, params, body: { date, action } }) => {
  const command = action === 'skip' ? skipSeriesDate : restoreSeriesDate
  return runActionAs(actor, (organizer) => command(organizer, params.seriesId, date))
})
