import { z } from 'zod'
import { emailAddress, id, optionalBoolean } from '#lib/text'
import { eventRoles } from './rules.ts'

export const eventRole = z.enum(eventRoles, 'Choose a role.')

/** Gives a role to someone by email address. `claimed` is sent by Accept and Decline, which answer a member's claim. */
export const roleAssignment = z.object({
  email: emailAddress,
  role: eventRole.default('moderator'),
  claimed: optionalBoolean,
})
/** Takes a role from someone. */
export const roleRemoval = z.object({ personId: id, role: eventRole.default('moderator'), claimed: optionalBoolean })

/** What an organizer does to an event's roles, in the API. */
export const roleActionBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('assign'), email: emailAddress, role: eventRole }),
  z.object({ action: z.literal('remove'), personId: id, role: eventRole }),
  z.object({ action: z.literal('uninvite'), email: emailAddress }),
])
export type RoleAction = z.output<typeof roleActionBody>

/** What a member does to a role of their own, in the API. */
export const ownRoleBody = z.discriminatedUnion('action', [
  z.object({ action: z.enum(['claim', 'return']), role: eventRole }),
  z
    .object({ action: z.literal('name'), role: eventRole, named: z.boolean('Choose true or false.') })
    .describe('Sets whether the event’s page may show your name.'),
])
export type OwnRoleAction = z.output<typeof ownRoleBody>
