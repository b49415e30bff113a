import { changeEventCover } from '#domains/events/pictures/api'
import { saveOrRemoveCover, shuffleCover } from '#domains/events/pictures/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const POST = handle(changeEventCover, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) =>
    body.action === 'shuffle'
      ? shuffleCover(organizer, params.eventId)
      : saveOrRemoveCover(organizer, { of: 'event', id: params.eventId }, body),
  ),
)
