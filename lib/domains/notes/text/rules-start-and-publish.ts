import type { EventStatus } from '#domains/events/rules-status'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { findPrivateDetails } from './rules-find-private-details.ts'

/**
 * Checks that an event's notes may be started. Fails while its board is open, because notes started then would not be
 * replaced by the draft that is generated when the board closes.
 */
export function checkMayStartNotes(
  meeting: { startsAt: Date; status: EventStatus; board: 'before' | 'running' | 'closed' | null },
  now: Date,
): Result<null> {
  if (meeting.status === 'cancelled')
    return fail('conflict', 'event-cancelled', t('This event was canceled, so it has no notes.'))
  if (now < meeting.startsAt)
    return fail('conflict', 'meeting-ahead', t('This event hasn’t started yet. You can write notes once it does.'))
  if (meeting.board === 'running')
    return fail('conflict', 'board-running', t('The board is still open. Close it to get a draft of the notes.'))
  return ok(null)
}

/** Whether the answer of `checkMayStartNotes` is that only the open board is in the way. */
export function waitsForBoard(start: Result<null>): boolean {
  return !start.ok && start.failure.code === 'board-running'
}

export type Confidentiality = { chathamHouse: boolean; privateNotes: boolean; joinUrl?: string | null }

/**
 * Checks that notes may be published; every way of publishing them calls this. If no organizer has reviewed the text,
 * as in an import, pass the event's confidentiality settings as `unreviewed`.
 */
export function checkMayPublishNotes(markdown: string, unreviewed?: readonly Confidentiality[]): Result<null> {
  if (markdown.trim() === '')
    return fail('invalid', 'notes-empty', t('There’s nothing to publish yet. Write something first.'))
  const review = (why: string) => fail('conflict', 'review-needed', why)
  if (unreviewed?.some(({ chathamHouse }) => chathamHouse))
    return review(
      t('The Chatham House Rule may apply, so these notes stay a draft. Remove any names, then publish them.'),
    )
  if (unreviewed?.some(({ privateNotes }) => privateNotes))
    return review(t('This event’s board has private notes, so this text stays a draft. Review it, then publish it.'))
  if (unreviewed?.some(({ joinUrl }) => joinUrl && findPrivateDetails(markdown, [joinUrl]).callLinks.length > 0))
    return review(t('These notes have the event’s link to join, so they stay a draft. Remove it, then publish them.'))
  return ok(null)
}
