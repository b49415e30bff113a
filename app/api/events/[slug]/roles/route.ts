import { getEvent } from '#domains/events/pages/queries'
import { changeOwnRole, readRoles } from '#domains/events/roles/api'
import { giveUpRole, setOwnNameShownOnEvent, volunteerForRole } from '#domains/events/roles/commands'
import { getEventRoles } from '#domains/events/roles/queries'
import type { OwnRoleAction } from '#domains/events/roles/schema'
import { noSuchEvent } from '#domains/events/rules'
import type { Actor } from '#lib/auth/actor'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok, type Result } from '#lib/result'

export const GET = handle(readRoles, async ({ actor, params }) => {
  const event = await getEvent(actor, params.slug)
  return event ? ok({ roles: await getEventRoles(actor, event.id) }) : noSuchEvent()
})

function changeOwnEventRole(actor: Actor, eventId: string, input: OwnRoleAction): Promise<Result<null>> {
  if (input.action === 'name') return setOwnNameShownOnEvent(actor, eventId, input.role, input.named)
  return (input.action === 'claim' ? volunteerForRole : giveUpRole)(actor, eventId, input.role)
}

/** Lets the signed-in member claim a role, give it up, or choose whether the event's page shows their name. */
export const POST = handle(changeOwnRole, async ({ actor, params, body }) => {
  const event = await getEvent(actor, params.slug)
  return event ? runActionAs(actor, (member) => changeOwnEventRole(member, event.id, body)) : noSuchEvent()
})
