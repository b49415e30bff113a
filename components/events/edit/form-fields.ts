import { serializeInitialFormValues } from '#components/organize/edit-conflict.ts'
import type { FormState, FormValues } from '#components/organize/form-state.ts'
import type { useForm } from '#components/organize/use-form.ts'
import { questionRows } from '#lib/events/form/rules'

/** The result of `useForm`, which the parts of an event or series form share. */
export type EventFormFields = ReturnType<typeof useForm<FormState>>

/** The values that an event or series form shows: the saved ones, overridden by the submitted ones. */
export function withSubmittedValues(saved: FormValues, { values }: FormState): FormValues {
  return { ...saved, opened: serializeInitialFormValues(saved), ...questionRows(saved.questions ?? ''), ...values }
}
