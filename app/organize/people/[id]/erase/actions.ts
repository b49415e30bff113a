'use server'

import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { forgetPerson } from '#lib/privacy/commands'
import { forgetPersonBody } from '#lib/privacy/schema'

/** Deletes a person's data on their request. */
export async function forget(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const wish = parse(forgetPersonBody, values)
  if (!wish.ok) return { failure: wish.failure, values }
  const done = await runAction((actor) => forgetPerson(actor, wish.value))
  if (!done.ok) return { failure: done.failure, values }
  redirect(`${paths.organizePeople()}?done=forgotten`)
}
