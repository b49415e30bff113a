import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { EventRole } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import type { GuestState } from '#domains/events/rules-guest-state'
import { othersWaitForMySeat } from '#domains/events/seats-and-waitlist/view'
import type { EventPageView } from '#domains/events/view'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const seatDialog = (othersWait: boolean) => ({
  question: t('Give up your seat?'),
  text: othersWait
    ? t('It can go to the next person on the waitlist right away, so you may not get it back.')
    : t('This cancels your RSVP.'),
  yes: t('Give up my seat'),
  no: t('Keep my seat'),
})
const waitlistDialog = perLanguage(() => ({
  question: t('Leave the waitlist?'),
  text: t('You’ll lose your place in line.'),
  yes: t('Leave the waitlist'),
  no: t('Stay on it'),
}))
const requestDialog = perLanguage(() => ({
  question: t('Withdraw your RSVP?'),
  text: t('You can ask again later.'),
  yes: t('Withdraw my RSVP'),
  no: t('Keep my RSVP'),
}))

function dialogOf(event: EventPageView, state: GuestState) {
  if (state === 'going') return seatDialog(othersWaitForMySeat(event))

  return state === 'to-approve' ? requestDialog() : waitlistDialog()
}

type Props = { event: EventPageView; state: GuestState; roles: readonly EventRole[] }

/**
 * The button that cancels an RSVP. It asks for confirmation, because the seat may go to the next person at once. `roles`
 * are the event roles that the guest also gives up.
 */
export function CancelRsvpButton({ event, state, roles }: Props): ReactNode {
  const { question, text, yes, no } = dialogOf(event, state)
  const rolesWarning =
    roles.length > 0
      ? ` ${t('You also give up {roles}, so we can ask someone else.', { roles: rolesPhrase(roles) })}`
      : ''
  return (
    <ConfirmButton variant="quiet" wide question={question} text={text + rolesWarning} yes={yes} no={no}>
      {t('I can’t make it')}
    </ConfirmButton>
  )
}
