import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import type { SentForm } from '#lib/http/form-drafts'
import { t } from '#lib/translation/t'
import { HelpFindingEmail } from './help-finding-email.tsx'

type Props = {
  /** The URL of the local mailbox; null in production. */
  mailbox: string | null
  /** The URL of the form, to try again. */
  again: string
  /** Where the email went. Null if the browser blocks cookies, or the form was sent long ago. */
  sentTo: SentForm | null
  children: ReactNode
}

/**
 * Tells the user that we emailed a link. `children` says what the link does, and must not reveal whether the email
 * address is known.
 */
export function CheckYourEmailNotice({ mailbox, again, sentTo, children }: Props): ReactNode {
  return (
    <div className="grid gap-4">
      <Notice tone="success" title={t('Check your email.')}>
        {children}
      </Notice>
      <HelpFindingEmail
        mailbox={mailbox}
        email={sentTo?.email}
        again={sentTo ? withDraft(again, sentTo.draftId) : again}
      />
    </div>
  )
}

function withDraft(path: string, draftId: string): string {
  const url = new URL(path, 'http://here')
  url.searchParams.set('draft', draftId)
  return url.pathname + url.search + url.hash
}
