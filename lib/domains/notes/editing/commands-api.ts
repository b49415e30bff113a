import { getBoardPrivacyInfo } from '#domains/notes/board-privacy'
import type { NotesAction, NotesInput, TopicEdit } from '#domains/notes/schema'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { loadNotesForEditor, publishNotes, saveNotes, startNotes, unpublishNotes } from './commands.ts'
import { closeBoardForNotes } from './commands-close-board.ts'
import { emailNewLink, sendNotesEmailsNow } from './commands-emails.ts'
import { removeUnpublishableFromNotes } from './commands-remove-unpublishable.ts'
import { topicChanged } from './rules-saving.ts'
import { saveTopic } from './topic-edits.ts'

/** Runs one of the API's actions on an event's notes. */
export function runNotesAction(actor: Actor, eventId: string, input: NotesAction): Promise<Result<null>> {
  switch (input.action) {
    case 'begin':
      return startNotes(actor, eventId)
    case 'close-board':
      return closeBoardForNotes(actor, eventId)
    case 'save':
      return saveNotes(actor, eventId, input)
    case 'publish':
      return publishWithReviewDefaults(actor, eventId, input)
    case 'save-topic':
      return saveTopicOrRefuse(actor, eventId, { ...input, kind: 'text' })
    case 'add-takeaway':
      return saveTopicOrRefuse(actor, eventId, { ...input, kind: 'takeaway' })
    case 'remove-private-text':
      return removeUnpublishableFromNotes(actor, eventId)
    case 'send-now':
      return sendNotesEmailsNow(actor, eventId)
    case 'send-new-link':
      return emailNewLink(actor, eventId)
    case 'unpublish':
      return unpublishNotes(actor, eventId, null)
  }
}

/** A program reads the topic again, where the form shows both edits. */
async function saveTopicOrRefuse(actor: Actor, eventId: string, edit: TopicEdit): Promise<Result<null>> {
  const conflict = await saveTopic(actor, eventId, edit)
  if (!conflict.ok) return conflict

  return conflict.value ? topicChanged() : ok(null)
}

/** As the review does, publishing a draft makes the board's own notes private: they have what was edited out. */
async function publishWithReviewDefaults(actor: Actor, eventId: string, input: NotesInput): Promise<Result<null>> {
  const meeting = await loadNotesForEditor(db(), actor, eventId)
  if (!meeting.ok) return meeting

  const isDraft = meeting.value.notes.visibility === 'draft'
  const hidesBoardNotes = isDraft && (await getBoardPrivacyInfo(actor, eventId))?.hasNotes
  const board = { ...(hidesBoardNotes && { notesHidden: true }), ...input.board }
  return publishNotes(actor, eventId, { ...input, board })
}
