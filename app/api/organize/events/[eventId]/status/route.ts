import { toAnswerOfChange } from '#domains/events/changes/schema'
import { changeEventStatus } from '#domains/events/edit/api'
import { cancelEvent, deleteDraft, publishEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import type { EventStatusAction } from '#domains/events/edit/schema'
import type { Actor } from '#lib/auth/actor'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok } from '#lib/result'

async function applyEventStatusChange(actor: Actor, eventId: string, input: EventStatusAction) {
  switch (input.action) {
    case 'publish':
      return publishEvent(actor, eventId)
    case 'unpublish':
      return unpublishEvent(actor, eventId)
    case 'delete':
      return deleteDraft(actor, eventId)
    case 'cancel':
      return cancelEvent(actor, eventId, input.reason, input)
    case 'restore':
      return restoreEvent(actor, eventId, input)
  }
}

export const POST = handle(changeEventStatus, ({ actor, params, body }) =>
  runActionAs(actor, async (organizer) => {
    const done = await applyEventStatusChange(organizer, params.eventId, body)
    return done.ok ? ok(toAnswerOfChange(done.value?.stopped ?? [])) : done
  }),
)
