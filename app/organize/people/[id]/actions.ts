'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { currentActor } from '#lib/auth/current'
import { hideName } from '#lib/board/commands-hide-name'
import { blockPerson, reinstatePerson } from '#lib/events/commands-block'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { setRole } from '#lib/people/commands'
import { setTags } from '#lib/people/commands-tags'
import { getDeskPerson } from '#lib/people/queries'
import { nameBody, roleBody } from '#lib/people/schema'
import { removalBody, tagsBody } from '#lib/people/schema-organizers'

/** Makes a person an organizer or a member. Organizers who step down leave the area. */
export async function changeRole(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const change = parse(roleBody, values)
  if (!change.ok) return { failure: change.failure, values }
  const actor = await currentActor()
  const { personId, role } = change.value
  const done = await runAction(() => setRole(actor, { personId, role }))
  if (!done.ok) return { failure: done.failure, values }
  const steppedDown = role === 'member' && actor.kind === 'member' && actor.id === personId
  redirect(steppedDown ? paths.home() : `${paths.organizePerson(personId)}?done=${role}`)
}

/** Hides a person's name from others, or shows it again. */
export async function changeName(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const change = parse(nameBody, values)
  if (!change.ok) return { failure: change.failure, values }
  const { personId, name } = change.value
  const done = await runAction((actor) => hideName(actor, { personId, hidden: name === 'hidden' }))
  if (!done.ok) return { failure: done.failure, values }
  showDone(paths.organizePerson(personId), `name-${name}`)
}

/** Replaces a person's tags. */
export async function changeTags(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const change = parse(tagsBody, values)
  if (!change.ok) return { failure: change.failure, values }
  const done = await runAction((actor) => setTags(actor, change.value))
  const { personId } = change.value
  // The timestamp gives each success its own URL, so that the page resets the form.
  if (done.ok) redirect(`${paths.organizePerson(personId)}?done=saved&at=${Date.now()}`)
  const theirs = done.failure.code === 'edited-meanwhile' ? await getDeskPerson(await currentActor(), personId) : null
  if (!theirs?.ok) return { failure: done.failure, values }
  // The next save may replace the other organizer's tags, since this one has seen them.
  const { tags } = theirs.value
  const fields = { tags: [tags.length > 0 ? `The saved tags are: ${tags.join(', ')}.` : 'They removed all tags.'] }
  return { failure: { ...done.failure, fields }, values: { ...values, seen: tags.join() } }
}

/** Blocks or unblocks a person. */
export async function remove(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const given = parse(removalBody, values)
  if (!given.ok) return { failure: given.failure, values }
  const { personId, to } = given.value
  const done = await runAction((actor) => (to === 'removed' ? blockPerson : reinstatePerson)(actor, personId))
  if (!done.ok) return { failure: done.failure, values }
  showDone(paths.organizePerson(personId), to)
}
