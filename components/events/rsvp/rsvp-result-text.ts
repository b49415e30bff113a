import type { GuestState } from '#domains/events/rules-guest-state'
import { t } from '#lib/translation/t'

/** Where a guest stands, for the title of the page after their press. Null if they have no RSVP yet. */
export function rsvpResultText(state: GuestState | 'ended' | null | undefined): string | null {
  if (!state || state === 'unconfirmed') return null
  if (state === 'going') return t('Your seat is saved.')
  if (state === 'waitlisted' || state === 'offered') return t('You’re on the waitlist.')

  return state === 'to-approve' ? t('Waiting for approval') : t('This RSVP is canceled.')
}
