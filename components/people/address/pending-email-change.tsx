import type { ReactNode } from 'react'
import { EmailLimitNote } from '#components/people/email-limit-note.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import type { PendingAddressChange as Waiting } from '#domains/people/account/view'
import { t } from '#lib/translation/t'
import { type ResendAction, ResendEmailChangeForm } from './resend-email-change-form.tsx'

type Props = { change: Waiting; ask: ResendAction; cancel: () => Promise<void> }

/** A pending change of email address, with buttons to send its emails again or cancel it. */
export function PendingEmailChange({ change, ask, cancel: callOff }: Props): ReactNode {
  return (
    <div className="grid max-w-[36rem] gap-5">
      <EmailOutageNotice />
      <Notice title={nextStepText(change)}>
        <p>
          {change.oldIsGone
            ? t(
                'It takes three days from your confirmation, and we’ll email you. Until then, stay signed in, and don’t use the new address here.',
              )
            : t('The links we emailed you work for 24 hours. Nothing changes until then.')}
        </p>
      </Notice>
      {change.oldIsGone && change.newAgreed ? null : (
        <>
          <EmailLimitNote />
          <ResendEmailChangeForm change={change} action={ask} />
        </>
      )}
      <form action={callOff}>
        <SubmitButton variant="secondary">{t('Cancel the change')}</SubmitButton>
      </form>
    </div>
  )
}

function nextStepText({ newEmail, oldAgreed, newAgreed, oldIsGone }: Waiting): ReactNode {
  const email = <span className="wrap-anywhere">{newEmail}</span>
  if (!oldAgreed && !oldIsGone)
    return newAgreed
      ? tRich('Confirm from your old address to switch to {email}.', { email })
      : tRich('Confirm from your old address and the new one to switch to {email}.', { email })
  if (newAgreed) return tRich('We’ll switch to {email}.', { email })
  return oldIsGone
    ? tRich('Confirm from your new address to switch to {email}.', { email })
    : tRich('Confirm from the new one to switch to {email}.', { email })
}
