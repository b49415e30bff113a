import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import type { CommandDraft } from '#components/board/live/live-board.ts'
import type { BoardState } from '#components/board/live/store.ts'
import type { BoardCommand } from '#domains/board/model/schema'
import { accessTo } from '#domains/board/rules/access'

/** Whether a command was created from this draft, which means that it has all of the draft's values. */
export function isCommandFromDraft(command: BoardCommand, draft: CommandDraft): boolean {
  // The rest of a phase's draft changes as soon as its command waits.
  if (draft.type === 'set-phase') return command.type === 'set-phase' && command.phase === draft.phase

  const given = new Map<string, unknown>(Object.entries(command))
  return Object.entries(draft).every(([key, value]) => hasSameJson(given.get(key), value))
}

/** Whether a command runs the meeting, and so needs the server's answer. A participant's own changes show at once. */
export function needsAnswer({ type }: CommandDraft): boolean {
  const { by, logged } = accessTo(type)
  return by !== 'participants' || logged === true
}

/** Whether this command still waits for its answer. Buttons, menus and shortcuts don't send it again meanwhile. */
export function isWaiting({ pending }: BoardState, draft: CommandDraft): boolean {
  return (
    needsAnswer(draft) && pending.some(({ command, state }) => state !== 'saved' && isCommandFromDraft(command, draft))
  )
}
