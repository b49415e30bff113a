import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { Card } from '#components/ui/card.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { type CheckInGuest, checkInButtonLabel } from '#lib/events/check-in/view'
import type { RsvpState } from '#lib/events/guests/rules'
import { guestDisplayName } from '#lib/events/guests/view'
import { peopleCountText } from '#lib/events/seats/view'

const rsvpStateTexts: Record<RsvpState, string> = {
  going: 'Has a seat.',
  waitlisted: 'On the waitlist, without a seat.',
  offered: 'Was offered a seat, and hasn’t accepted it.',
  'to-approve': 'Not approved yet.',
  cancelled: 'Canceled their RSVP.',
  declined: 'An organizer declined their RSVP.',
  removed: 'An organizer removed them from this event.',
  blocked: 'An organizer blocked them.',
}

type Props = { action: FormAction; eventId: string; guest: CheckInGuest | null; isOrganizer: boolean }

/** The guest whose QR code was scanned, with a check-in button. `guest` is null if the code is for another event. */
export function ScannedGuest({ action, eventId, guest, isOrganizer }: Props): ReactNode {
  if (!guest)
    return (
      <Notice tone="warning" title="This code is not for this event." className="mb-8">
        Find the guest by name below.
      </Notice>
    )
  const { personId, state, plusOnes, came } = guest
  const label = checkInButtonLabel(guest, isOrganizer)
  return (
    <Card as="section" className="mb-8 grid gap-4" aria-label="Scanned guest">
      <h2 className="text-title wrap-anywhere">
        <bdi>{guestDisplayName(guest)}</bdi>
      </h2>
      <p>
        {rsvpStateTexts[state]}
        {plusOnes > 0 ? ` Brings ${peopleCountText(plusOnes)}.` : null}
      </p>
      {came ? <Notice tone="success" title="Checked in." /> : null}
      {label ? (
        <SingleButtonForm
          action={action}
          fields={{ id: eventId, personId, came: came ? 'false' : 'true' }}
          className="grid justify-items-start gap-3"
        >
          <SubmitButton variant={came ? 'secondary' : 'primary'}>{label}</SubmitButton>
        </SingleButtonForm>
      ) : (
        <Notice tone="warning" title={isOrganizer ? 'Unblock them first.' : 'Ask an organizer.'} />
      )}
    </Card>
  )
}
