import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { UserText } from '#components/ui/user-text.tsx'
import { joinBarrierMessages } from '#domains/events/meeting-links/api'
import type { JoinView } from '#domains/events/meeting-links/meeting-links'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { t } from '#lib/translation/t'
import { AutoRefresh, CheckAgainLink } from './auto-refresh.tsx'
import { StartsIn } from './countdown.tsx'
import { EventDateTime } from './event-date-time.tsx'
import { JoinCallForm } from './join-call.tsx'

type Props = {
  token: string
  link: JoinView
  joinLabel: string
  now: Date
  failure: Failure | undefined
  isOutsider: boolean
  children: ReactNode
}

/** Shows `children` and the button to join the call, or why the guest can't join now. Works without JavaScript. */
export function JoinOnlineMeetingCard({
  token,
  link,
  joinLabel,
  now,
  failure,
  isOutsider,
  children,
}: Props): ReactNode {
  const { barrier, details, overAt } = link
  // The event has no call link. Show its details, such as a dial-in number, and keep checking in case a link is added.
  if (barrier === 'no-address' && details)
    return (
      <Card as="section" className="grid gap-5">
        <Notice title={t('This event has no link to join.')}>
          <UserText text={details} />
        </Notice>
        <AutoRefresh href={paths.join(token)} isOutsider={isOutsider} />
      </Card>
    )
  if (barrier)
    return (
      <Card as="section" className="grid gap-5">
        <Notice tone={barrier === 'event-canceled' ? 'warning' : 'info'} title={joinBarrierMessages()[barrier]} />
        <LinksWhenUnableToJoin token={token} link={link} isOutsider={isOutsider} />
      </Card>
    )

  const isOver = new Date(overAt) <= now
  return (
    <Card as="section" className="grid gap-5">
      <FormErrors failure={failure} />
      {isOver ? (
        <p>{t('This event is over. If people are still talking, you can join.')}</p>
      ) : (
        <p className="heading text-lead">
          <StartsIn ms={Math.max(0, Date.parse(link.startsAt) - +now)} />
        </p>
      )}
      <JoinCallForm
        token={token}
        event={{ id: link.eventId, slug: link.slug }}
        joiner={link}
        label={joinLabel}
        isOutsider={isOutsider}
      />
      {details ? <UserText text={details} /> : null}
      {isOver ? null : (
        <p className="text-fine text-muted">
          {t(
            'The call opens in a new tab, and the board in this one. The organizers, and people on the board, see that you’re here.',
          )}
        </p>
      )}
      {/* These appear once scripts have loaded, and must not move Join away from the pointer. */}
      {children}
    </Card>
  )
}

function LinksWhenUnableToJoin({ token, link, isOutsider }: Pick<Props, 'token' | 'link' | 'isOutsider'>): ReactNode {
  const { barrier, slug, opensAt, timeZone, readerZone, hasAddress, hasNotes, notesAreComing } = link
  if (barrier === 'early')
    return (
      <>
        <p>
          {t('It opens 15 minutes before the start:')}
          <br />
          <EventDateTime
            event={{ startsAt: opensAt, endsAt: opensAt, timeZone, hasTime: true }}
            readerZone={readerZone}
          />
        </p>
        {hasAddress ? null : <p>{t('An organizer still has to add the meeting. This page will lead to it.')}</p>}
        {/* `RefreshAtStartAndEnd` refreshes the page when the meeting opens. */}
        <CheckAgainLink href={paths.join(token)} />
      </>
    )
  if (barrier === 'no-address') return <AutoRefresh href={paths.join(token)} isOutsider={isOutsider} />
  if (barrier === 'event-canceled') return <ButtonLink href={paths.events()}>{t('See upcoming events')}</ButtonLink>
  if (barrier === 'over' && hasNotes) return <ButtonLink href={paths.notes(slug)}>{t('Read the notes')}</ButtonLink>
  return (
    <>
      {notesAreComing ? <p>{t('Notes aren’t up yet. You’ll find them on the event’s page.')}</p> : null}
      <ButtonLink href={paths.event(slug)}>{t('Event details')}</ButtonLink>
    </>
  )
}
