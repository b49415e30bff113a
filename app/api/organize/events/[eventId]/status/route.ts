import { programChoicesOf } from '#domains/events/changes/schema'
import { changeEventStatus } from '#domains/events/edit/api'
import { cancelEvent, deleteDraft, publishEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import type { EventStatusAction } from '#domains/events/edit/schema'
import type { Actor } from '#lib/auth/actor'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok, type Result } from '#lib/result'

function applyEventStatusChange(actor: Actor, eventId: string, input: EventStatusAction): Promise<Result<unknown>> {
  if (input.action === 'publish') return publishEvent(actor, eventId)
  if (input.action === 'unpublish') return unpublishEvent(actor, eventId)
  if (input.action === 'delete') return deleteDraft(actor, eventId)
  return input.action === 'cancel'
    ? cancelEvent(actor, eventId, input.reason, input)
    : restoreEvent(actor, eventId, programChoicesOf(input))
}

export const POST = handle(changeEventStatus, async ({ actor, params, body }) => {
  const done = await runActionAs(actor, (organizer) => applyEventStatusChange(organizer, params.eventId, body))
  return done.ok ? ok(null) : done
})
