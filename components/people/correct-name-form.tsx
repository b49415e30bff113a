'use client'

import type { ReactNode } from 'react'
import { TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

export function CorrectNameForm({ id, name, action }: { id: string; name: string; action: FormAction }): ReactNode {
  const { failure, submit, field, typed } = useForm(action, { scope: 'person' })
  return (
    <form action={submit} className="grid max-w-[34rem] gap-4">
      <ErrorSummary failure={failure} scope="person" />
      <input type="hidden" name="id" value={id} />
      <TextInput
        {...field('name')}
        label={t('Name')}
        hint={t('You can correct it, since they haven’t used Sign in. Confirming an RSVP doesn’t count.')}
        autoComplete="off"
        required
        defaultValue={failure ? typed.name : name}
      />
      <div>
        <SubmitButton variant="secondary">{t('Save name')}</SubmitButton>
      </div>
    </form>
  )
}
