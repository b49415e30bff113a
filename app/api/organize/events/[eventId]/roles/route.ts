import { changeEventRoles, listEventRoles } from '#domains/events/roles/api'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { withdrawModeratorInvitation } from '#domains/events/roles/moderators'
import { getRoleHoldersAndOpenRoles } from '#domains/events/roles/queries'
import type { RoleAction } from '#domains/events/roles/schema'
import type { Actor } from '#lib/auth/actor'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok, type Result } from '#lib/result'

/** Who does what at an event, for organizers and its moderators. */
export const GET = handle(listEventRoles, ({ actor, params }) => getRoleHoldersAndOpenRoles(actor, params.eventId))

async function changeEventRoleAssignment(actor: Actor, eventId: string, input: RoleAction): Promise<Result<null>> {
  if (input.action === 'assign') {
    const assigned = await assignRole(actor, eventId, input)
    return assigned.ok ? ok(null) : assigned
  }
  return input.action === 'remove'
    ? removeRole(actor, eventId, input)
    : withdrawModeratorInvitation(actor, eventId, input.email)
}

export const POST = handle(changeEventRoles, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => changeEventRoleAssignment(organizer, params.eventId, body)),
)
