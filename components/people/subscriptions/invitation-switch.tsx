import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { OnOffForm } from '#components/organize/on-off-form.tsx'
import { t } from '#lib/translation/t'

export function InvitationEmailsSwitch({ subscribed, action }: { subscribed: boolean; action: FormAction }): ReactNode {
  return (
    <OnOffForm isOn={subscribed} action={action} button={subscribed ? t('Turn off') : t('Invite me to future events')}>
      {subscribed
        ? t('On. We email you invitations, and sometimes news.')
        : t('Off. Want invitations by email, and sometimes news?')}
    </OnOffForm>
  )
}
