import { changeSeriesCover } from '#domains/events/pictures/api'
import { saveOrRemoveCover } from '#domains/events/pictures/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(changeSeriesCover, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => saveOrRemoveCover(organizer, { of: 'series', id: params.seriesId }, body)),
)
