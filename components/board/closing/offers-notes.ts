import type { Meeting } from '#domains/board/model/state'

/** Whether a closed board offers the notes by email: only if there are notes to send, now or soon. */
export function offersNotesByEmail({
  hasNotes,
  notesAreComing,
}: Pick<Meeting, 'hasNotes' | 'notesAreComing'>): boolean {
  return Boolean(hasNotes || notesAreComing)
}
