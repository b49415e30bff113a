import type { Id } from '#domains/board/model/state'
import { findBoardIdsWithOutdatedName } from '#domains/board/store/read'
import { lockPerson } from '#domains/people/person/store'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { commandHashOf } from './board-change-request.ts'
import { runCommandsOnLockedBoard } from './run-batch.ts'

/**
 * Copies a person's current name to their boards, in one transaction per board, and notifies the readers. It is safe to
 * run repeatedly, also in several processes at once.
 */
export async function renamePersonOnBoards(personId: Id): Promise<void> {
  for (const { boardId } of await findBoardIdsWithOutdatedName(db(), personId))
    await transaction(async (tx) => {
      const person = await lockPerson(tx, personId)
      const still = (await findBoardIdsWithOutdatedName(tx, personId)).find((one) => one.boardId === boardId)
      if (!person || !still) return
      const command = { type: 'rename', participantId: still.participantId, name: person.name } as const
      await runCommandsOnLockedBoard(tx, boardId, [], (batch) =>
        batch.system({ ...command, id: newId() }, commandHashOf(command), null),
      )
    })
}
