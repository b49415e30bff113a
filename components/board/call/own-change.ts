import type { BoardState } from '#components/board/live/store.ts'

/** Whether the viewer's own press caused this change of the state. */
export function isOwnChange(before: BoardState, after: BoardState): boolean {
  const sentCommand = after.pending.length > before.pending.length
  const choseTable = after.runsTable !== before.runsTable || (after.table !== null && after.table !== before.table)
  if (sentCommand || choseTable) return true

  const wasUndone = new Map(before.view.acts.map(({ id, undone }) => [id, undone]))
  const latest = after.view.acts.findLast(({ id, undone }) => !wasUndone.has(id) || wasUndone.get(id) !== undone)
  if (!latest || !after.me) return false

  return (latest.undone ? latest.undoneBy : latest.by) === after.me.id
}
