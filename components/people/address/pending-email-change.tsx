import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { PendingAddressChange as Waiting } from '#lib/people/view'

type Props = { change: Waiting; cancel: () => Promise<void> }

/** A change of email address that both addresses must confirm, with a button to cancel it. */
export function PendingEmailChange({ change, cancel: callOff }: Props): ReactNode {
  const { newEmail, oldAgreed, newAgreed } = change
  const missing = [oldAgreed ? null : 'your old address', newAgreed ? null : 'the new one'].filter(Boolean)
  return (
    <div className="grid max-w-[36rem] gap-5">
      <Notice
        title={
          <>
            Confirm from {missing.join(' and ')} to switch to <span className="wrap-anywhere">{newEmail}</span>.
          </>
        }
      >
        <p>The links we emailed you work for 24 hours. Nothing changes until then.</p>
      </Notice>
      <form action={callOff}>
        <SubmitButton variant="secondary">Cancel the change</SubmitButton>
      </form>
    </div>
  )
}
