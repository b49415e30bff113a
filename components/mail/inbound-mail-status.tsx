import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { InboundStatus as Status } from '#domains/mail/rules-inbound'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Shows whether calendar replies and bounces reach the site, and when the mail provider last posted each kind. */
export function InboundMailStatus({ status, zone }: { status: Status; zone: string }): ReactNode {
  const { on, emailAt, reportAt, refused } = status
  if (!on)
    return (
      <p className="max-w-[40rem]">
        {tRich(
          'Not yet, so invitations tell guests to cancel on the site. To get calendar replies and bounces, set MAIL_INBOUND_SECRET and follow <link>the steps in Help</link>.',
          { link: <TextLink href={paths.help('mail-providers', 'replies-and-bounces')} /> },
        )}
      </p>
    )
  const times = [
    [t('Last email'), emailAt],
    [t('Last delivery report'), reportAt],
    [t('Last unreadable request'), refused?.at],
  ] as const
  return (
    <div className="grid max-w-[40rem] gap-4">
      {refused?.latest ? (
        <Notice tone="warning" title={t('We couldn’t use what your mail provider last sent')}>
          <p>{refused.advice}</p>
        </Notice>
      ) : null}
      <p>
        {emailAt
          ? t('Emails have come in, so invitations tell guests that a “No” in their calendar cancels their RSVP.')
          : t(
              'No email has come in yet, so invitations tell guests to cancel on the site. To try it, write to the email address we send from.',
            )}
      </p>
      {times.map(([label, at]) =>
        at ? (
          <p key={label}>
            <span className="block text-fine text-muted">{label}</span>
            <Timestamp at={at} zone={zone} />
          </p>
        ) : null,
      )}
    </div>
  )
}
