import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { EventRole } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import type { GuestState } from '#domains/events/rules-guest-state'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const seatDialog = perLanguage(() => ({
  question: t('Give up your seat?'),
  text: t('It can go to the next person on the waitlist right away, so you may not get it back.'),
  yes: t('Give up my seat'),
  no: t('Keep my seat'),
}))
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

/**
 * The button that cancels an RSVP. It asks for confirmation, because the seat goes to the next person at once. `roles`
 * are the event roles that the guest also gives up.
 */
export function CancelRsvpButton({ state, roles }: { state: GuestState; roles: readonly EventRole[] }): ReactNode {
  const { question, text, yes, no } =
    state === 'going' ? seatDialog() : state === 'to-approve' ? requestDialog() : waitlistDialog()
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
