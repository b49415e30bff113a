'use server'

import { cookies } from 'next/headers'
import { redirect } from 'next/navigation'
import { type FormState, formValues } from '#components/desk/form-state.ts'
import { cookieName } from '#lib/http/cookies'
import { parse } from '#lib/http/handler/parse'
import { runAction } from '#lib/http/run-action'
import { paths } from '#lib/paths'
import { forgetMe } from '#lib/privacy/commands'
import { forgetMeBody } from '#lib/privacy/schema'

/** Deletes the signed-in person's account. */
export async function deleteMe(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const wish = parse(forgetMeBody, values)
  if (!wish.ok) return { failure: wish.failure, values }
  const done = await runAction((actor) => forgetMe(actor, wish.value))
  if (!done.ok) return { failure: done.failure, values }
  const jar = await cookies()
  jar.delete({ name: cookieName('session'), path: '/', secure: cookieName('').startsWith('__Host-') })
  redirect(paths.forgotten())
}
