import { z } from 'zod'
import { emailAddress, id, optionalBoolean } from '#lib/text/schemas'
import { tLater } from '#lib/translation/t'
import { eventRoles } from './rules.ts'

export const eventRole = z.enum(eventRoles, { error: tLater('Choose a role.') })

/** The form that gives someone a role, by email address. `claimed` is true when an organizer accepts a volunteer. */
export const roleAssignment = z.object({
  email: emailAddress,
  role: eventRole.default('moderator'),
  claimed: optionalBoolean,
})
/** The form that removes someone's role. `claimed` is true when an organizer declines a volunteer. */
export const roleRemoval = z.object({ personId: id, role: eventRole.default('moderator'), claimed: optionalBoolean })

export const roleActionBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('assign'), email: emailAddress, role: eventRole }),
  z.object({ action: z.literal('remove'), personId: id, role: eventRole }),
  z.object({ action: z.literal('uninvite'), email: emailAddress }),
])
export type RoleAction = z.output<typeof roleActionBody>

export const ownRoleBody = z.discriminatedUnion('action', [
  z.object({ action: z.enum(['claim', 'return']), role: eventRole }),
  z
    .object({
      action: z.literal('name'),
      role: eventRole,
      named: z.boolean({ error: tLater('Choose true or false.') }),
    })
    .describe('Sets whether the event’s page may show your name.'),
])
export type OwnRoleAction = z.output<typeof ownRoleBody>
