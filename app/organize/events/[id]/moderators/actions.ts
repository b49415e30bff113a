'use server'

import { z } from 'zod'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { withdrawInvitation } from '#lib/events/moderators/commands'
import { assignRole, removeRole } from '#lib/events/roles/commands-assign'
import { roleAssignment, roleRemoval } from '#lib/events/roles/schema'
import { moderatorBody } from '#lib/events/schema'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { id } from '#lib/text'

const Which = z.object({ id })
const Choice = Which.extend(roleAssignment.shape)
const Removal = Which.extend(roleRemoval.shape)
const Invitation = Which.extend(moderatorBody.shape)

/** Gives someone a role by email address, or accepts a member who wants to moderate. */
export async function assign(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const choice = parse(Choice, values)
  if (!choice.ok) return { failure: choice.failure, values }
  const chosen = await runAction((actor) => assignRole(actor, choice.value.id, choice.value))
  if (!chosen.ok) return { failure: chosen.failure, values }
  showDone(paths.organizeModerators(choice.value.id), 'chosen')
}

/** Takes a role from someone. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Removal, values)
  if (!which.ok) return { failure: which.failure, values }
  const removed = await runAction((actor) => removeRole(actor, which.value.id, which.value))
  if (!removed.ok) return { failure: removed.failure, values }
  showDone(paths.organizeModerators(which.value.id), 'released')
}

/** Withdraws the invitation of a moderator who has never signed in. */
export async function uninvite(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const which = parse(Invitation, values)
  if (!which.ok) return { failure: which.failure, values }
  const done = await runAction((actor) => withdrawInvitation(actor, which.value.id, which.value.email))
  if (!done.ok) return { failure: done.failure, values }
  showDone(paths.organizeModerators(which.value.id), 'released')
}
