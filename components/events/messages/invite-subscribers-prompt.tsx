import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { AnnouncementState } from '#domains/events/invitations/queries'
import { paths } from '#lib/paths'
import { formatMonthAndDay } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { inviteMoreLabel, sentStatusText } from './announcement-texts.ts'

type Props = {
  eventId: string
  timeZone: string
  /** The status of the invitation to subscribers. Null for people who cannot edit events. */
  announcement: AnnouncementState | null
  membersOnly: boolean
  children: ReactNode
}

/** Prompts the organizer to invite subscribers. Once that is done, shows `children` and how many were emailed. */
export function InviteSubscribersPrompt({ eventId, timeZone, announcement, membersOnly, children }: Props): ReactNode {
  if (announcement?.state === 'open' && announcement.recipients > 0)
    return (
      <div className="grid justify-items-start gap-3">
        <p>
          {announcement.sendsAt
            ? t('We’ll invite subscribers on {day}. You can also do it now.', {
                day: formatMonthAndDay(announcement.sendsAt, timeZone),
              })
            : announcement.held
              ? t('The invitation is on hold.')
              : t('Your subscribers haven’t heard of this event yet.')}
        </p>
        <ButtonLink href={paths.organizeAnnounce(eventId)} variant={announcement.sendsAt ? 'secondary' : 'primary'}>
          {t('Invite {count, plural, one {# subscriber} other {# subscribers}}', { count: announcement.recipients })}
        </ButtonLink>
        <p className="text-fine text-muted">{t('You’ll see the email first.')}</p>
      </div>
    )
  const statusText =
    announcement?.state === 'sent' ? sentStatusText(announcement) : t('There are no subscribers to invite.')
  return (
    <>
      {children}
      {announcement?.state === 'sent' && announcement.late > 0 ? (
        <ButtonLink href={paths.organizeAnnounce(eventId)} variant="secondary" size="small">
          {inviteMoreLabel(announcement.late)}
        </ButtonLink>
      ) : null}
      {announcement ? (
        <p className="text-fine text-muted">
          {statusText}{' '}
          {membersOnly ? null : (
            <TextLink href={paths.organizePost(eventId)} className="whitespace-nowrap">
              {t('Post it on LinkedIn')}
            </TextLink>
          )}
        </p>
      ) : null}
    </>
  )
}
