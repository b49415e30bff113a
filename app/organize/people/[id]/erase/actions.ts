'use server'

import { redirect } from 'next/navigation'
import { runForm } from '#app/run-form'
import type { FormState } from '#components/organize/form-state.ts'
import { paths } from '#lib/paths'
import { deletePersonAsOrganizer } from '#lib/privacy/commands'
import { forgetPersonBody } from '#lib/privacy/schema'

/** Deletes a person's data on their request. */
export async function forget(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, forgetPersonBody, {
    command: deletePersonAsOrganizer,
    done: () => redirect(`${paths.organizePeople()}?done=forgotten`),
  })
}
