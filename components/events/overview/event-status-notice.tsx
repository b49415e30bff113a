import type { ReactNode } from 'react'
import { RestoreEventForm } from '#components/events/edit/restore-form.tsx'
import { countExpectedGuests, expectedGuestsText } from '#components/events/guests/guest-counts.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { RemovalPreview } from '#domains/events/changes/queries'
import type { Confirmation } from '#domains/events/changes/view'
import type { ManagedEvent } from '#domains/events/pages/queries'
import { paths } from '#lib/paths'
import type { Result } from '#lib/result'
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
      <Notice tone="info" title={t('This date is skipped. Only organizers see it.')} className="mb-5">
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
        <Notice tone={past ? 'warning' : 'info'} title={draftTitleOf(event, past)} className="mb-5">
          <SingleButtonForm action={acts.publish} fields={fields} className="grid justify-items-start gap-3">
            <p>{past ? pastDraftText() : t('Once it’s published, it shows on the site and people can RSVP.')}</p>
            <div className="flex flex-wrap gap-3">
              <SubmitButton>{linkless ? t('Publish without a link') : t('Publish')}</SubmitButton>
              <ButtonLink href={paths.event(event.slug)} variant="secondary">
                {t('Preview')}
              </ButtonLink>
            </div>
          </SingleButtonForm>
        </Notice>
      </>
    )
  if (event.status === 'published' && linkless) return <MissingJoinLinkNotice event={event} />
  if (event.status !== 'cancelled') return null
  return (
    <Notice tone="warning" title={t('This event is canceled.')} className="mb-5">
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
  const hadGuests = expectedGuestsText(countExpectedGuests(parties))

  return past && hadGuests
    ? t('This event didn’t happen. Only organizers see it.')
    : t('This is a draft. Only organizers see it.')
}

function MissingJoinLinkNotice({ event }: { event: ManagedEvent }): ReactNode {
  return (
    <Notice tone="warning" title={t('There’s no link to join yet.')} className="mb-5">
      <div className="grid justify-items-start gap-3">
        <p>{t('Guests get a personal link. It only works once you add the meeting’s own link.')}</p>
        <ButtonLink href={paths.organizeEdit(event.id)} variant="secondary">
          {t('Add the link')}
        </ButtonLink>
      </div>
    </Notice>
  )
}

type CancelOrDeleteEventProps = {
  event: ManagedEvent
  past: boolean
  /** The consequences of unpublishing or deleting the event, or the reason why that isn't allowed. */
  removing: Result<RemovalPreview>
  withdraw: FormAction
  remove: FormAction
}

/** Controls to cancel or unpublish a published event, or to delete a draft. */
export function CancelOrDeleteEvent({ event, past, removing, withdraw, remove }: CancelOrDeleteEventProps): ReactNode {
  if (event.status === 'draft')
    return removing.ok ? (
      <SingleButtonForm action={remove} fields={{ id: event.id }} className="mt-12 grid justify-items-start gap-3">
        <ConfirmButton
          variant="secondary"
          question={t('Delete this draft?')}
          text={[
            ...removing.value.effects,
            t('You can’t undo this.'),
            ...(removing.value.readers ? [t('People with a role get an email.')] : []),
          ].join(' ')}
          yes={t('Delete draft')}
        >
          {t('Delete draft')}
        </ConfirmButton>
      </SingleButtonForm>
    ) : (
      <p className="mt-12 max-w-[46rem] text-muted">{removing.failure.message}</p>
    )
  if (event.status === 'published' && removing.ok && removing.value.didNotHappen)
    return <DidNotHappenForm eventId={event.id} withdraw={withdraw} />

  const who = expectedGuestsText(countExpectedGuests(event.parties))
  if (event.status !== 'published' || (past && !removing.ok)) return null
  return (
    <details className="fold mt-6">
      <summary>{t('Call it off')}</summary>
      <div className="mt-3 flex flex-wrap items-start gap-x-10 gap-y-6">
        {past ? null : (
          <div className="grid max-w-[22rem] justify-items-start gap-3">
            <p className="text-muted">
              {who
                ? t('Next, you’ll give a reason. Then we’ll email the {guestCounts}.', { guestCounts: who })
                : t('It stays on the site, marked as canceled.')}
            </p>
            <ButtonLink href={paths.organizeCancel(event.id)} variant="secondary">
              {t('Cancel this event')}
            </ButtonLink>
          </div>
        )}
        {removing.ok ? (
          <SingleButtonForm
            action={withdraw}
            fields={{ id: event.id }}
            className="grid max-w-[22rem] justify-items-start gap-3"
          >
            <p className="text-muted">
              {[
                t('No one has RSVP’d, so you can unpublish it. It goes back to being a draft.'),
                ...removing.value.effects,
              ].join(' ')}
            </p>
            <SubmitButton variant="secondary">{t('Unpublish')}</SubmitButton>
          </SingleButtonForm>
        ) : who ? null : (
          <p className="max-w-[22rem] text-muted">
            {t('You can’t unpublish it.')} {removing.failure.message}
          </p>
        )}
      </div>
    </details>
  )
}

function DidNotHappenForm({ eventId, withdraw }: { eventId: string; withdraw: FormAction }): ReactNode {
  return (
    <SingleButtonForm
      action={withdraw}
      fields={{ id: eventId }}
      className="mt-8 grid max-w-[46rem] justify-items-start gap-3"
    >
      <p className="text-muted">
        {t(
          'Didn’t meet? Take this event off the site and out of all counts. No one gets an email, and Publish undoes it.',
        )}
      </p>
      <SubmitButton variant="secondary">{t('It didn’t happen')}</SubmitButton>
    </SingleButtonForm>
  )
}
