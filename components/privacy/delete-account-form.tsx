'use client'

import type { ReactNode } from 'react'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import { ForgetBrowserForm } from '#components/ui/forget-browser-form.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

/** Asks the member to type their email address, and whether to delete their topics and notes too. */
export function DeleteAccountForm({ action }: { action: FormAction }): ReactNode {
  const { failure, submit, field, typed } = useForm(action, { scope: 'forget' })
  return (
    <ForgetBrowserForm action={submit} className="grid gap-5">
      <FormErrors failure={failure} scope="forget" />
      <Checkbox
        key={`words-${typed.words}`}
        scope="forget"
        name="words"
        label={t('Delete the text of my topics and notes, too')}
        hint={t(
          'They leave boards and meeting notes, even published ones. Anonymous topics stay, since removing them would show whose they were. So do imported texts, lines that an editor put in other words, and reports under the code of conduct.',
        )}
        defaultChecked={typed.words === 'on'}
      />
      <TextInput
        key={`email-${typed.email}`}
        {...field('email')}
        type="email"
        label={t('Type your email address to confirm')}
        autoComplete="off"
        required
      />
      <div>
        <SubmitButton variant="danger">{t('Delete my account')}</SubmitButton>
      </div>
    </ForgetBrowserForm>
  )
}
