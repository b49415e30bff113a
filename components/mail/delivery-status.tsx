import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { MailDelivery } from '#domains/mail/queries'
import { waitingForLimitText } from '#domains/mail/rules-daily-limit'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const statusNotices = perLanguage(
  () =>
    ({
      waiting: { tone: 'info', title: t('Your email is on its way.') },
      retrying: { tone: 'warning', title: t('The mail server didn’t take it yet. We’ll keep trying.') },
      sent: { tone: 'success', title: t('The mail server accepted it.') },
      local: { tone: 'info', title: t('It went to the local mailbox, so no one got it.') },
      failed: { tone: 'error', title: t('We couldn’t deliver it.') },
      dropped: { tone: 'warning', title: t('We didn’t send it, because it was out of date.') },
    }) as const,
)

export function DeliveryStatusNotice({ mail, mailbox }: { mail: MailDelivery; mailbox: string | null }): ReactNode {
  if (mail.isHeld)
    return <Notice title={mail.status === 'dropped' ? t('It was stopped while it waited.') : waitingForLimitText(1)} />

  const { tone, title } = statusNotices()[mail.status === 'sent' && mailbox ? 'local' : mail.status]
  return (
    <Notice tone={tone} title={title}>
      {mail.status === 'waiting' ? <p>{t('This takes a few seconds.')}</p> : null}
      {mail.status === 'sent' && mail.response ? (
        <p>
          {tRich('The mail server said: {response}', {
            response: <span className="fact wrap-anywhere">{mail.response}</span>,
          })}
        </p>
      ) : null}
      {mail.status === 'sent' && mailbox ? (
        <p>
          {tRich('This site runs in local mode: <link>the email is here</link>.', {
            link: <TextLink href={mailbox} />,
          })}
        </p>
      ) : null}
      {mail.status === 'sent' && !mailbox ? <p>{t('Nothing after 5 minutes? Check your spam folder.')}</p> : null}
      {mail.lastError ? <p className="wrap-anywhere">{mail.lastError}</p> : null}
    </Notice>
  )
}
