'use server'

import { type FormState, formValues } from '#components/desk/form-state.ts'
import { runAction } from '#lib/http/run-action'
import { showDone } from '#lib/http/show-done'
import { paths } from '#lib/paths'
import { startLinkCheck, stopLinkCheck } from '#lib/resources/link-check/commands'

/** Starts or stops the check for dead links. */
export async function switchCheck(_before: FormState, form: FormData): Promise<FormState> {
  const values = formValues(form)
  const starts = values.to === 'start'
  const switched = await runAction(starts ? startLinkCheck : stopLinkCheck)
  if (!switched.ok) return { failure: switched.failure, values }
  showDone(paths.organizeDeadLinks(), starts ? 'check-started' : 'check-stopped')
}
