import type { ReactNode } from 'react'
import { Timestamp } from '#components/organize/timestamp.tsx'
import { UserText } from '#components/ui/user-text.tsx'
import type { OfferMessage } from '#domains/people/offers/view'
import { t } from '#lib/translation/t'

type Props = { messages: readonly OfferMessage[]; zone: string; children?: (message: OfferMessage) => ReactNode }

/** Emails or notes about an offer. `children` renders extra content for each, such as a button. */
export function OfferMessages({ messages, zone, children }: Props): ReactNode {
  if (messages.length === 0) return null
  return (
    <ol className="mb-8 grid gap-6">
      {messages.map((message) => (
        <li key={message.id} className="grid gap-2 border-line border-b pb-6">
          <p className="fact text-muted">
            <bdi>{message.by ?? t('A deleted account')}</bdi>, <Timestamp at={message.at} zone={zone} />
          </p>
          <UserText text={message.text} />
          {children?.(message)}
        </li>
      ))}
    </ol>
  )
}
