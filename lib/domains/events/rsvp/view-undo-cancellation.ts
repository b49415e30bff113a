import type { EventRole } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import { t } from '#lib/translation/t'

/** What a guest gets back by undoing their cancellation. */
export type UndoView = {
  /** What the guest canceled: a seat, a place on the waitlist, or an RSVP that no organizer had approved yet. */
  from: 'seat' | 'waitlist' | 'approval'
  /** Whether undoing gives the guest a seat right away. */
  seat: boolean
  /** The roles at the event that the guest gets back by undoing. */
  roles: EventRole[]
  /** Whether they get the notes by email if they stay away. */
  getsNotes: boolean
}

export function undoCancelPromptTexts(undo: UndoView): { title: string; text: string; button: string } {
  const { from, seat, roles, getsNotes } = undo
  const sentences = [
    ...(getsNotes ? [t('If we publish notes, we’ll email them to you.')] : []),
    undoOfferText(undo),
    ...(roles.length > 0 ? [t('You’ll be {tasks} again.', { tasks: rolesPhrase(roles) })] : []),
  ]
  const text = sentences.join(' ')

  if (from !== 'waitlist') return { title: t('You canceled your RSVP'), text, button: t('Undo') }
  return { title: t('You’re off the waitlist'), text, button: seat ? t('Save my seat') : t('Rejoin the waitlist') }
}

function undoOfferText({ from, seat }: UndoView): string {
  if (from === 'approval') return t('Changed your mind? Undo to ask for a seat again.')
  if (from === 'waitlist')
    return seat
      ? t('Still want to come? There’s a seat for you now.')
      : t('Still want to come? You can get your place back.')

  return seat
    ? t('Changed your mind? Undo to get your seat back.')
    : t('This event is full now. Undo to get back on the waitlist.')
}
