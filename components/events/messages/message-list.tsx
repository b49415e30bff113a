import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { Badge } from '#components/ui/badge.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { OnPhone, Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { ListedMessage } from '#domains/events/messages/queries'
import { paths } from '#lib/paths'
import { formatNumber } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { messageStateLabels } from './message-labels.ts'

type Props = {
  timeZone: string
  messages: readonly ListedMessage[]
  /** The id that a new message will get. */
  nextId: string
}

/** Lists the messages to subscribers, with a link to write a new one. */
export function MessageList({ timeZone, messages, nextId }: Props): ReactNode {
  return (
    <div className="grid justify-items-start gap-6">
      <ButtonLink href={paths.organizeMessage(null, nextId)}>{t('Write a message')}</ButtonLink>
      <Table
        caption={t('Messages, latest first')}
        empty={null}
        columns={[
          { label: t('Subject') },
          { label: t('Status') },
          { label: t('When') },
          { label: t('Emails'), end: true },
        ]}
        rows={messages.map(({ id, subject, state, at, mailed }) => ({
          key: id,
          cells: [
            <TextLink key="subject" href={paths.organizeMessage(null, id)}>
              <bdi>{subject}</bdi>
            </TextLink>,
            <Badge key="state" tone={state === 'sent' ? 'yes' : 'quiet'}>
              {messageStateLabels()[state]}
            </Badge>,
            <Timestamp key="when" at={at} zone={timeZone} />,
            <OnPhone
              key="mailed"
              words={mailed > 0 ? t('{count, plural, one {# email} other {# emails}}', { count: mailed }) : null}
            >
              {mailed > 0 ? formatNumber(mailed) : '–'}
            </OnPhone>,
          ],
        }))}
      />
    </div>
  )
}
