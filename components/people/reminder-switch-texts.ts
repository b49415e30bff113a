import { t } from '#lib/translation/t'

/** The words of the switch for reminders and thank-yous, in Settings and behind the emailed link. */
export function reminderSwitchTexts(): { label: string; hint: string } {
  return {
    label: t('Send me reminders and thank-yous'),
    hint: t('If this is off, we only remind you when you have a role, or people are waiting for a seat.'),
  }
}
