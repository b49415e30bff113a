import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { PendingAddressChange as Waiting } from '#lib/people/view'
import { t } from '#lib/translation/t'

type Props = { change: Waiting; cancel: () => Promise<void> }

/** A pending change of email address, with a button to cancel it. */
export function PendingEmailChange({ change, cancel: callOff }: Props): ReactNode {
  const { newEmail, oldAgreed, newAgreed, oldIsGone } = change
  const missing = [
    oldAgreed || oldIsGone ? null : 'your old address',
    newAgreed ? null : oldIsGone ? 'your new address' : 'the new one',
  ].filter(Boolean)
  return (
    <div className="grid max-w-[36rem] gap-5">
      <Notice
        title={
          <>
            {missing.length > 0 ? `Confirm from ${missing.join(' and ')} to` : t('We’ll')} switch to{' '}
            <span className="wrap-anywhere">{newEmail}</span>.
          </>
        }
      >
        <p>
          {oldIsGone
            ? t(
                'It takes three days from your confirmation, and we’ll email you. Until then, stay signed in, and don’t use the new address here.',
              )
            : t('The links we emailed you work for 24 hours. Nothing changes until then.')}
        </p>
      </Notice>
      <form action={callOff}>
        <SubmitButton variant="secondary">{t('Cancel the change')}</SubmitButton>
      </form>
    </div>
  )
}
