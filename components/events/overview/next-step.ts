import { countPeopleToApprove } from '#components/events/guests/guest-counts.ts'
import { invitationStageOf, isInvitationToWrite } from '#components/events/messages/invitation-stage.ts'
import type { AnnouncementState } from '#domains/events/invitations/queries'
import type { ManagedEvent } from '#domains/events/pages/queries'
import type { ToDo } from '#domains/organize/organizer-to-dos'
import { paths } from '#lib/paths'
import { hourMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** `toDo` is the item of the to-do list that would repeat this step. */
export type NextStep = { text: string | null; button: string; href: string; toDo?: ToDo['kind'] }

type Facts = { edits: boolean; announcement: AnnouncementState | null; now: Date }

/** What to do next for a published event. */
export function nextStepOf(event: ManagedEvent, { edits, announcement, now }: Facts): NextStep {
  const board = paths.board(event.slug)
  const startsSoon = +event.startsAt - +now < 2 * hourMs

  if (event.overAt <= now) {
    const href = paths.organizeNotes(event.id)
    return event.hasNotes || event.hasSharedNotes
      ? { text: null, button: t('Open the notes'), href }
      : { text: t('Share what you learned.'), button: t('Review the notes'), href }
  }
  if (event.boardIsClosed)
    return { text: t('The board is closed, so no one can add topics.'), button: t('Reopen the board…'), href: board }
  if (!startsSoon && announcement && isInvitationToWrite(announcement))
    return {
      // A held invitation may have gone out before a restore.
      text: invitationStageOf(announcement) === 'held' ? null : t('Your subscribers haven’t heard yet.'),
      button: t('Write the invitation'),
      href: paths.organizeAnnounce(event.id),
      toDo: 'announce',
    }
  if (edits && countPeopleToApprove(event.parties) > 0)
    return {
      text: t('People are waiting for your approval.'),
      button: t('Review RSVPs'),
      href: paths.organizeGuests(event.id),
      toDo: 'approve',
    }
  if (startsSoon) return { text: t('It’s time to run the event.'), button: t('Open the board'), href: board }

  return { text: t('See what people want to talk about.'), button: t('See the topics'), href: board }
}
