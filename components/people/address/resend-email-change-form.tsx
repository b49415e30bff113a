'use client'

import type { ReactNode } from 'react'
import { FlashMessage } from '#components/ui/flash-message.tsx'
import type { FormState } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { PendingAddressChange } from '#domains/people/account/view'
import { t } from '#lib/translation/t'

export type ResendState = FormState & { sentAt?: number }
export type ResendAction = (before: ResendState, form: FormData) => Promise<ResendState>

type Props = { change: PendingAddressChange; action: ResendAction }

/** Asks for the same change again. Canceling and starting over would end the links that are on their way. */
export function ResendEmailChangeForm({ change, action }: Props): ReactNode {
  const { state, failure, submit } = useForm(action, { scope: 'address' })
  return (
    <form action={submit} data-sends-email className="grid justify-items-start gap-5">
      <FormErrors failure={failure} scope="address" />
      {state.sentAt ? (
        <FlashMessage key={state.sentAt} title={t('Sent again, unless you’ve reached the hourly limit.')} />
      ) : null}
      <input type="hidden" name="email" value={change.newEmail} />
      {change.oldIsGone ? <input type="hidden" name="oldIsGone" value="on" /> : null}
      <SubmitButton variant="secondary">{t('Send again')}</SubmitButton>
    </form>
  )
}
