import type { ReactNode } from 'react'
import { announcementStatusText } from '#components/events/messages/announcement-texts.ts'
import type { AnnouncementState } from '#domains/events/invitations/queries'
import { env } from '#lib/env'
import { t } from '#lib/translation/t'

type Props = { announcement: AnnouncementState; timeZone: string }

/** Says whether subscribers were invited, and in local mode that they get nothing. */
export function AnnouncementStatus({ announcement, timeZone }: Props): ReactNode {
  const status = announcementStatusText(announcement, timeZone)
  if (env().mailUrl || announcement.state === 'closed') return status
  return (
    <>
      {status} <strong>{t('Until this site is online, invitations reach only the local mailbox.')}</strong>
    </>
  )
}
