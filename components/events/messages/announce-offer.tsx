import type { ReactNode } from 'react'
import { ActionForm } from '#components/desk/action-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { formatShortDay } from '#lib/date-format'
import type { AnnouncementState } from '#lib/events/announcements/queries'
import { paths } from '#lib/paths'
import type { FormAction } from '../../desk/form-state.ts'
import { subscribersWords } from './announce-words.ts'

/** Offers to invite subscribers to a published event. After that, shows the next step and how many were emailed. */
export function AnnounceOffer({
  eventId,
  timeZone,
  standing,
  invite,
  children,
}: {
  eventId: string
  timeZone: string
  /** Null for people who cannot edit events. */
  standing: AnnouncementState | null
  invite: FormAction
  children: ReactNode
}): ReactNode {
  if (standing?.state === 'open' && standing.recipients > 0)
    return (
      <ActionForm action={invite} fields={{ id: eventId }} className="grid justify-items-start gap-3">
        <p>
          {standing.sendsAt
            ? `We’ll invite subscribers on ${formatShortDay(standing.sendsAt, timeZone)}. You can also do it now.`
            : 'Your subscribers haven’t heard of this event yet.'}
        </p>
        <SubmitButton>Invite {subscribersWords(standing.recipients)}</SubmitButton>
        <TextLink href={paths.organizeAnnounce(eventId)}>Review the email</TextLink>
      </ActionForm>
    )
  const said =
    standing?.state !== 'sent'
      ? 'There are no subscribers to invite.'
      : standing.finished
        ? `Emailed to ${subscribersWords(standing.mailed)}.`
        : 'We’re emailing subscribers now.'
  return (
    <>
      {children}
      {standing?.state === 'sent' && standing.late > 0 ? (
        <TextLink href={paths.organizeAnnounce(eventId)}>Invite {subscribersWords(standing.late, 'new')}</TextLink>
      ) : null}
      {standing ? (
        <p className="text-fine text-muted">
          {said} <TextLink href={paths.organizePost(eventId)}>Post it on LinkedIn</TextLink>
        </p>
      ) : null}
    </>
  )
}
