import { changeSeriesCover } from '#lib/events/pictures/api'
import { runCoverAction } from '#lib/events/pictures/commands'
import { handle } from '#lib/http/handler/handle'
import { runActionAs } from '#lib/http/run-action'

export const POST = handle(changeSeriesCover, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => runCoverAction(organizer, { of: 'series', id: params.seriesId }, body)),
)
