import { questionRows } from '#lib/events/form/rules'
import type { FormState, FormValues } from '../../desk/form-state.ts'
import { openedWith } from '../../desk/saved-values.ts'
import type { useForm } from '../../desk/use-form.ts'

/** The result of `useForm`, which the parts of an event or series form share. */
export type Fields = ReturnType<typeof useForm<FormState>>

/** The values that an event or series form shows: the saved ones, overridden by the submitted ones. */
export function eventFormValues(saved: FormValues, { values }: FormState): FormValues {
  return { ...saved, opened: openedWith(saved), ...questionRows(saved.questions ?? ''), ...values }
}
