import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

export function InvitationEmailsSwitch({ subscribed, action }: { subscribed: boolean; action: FormAction }): ReactNode {
  return (
    <SingleButtonForm
      key={String(subscribed)}
      action={action}
      fields={{ to: subscribed ? 'off' : 'on' }}
      className="grid justify-items-start gap-4"
    >
      <p>
        {subscribed
          ? t('On. We email you invitations, and sometimes news.')
          : t('Off. Want invitations by email, and sometimes news?')}
      </p>
      <SubmitButton variant="secondary">{subscribed ? t('Turn off') : t('Invite me to future events')}</SubmitButton>
    </SingleButtonForm>
  )
}
