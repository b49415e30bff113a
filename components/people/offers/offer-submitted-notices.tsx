import type { ReactNode } from 'react'
import { CheckYourEmailNotice } from '#components/people/check-your-email-notice.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { OfferKind } from '#domains/people/offers/view-forms'
import type { SentForm } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { kind: OfferKind; side: string | undefined; mailbox: string | null; sentTo: SentForm | null }

/** Asks a visitor to confirm their offer by email. The text must not reveal whether the address is known. */
export function ConfirmOfferByEmailNotice({ kind, side, mailbox, sentTo }: Props): ReactNode {
  return (
    <CheckYourEmailNotice mailbox={mailbox} sentTo={sentTo} again={paths.getInvolvedAs(kind, { side })}>
      {t('Open the link we sent you and confirm. The organizers see your offer once you do.')}
    </CheckYourEmailNotice>
  )
}

/** Thanks a member for their offer. It needs no confirmation, so organizers already see it. */
export function OfferReceivedNotice(): ReactNode {
  return (
    <Notice tone="success" title={t('Thank you. The organizers have it.')}>
      {t('They’ll email you an answer.')}
    </Notice>
  )
}
