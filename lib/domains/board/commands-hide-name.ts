import { findBoardIdsByNameVisibility } from '#domains/board/store/read'
import { commandHashOf } from '#domains/board/write/board-change-request'
import { runCommandsOnLockedBoard } from '#domains/board/write/run-batch'
import { removeWithRowsOfSpeaker } from '#domains/events/roles/commands-with'
import { noSuchPerson } from '#domains/people/person/rules'
import { lockPerson, setNameHidden } from '#domains/people/person/store'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/**
 * Hides a person's name on all their boards from everyone but moderators and themselves, or shows it again. Each board
 * has its own transaction, so none is locked for long. Idempotent: call it again after an interruption.
 */
export async function setNameHiddenOnAllBoards(
  actor: Actor,
  change: { personId: string; hidden: boolean },
): Promise<Result<null>> {
  if (!isOrganizer(actor)) return fail('forbidden', 'organizers-only', t('Only organizers hide names.'))
  const { personId, hidden } = change
  const exists = await transaction(async (tx) => {
    const person = await lockPerson(tx, personId)
    if (!person || person.nameHidden === hidden) return person !== null
    await setNameHidden(tx, personId, hidden)
    if (hidden) await removeWithRowsOfSpeaker(tx, person)
    const act = hidden ? 'name-hidden' : 'name-restored'
    await recordAuditEntry(tx, actor, { act, subject: 'person', subjectId: personId })
    return true
  })
  if (!exists) return noSuchPerson()
  const type = hidden ? 'hide-name' : 'restore-name'
  for (const { boardId, participantId } of await findBoardIdsByNameVisibility(db(), personId, !hidden))
    await transaction(async (tx) => {
      // Check `nameHidden` again for each board, since another organizer may have changed it while this loop runs.
      if ((await lockPerson(tx, personId))?.nameHidden !== hidden) return
      await runCommandsOnLockedBoard(tx, boardId, [], (batch) =>
        batch.system({ type, id: newId(), participantId }, commandHashOf({ type, participantId }), null),
      )
    })
  return ok(null)
}
