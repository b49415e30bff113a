import type { ReactNode } from 'react'
import { SeatAvailability } from '#components/events/seat-availability.tsx'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { TextInput } from '#components/ui/field.tsx'
import { StickyButtons } from '#components/ui/sticky-buttons.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { InvitationView } from '#domains/events/invitations/view'
import type { Draft } from '#lib/http/form-drafts'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { ExtraRsvpFields, rsvpButtonLabel } from './extra-rsvp-fields.tsx'
import { DeclinedNotice } from './invited-rsvp-status.tsx'
import { SeatFormId } from './seat-form-id.tsx'
import { ShowNameFields } from './show-name-fields.tsx'
import { TimeZoneField } from './time-zone-field.tsx'

const declineFormId = 'decline-invitation'

type Props = { token: string; invitation: InvitationView; draft: Draft | null }

/** What an invited person without an RSVP can answer. */
export function InvitationAnswerForms(props: Props): ReactNode {
  const { declined, forwarded } = props.invitation
  if (declined)
    return (
      <UndoDeclineForm token={props.token}>
        <DeclinedNotice {...declined} />
      </UndoDeclineForm>
    )

  return (
    <>
      <SaveSeatForm {...props} />
      {forwarded ? null : <DeclineForm {...props} />}
    </>
  )
}

function SaveSeatForm({ token, invitation, draft }: Props): ReactNode {
  const { event, name, named, forwarded } = invitation
  const field = draftFieldOf(draft, 'rsvp')

  return (
    <form method="post" action={paths.api.invitation(token)} data-keeps-all-input className="flex flex-col gap-4">
      <TimeZoneField />
      <SeatFormId eventId={event.id} id={newId()} />
      {name || forwarded ? null : <TextInput {...field('name')} label={t('Your name')} autoComplete="name" required />}
      <ExtraRsvpFields event={event} draft={draft} />
      <StickyButtons>
        <ShowNameFields choice={{ named, alwaysNamed: null }} draft={draft} />
        <SubmitButton wide>{rsvpButtonLabel(event)}</SubmitButton>
        {forwarded ? null : (
          <SubmitButton form={declineFormId} variant="quiet" wide>
            {t('Can’t make it')}
          </SubmitButton>
        )}
      </StickyButtons>
      <div className="flex flex-wrap justify-center gap-2 empty:hidden">
        <SeatAvailability event={event} />
      </div>
    </form>
  )
}

/** Its button is in the form for a seat, so that both answers stay in sight together. */
function DeclineForm({ token, invitation: { event } }: Props): ReactNode {
  return (
    <form id={declineFormId} method="post" action={paths.api.declineInvitation(token)} hidden>
      <input type="hidden" name="action" value="decline" />
      <input type="hidden" name="startsAt" value={event.startsAt} />
    </form>
  )
}

function UndoDeclineForm({ token, children }: { token: string; children: ReactNode }): ReactNode {
  return (
    <form method="post" action={paths.api.declineInvitation(token)} className="grid gap-4">
      <input type="hidden" name="action" value="undo" />
      {children}
      <SubmitButton variant="secondary" wide>
        {t('Change my answer')}
      </SubmitButton>
    </form>
  )
}
