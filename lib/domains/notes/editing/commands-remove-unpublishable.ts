import { separateUnpublishable } from '#domains/notes/rules-unpublishable'
import { lockNotes, readEventWithNotes } from '#domains/notes/store'
import { readShownAndGoneTexts } from '#domains/notes/store-board-texts'
import { listOfUnpublishable } from '#domains/notes/view'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { transaction } from '#lib/db/client'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { ok, type Result } from '#lib/result'
import { loadNotesForEditor, lockEventBeforeNotes } from './commands.ts'
import { removeGoneItems, replaceText } from './commands-keep-private.ts'
import { checkMayWriteNotes } from './rules-saving.ts'

/** The review's button: removes what keeps the notes from being shared or published. Idempotent. */
export async function removeUnpublishableFromNotes(actor: Actor, eventId: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    await lockEventBeforeNotes(tx, eventId)
    await lockNotes(tx, eventId)
    const meeting = await loadNotesForEditor(tx, actor, eventId)
    if (!meeting.ok) return meeting

    const allowed = checkMayWriteNotes(actor, meeting.value.notes.visibility, null)
    if (!allowed.ok) return allowed

    // What the notes took goes as it would by itself, so that a second press finds no similar line instead.
    await removeGoneItems(tx, eventId)
    const notes = (await readEventWithNotes(tx, { id: eventId }))?.notes ?? meeting.value.notes

    const secrets = { joinUrl: meeting.value.joinUrl, board: await readShownAndGoneTexts(tx, eventId) }
    const { rest, found } = separateUnpublishable({ ...notes, markdown: withoutHiddenComments(notes) }, secrets)
    if (listOfUnpublishable(found).length === 0) return ok(null)

    await replaceText(tx, eventId, notes, rest, actor.kind === 'member' ? actor.id : null)
    await recordAuditEntry(tx, actor, { act: 'notes-saved', subject: 'notes', subjectId: eventId })
    return ok(null)
  })
}
