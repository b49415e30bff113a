import type { Phase } from '#domains/board/model/state'
import type { BoardState } from './store.ts'

export function phaseAfterPendingCommands({ view, pending }: Pick<BoardState, 'view' | 'pending'>): Phase {
  return pending.reduce((phase, { command }) => (command.type === 'set-phase' ? command.phase : phase), view.phase)
}
