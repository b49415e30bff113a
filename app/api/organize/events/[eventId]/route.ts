import { toAnswerOfChange } from '#domains/events/changes/schema'
import { editEvent, patchEvent, readWrittenEvent } from '#domains/events/edit/api'
import { editEventByRequest } from '#domains/events/edit/commands-api'
import { getEditableEvent } from '#domains/events/edit/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok } from '#lib/result'

export const GET = handle(readWrittenEvent, ({ actor, params }) => getEditableEvent(actor, params.eventId))

export const POST = handle(editEvent, async ({ actor, params: { eventId }, body }) => {
  const stopped = await runActionAs(actor, (organizer) => editEventByRequest(organizer, eventId, body, 'ignored'))
  return stopped.ok ? ok(toAnswerOfChange(stopped.value)) : stopped
})

export const PATCH = handle(patchEvent, async ({ actor, params: { eventId }, body }) => {
  const stopped = await runActionAs(actor, (organizer) => editEventByRequest(organizer, eventId, body, 'refused'))
  if (!stopped.ok) return stopped

  const event = await getEditableEvent(actor, eventId)
  return event.ok ? ok({ ...event.value, ...toAnswerOfChange(stopped.value) }) : event
})
