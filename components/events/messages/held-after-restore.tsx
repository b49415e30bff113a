import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { NamedHeldItem } from '#domains/events/messages/hold-after-restore'
import { paths } from '#lib/paths'
import { withColon } from '#lib/text/wording'
import { t } from '#lib/translation/t'

/** The site can't know what went out after its backup. Without this, a held item looks like any that was never sent. */
export function HeldAfterRestoreNotice({ items }: { items: readonly NamedHeldItem[] }): ReactNode {
  if (items.length === 0) return null

  const hasInvitation = items.some(({ kind }) => kind === 'invitation')
  return (
    <Notice tone="warning" title={t('Held after a restore')} className="mb-6">
      <p>{t('These may have gone out after the backup. Send only those that didn’t.')}</p>
      <ul className="grid gap-1 wrap-anywhere">
        {items.map(({ kind, id, eventId, title }) => (
          <li key={id}>
            <TextLink href={kind === 'message' ? paths.organizeMessage(eventId, id) : paths.organizeAnnounce(id)}>
              {withColon(kind === 'message' ? t('Message') : t('Invitation'))} <bdi>{title}</bdi>
            </TextLink>
          </li>
        ))}
      </ul>
      {hasInvitation ? <p>{t('If an invitation did go out, tell subscribers of any change in a message.')}</p> : null}
    </Notice>
  )
}
