import type { ReactNode } from 'react'
import type { WayToRsvpPage } from '#domains/events/meeting-links/api'
import { t } from '#lib/translation/t'
import { EmailMyLinkButton } from './email-my-link-button.tsx'

type Props = { slug: string; way: WayToRsvpPage; isOutsider?: boolean }

/** Leads to “Join online instead” on a guest's RSVP page, which says what the press gives up. */
export function WayToJoinOnline({ slug, way, isOutsider = false }: Props): ReactNode {
  if ('rsvpPath' in way)
    return (
      <p>
        {t('Can’t be in the room?')}{' '}
        <a href={`${way.rsvpPath}#online`} className="text-link">
          {t('Join online instead')}
        </a>
      </p>
    )

  return (
    <div id="online" className="grid scroll-mt-96 gap-2">
      <p>{t('Can’t be in the room? You can join online instead, from your RSVP page.')}</p>
      <EmailMyLinkButton slug={slug} email={way.email} isOutsider={isOutsider} variant="secondary" />
    </div>
  )
}
