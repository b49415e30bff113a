import type { EventRole } from '#lib/events/roles/rules'
import { rolesPhrase } from '#lib/events/roles/view'
import { t } from '#lib/translation/t'

/** What a guest gets back by undoing their cancellation. */
export type UndoView = {
  /** What the guest canceled: a seat, a place on the waitlist, or an RSVP that no organizer had approved yet. */
  from: 'seat' | 'waitlist' | 'approval'
  /** Whether undoing gives the guest a seat right away. */
  seat: boolean
  /** The roles at the event that the guest gets back by undoing. */
  roles: EventRole[]
}

export function undoCancelPromptTexts({ from, seat, roles }: UndoView): {
  title: string
  text: string
  button: string
} {
  const roleNote = roles.length > 0 ? ` ${t('You’ll be {tasks} again.', { tasks: rolesPhrase(roles) })}` : ''
  if (from === 'waitlist')
    return {
      title: t('You’re off the waitlist'),
      text:
        (seat
          ? t('Still want to come? There’s a seat for you now.')
          : t('Still want to come? You can get your place back.')) + roleNote,
      button: seat ? t('Save my seat') : t('Rejoin the waitlist'),
    }
  const text =
    from === 'approval'
      ? t('Changed your mind? Undo to ask for a seat again.')
      : seat
        ? t('Changed your mind? Undo to get your seat back.')
        : t('This event is full now. Undo to get back on the waitlist.')
  return { title: t('You canceled your RSVP'), text: text + roleNote, button: t('Undo') }
}
