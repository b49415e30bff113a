import { useState } from 'react'
import { serializeInitialFormValues } from '#components/ui/form/edit-conflict.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import type { TextHistory } from '#domains/site/rules-text-versions'
import type { TextFormAction, TextFormState } from './editor-form-state.ts'

type Options = { scope: string; saved: FormValues; history: TextHistory }

/** The form shows the saved values, overridden by the autosaved text, then by those in the server's answer. */
export function useEditorForm(
  action: TextFormAction,
  { scope, saved, history: { formId, resumed } }: Options,
): ReturnType<typeof useForm<TextFormState>> {
  // Fixed at first, since a refresh of the page would pair the typed text with a newer revision.
  const [opening] = useState<FormValues>(() => ({
    ...saved,
    opened: serializeInitialFormValues(saved),
    formId,
    ...(resumed && { markdown: resumed.markdown, revision: String(resumed.revision), resumedId: resumed.id }),
  }))

  return useForm(action, { scope, defaults: ({ values }) => ({ ...opening, ...values }) })
}
