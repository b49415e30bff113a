'use client'

import type { ReactNode } from 'react'
import { SettingsFold } from '#components/people/settings-fold.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

type Props = { email: string; isOrganizer: boolean; action: FormAction }

/** The form in its fold, which opens to show an error. `email` is the current address. */
export function EmailChangeForm({ email, isOrganizer, action }: Props): ReactNode {
  const { failure, submit, field, typed } = useForm(action, { scope: 'address' })
  return (
    <SettingsFold id="address" title={t('Email address')} summary={email} open={failure !== null}>
      <form action={submit} data-sends-email className="grid max-w-[28rem] gap-5">
        <EmailOutageNotice />
        <FormErrors failure={failure} scope="address" />
        <TextInput
          key={typed.email}
          {...field('email')}
          type="email"
          label={t('New email address')}
          hint={t('We’ll email both addresses. The change takes effect once you’ve confirmed from both.')}
          autoComplete="off"
          required
        />
        {isOrganizer ? (
          <p className="text-fine text-muted">
            {t('Lost your old mailbox? Add your new address as an organizer, then step down and hand over to it.')}
          </p>
        ) : (
          <Checkbox
            key={`gone-${typed.oldIsGone}`}
            scope="address"
            name="oldIsGone"
            label={t('I can’t open my old mailbox')}
            hint={t('Then confirm only from the new one. The change takes three days.')}
            defaultChecked={typed.oldIsGone === 'on'}
          />
        )}
        <div>
          <SubmitButton variant="secondary">{t('Change email address')}</SubmitButton>
        </div>
      </form>
    </SettingsFold>
  )
}
