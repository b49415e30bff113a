import { lockNotes } from '#domains/notes/store'
import { readGoneTexts } from '#domains/notes/store-gone-texts'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { transaction } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { loadNotesForEditor, lockEventBeforeNotes } from './commands.ts'
import { removeUnpublishable } from './commands-keep-private.ts'
import { checkMayWriteNotes } from './rules-saving.ts'

/** The review's button: removes what keeps the notes from being shared or published. Idempotent. */
export async function removeUnpublishableFromNotes(actor: Actor, eventId: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    await lockEventBeforeNotes(tx, eventId)
    await lockNotes(tx, eventId)
    const meeting = await loadNotesForEditor(tx, actor, eventId)
    if (!meeting.ok) return meeting

    const { notes, joinUrl } = meeting.value
    const allowed = checkMayWriteNotes(actor, notes.visibility, null)
    if (!allowed.ok) return allowed

    const secrets = { gone: await readGoneTexts(tx, eventId), joinUrl }
    if (await removeUnpublishable(tx, eventId, notes, secrets, actor.kind === 'member' ? actor.id : null))
      await recordAuditEntry(tx, actor, { act: 'notes-saved', subject: 'notes', subjectId: eventId })
    return ok(null)
  })
}
