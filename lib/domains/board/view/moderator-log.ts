import { type Act, type Board, isLetInOrTurnDown, votesAreHidden } from '#domains/board/model/state'
import type { ViewKind } from '#domains/board/rules/policy'
import type { ActView } from './schemas.ts'

export type { ActView } from './schemas.ts'

const targetsPerson = (kind: string) =>
  kind.endsWith('participant') || kind.endsWith('moderator') || kind.endsWith('person')

/**
 * The moderator log for one kind of viewer. Everyone sees what was done, but the public does not see by or to whom.
 * Only moderators see who was let in or turned down, and by whom.
 * While votes are hidden, only moderators see which topics got paper votes.
 * After the meeting, entries about one table don't say who acted, since that would reveal where the person sat.
 */
export function viewModeratorLog(board: Board, kind: ViewKind, over: boolean): ActView[] {
  const namesNoOne = (act: Act) => kind !== 'moderator' && isLetInOrTurnDown(act)
  const showsName = (act: Act) => kind !== 'public' && !namesNoOne(act) && !(over && act.table !== null)
  const hidesTarget = (act: string) =>
    (kind === 'public' && targetsPerson(act)) ||
    (kind !== 'moderator' && act === 'set-paper-votes' && votesAreHidden(board))
  return [...board.acts.values()].map((act) => ({
    id: act.id,
    kind: act.kind,
    by: showsName(act) ? act.by : null,
    target: hidesTarget(act.kind) ? null : act.target,
    ...(act.others.length > 0 && !namesNoOne(act) && { others: [...act.others] }),
    at: act.at,
    ...(act.table !== null && { table: act.table }),
    ...(act.undone && { undone: true as const }),
    ...(act.undoneBy && showsName(act) && { undoneBy: act.undoneBy }),
  }))
}
