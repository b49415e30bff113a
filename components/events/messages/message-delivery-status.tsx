import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Pager } from '#components/ui/form/pager.tsx'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { MessageView } from '#domains/events/messages/queries'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'

const deliveryStatusLabels = perLanguage(
  () =>
    ({
      sent: t('Sent'),
      waiting: t('Waiting'),
      retrying: t('Trying again'),
      failed: t('Failed'),
      dropped: t('Not needed anymore'),
    }) as const,
)

type Props = { eventId: string | null; id: string; outcome: NonNullable<MessageView['outcome']> }

export function MessageDeliveryStatus({ eventId, id, outcome }: Props): ReactNode {
  const { counts, rows, page, pages } = outcome
  const { sent, waiting, failed, dropped } = counts
  const numbers = [
    t('{count, plural, one {# sent} other {# sent}}', { count: sent }),
    t('{count, plural, one {# waiting} other {# waiting}}', { count: waiting }),
    t('{count, plural, one {# failed} other {# failed}}', { count: failed }),
    ...(dropped > 0 ? [t('{count, plural, one {# not needed} other {# not needed}} anymore', { count: dropped })] : []),
  ]
  return (
    <>
      <p className="mb-6">
        {numbers.join(', ')}.{' '}
        {failed > 0 ? (
          <ButtonLink href={paths.organizeMail()} variant="secondary" size="small">
            {t('Resend failed emails')}
          </ButtonLink>
        ) : null}
      </p>
      <Table
        caption={t('Recipients, failed ones first')}
        empty={<p className="text-muted">{t('We keep delivery records for 30 days.')}</p>}
        columns={[{ label: tIn('recipient', 'To') }, { label: t('Status') }, { label: t('Reason') }]}
        rows={rows.map((row) => ({
          key: row.id,
          cells: [
            <TextLink key="to" href={paths.organizeMailStatus(row.id)}>
              <span className="wrap-anywhere">{row.recipient}</span>
            </TextLink>,
            deliveryStatusLabels()[row.status],
            row.reason ? (
              <span key="reason" className="wrap-anywhere">
                {row.reason}
              </span>
            ) : null,
          ],
        }))}
      />
      <Pager page={page} pages={pages} href={(wanted) => paths.organizeMessage(eventId, id, wanted)} />
    </>
  )
}
