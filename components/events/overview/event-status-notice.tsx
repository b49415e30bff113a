import type { ReactNode } from 'react'
import { RestoreEventForm } from '#components/events/edit/restore-form.tsx'
import { hasExpectedGuests } from '#components/events/guests/guest-counts.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { Confirmation } from '#domains/events/changes/view'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export function lacksJoinLink(event: Pick<ManagedEvent, 'mode' | 'joinUrl'>, past: boolean): boolean {
  return event.mode !== 'in-person' && !event.joinUrl && !past
}

/** Warns before publishing, since a past date is often a mistyped year. */
export function pastDraftText(): string {
  return t('Its date has passed. Once it’s published, it shows as a past event.')
}

type EventStatusNoticeProps = {
  event: ManagedEvent
  past: boolean
  actions: { publish: FormAction; restore: FormAction }
  /** What restoring the event would do; null if it cannot be restored. */
  restoring: Confirmation | null
}

export function EventStatusNotice({ event, past, actions: acts, restoring }: EventStatusNoticeProps): ReactNode {
  const fields = { id: event.id }
  const linkless = lacksJoinLink(event, past)
  if (event.skippedFrom && event.seriesId)
    return (
      <Notice tone="info" title={t('This date is skipped. Only organizers see it.')}>
        <div className="grid justify-items-start gap-3">
          <p>{t('Restore it on the page of its series. It comes back as it was.')}</p>
          <ButtonLink href={paths.organizeSeries(event.seriesId)} variant="secondary">
            {t('Open the series')}
          </ButtonLink>
        </div>
      </Notice>
    )
  if (event.status === 'draft')
    return (
      <>
        {linkless ? <MissingJoinLinkNotice event={event} /> : null}
        <SingleButtonForm
          action={acts.publish}
          fields={fields}
          className={cx('next-step-panel', past && 'bg-now-soft')}
        >
          <p className="heading text-lead leading-tight">{draftTitleOf(event, past)}</p>
          <SubmitButton>{linkless ? t('Publish without a link') : t('Publish')}</SubmitButton>
          <p className="next-step-notes">
            {past ? pastDraftText() : t('Once it’s published, it shows on the site and people can RSVP.')}
          </p>
        </SingleButtonForm>
      </>
    )
  if (event.status === 'published' && linkless) return <MissingJoinLinkNotice event={event} />
  if (event.status !== 'cancelled') return null
  return (
    <Notice tone="warning" title={t('This event is canceled.')}>
      {event.cancelReason ? (
        <p dir="auto" className="whitespace-pre-line wrap-anywhere">
          {event.cancelReason}
        </p>
      ) : null}
      {restoring ? <RestoreEventForm action={acts.restore} eventId={event.id} confirmation={restoring} /> : null}
    </Notice>
  )
}

/** Only “It didn’t happen” leaves a past draft with guests. */
function draftTitleOf({ parties }: ManagedEvent, past: boolean): string {
  return past && hasExpectedGuests(parties)
    ? t('This event didn’t happen. Only organizers see it.')
    : t('This is a draft. Only organizers see it.')
}

function MissingJoinLinkNotice({ event }: { event: ManagedEvent }): ReactNode {
  return (
    <Notice tone="warning" title={t('There’s no link to join yet.')}>
      <div className="grid justify-items-start gap-3">
        <p>{t('Guests get a personal link. It only works once you add the meeting’s own link.')}</p>
        <ButtonLink href={paths.organizeEdit(event.id)} variant="secondary">
          {t('Add the link')}
        </ButtonLink>
      </div>
    </Notice>
  )
}
