import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { MailDelivery } from '#lib/mail/queries'

const statusNotices = {
  waiting: { tone: 'info', title: 'Your email is on its way.' },
  retrying: { tone: 'warning', title: 'The mail server didn’t take it yet. We’ll keep trying.' },
  sent: { tone: 'success', title: 'The mail server accepted it.' },
  local: { tone: 'info', title: 'It went to the local mailbox, so no one got it.' },
  failed: { tone: 'error', title: 'We couldn’t deliver it.' },
  dropped: { tone: 'warning', title: 'We didn’t send it, because it was out of date.' },
} as const

export function DeliveryStatusNotice({ mail, mailbox }: { mail: MailDelivery; mailbox: string | null }): ReactNode {
  const { tone, title } = statusNotices[mail.status === 'sent' && mailbox ? 'local' : mail.status]
  return (
    <Notice tone={tone} title={title}>
      {mail.status === 'waiting' ? <p>This takes a few seconds.</p> : null}
      {mail.status === 'sent' && mail.response ? (
        <p>
          The mail server said: <span className="fact wrap-anywhere">{mail.response}</span>
        </p>
      ) : null}
      {mail.status === 'sent' && mailbox ? (
        <p>
          This site runs in local mode: <TextLink href={mailbox}>the email is here</TextLink>.
        </p>
      ) : null}
      {mail.status === 'sent' && !mailbox ? <p>Nothing after 5 minutes? Check your spam folder.</p> : null}
      {mail.lastError ? <p className="wrap-anywhere">{mail.lastError}</p> : null}
    </Notice>
  )
}
