import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { GuestState } from '#lib/events/guests/rules'
import type { EventRole } from '#lib/events/roles/rules'
import { rolesPhrase } from '#lib/events/roles/view'

const seatDialog = {
  question: 'Give up your seat?',
  text: 'It can go to the next person on the waitlist right away, so you may not get it back.',
  yes: 'Give up my seat',
  no: 'Keep my seat',
}
const waitlistDialog = {
  question: 'Leave the waitlist?',
  text: 'You’ll lose your place in line.',
  yes: 'Leave the waitlist',
  no: 'Stay on it',
}
const requestDialog = {
  question: 'Withdraw your RSVP?',
  text: 'You can ask again later.',
  yes: 'Withdraw my RSVP',
  no: 'Keep my RSVP',
}

/**
 * The button that cancels an RSVP. It asks for confirmation, because the seat goes to the next person at once. `roles`
 * are the event roles that the guest also gives up.
 */
export function CancelRsvpButton({ state, roles }: { state: GuestState; roles: readonly EventRole[] }): ReactNode {
  const { question, text, yes, no } =
    state === 'going' ? seatDialog : state === 'to-approve' ? requestDialog : waitlistDialog
  const rolesWarning = roles.length > 0 ? ` You also give up ${rolesPhrase(roles)}, so we can ask someone else.` : ''
  return (
    <ConfirmButton variant="quiet" wide question={question} text={text + rolesWarning} yes={yes} no={no}>
      I can’t make it
    </ConfirmButton>
  )
}
