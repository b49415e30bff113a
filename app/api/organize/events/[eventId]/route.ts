import { programChoicesOf } from '#domains/events/changes/schema'
import { editEvent, patchEvent, readWrittenEvent } from '#domains/events/edit/api'
import * as commands from '#domains/events/edit/commands'
import { getEditableEvent } from '#domains/events/edit/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const GET = handle(readWrittenEvent, ({ actor, params }) => getEditableEvent(actor, params.eventId))

export const POST = handle(
  editEvent,
  ({ actor, params, body: { revision, emailGuests, emailInvited, note, samePlace, ...event } }) =>
    runActionAs(actor, (organizer) => {
      const choices = programChoicesOf({ emailGuests, emailInvited, note, samePlace })
      return commands.editEvent(organizer, params.eventId, revision, event, choices)
    }),
)

export const PATCH = handle(
  patchEvent,
  ({ actor, params, body: { revision, emailGuests, emailInvited, note, samePlace, ...patch } }) =>
    runActionAs(actor, async (organizer) => {
      const choices = programChoicesOf({ emailGuests, emailInvited, note, samePlace })
      const saved = await commands.patchEvent(organizer, params.eventId, revision, patch, choices)
      return saved.ok ? getEditableEvent(organizer, params.eventId) : saved
    }),
)
