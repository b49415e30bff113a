import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'

/** How many of the viewer's votes its topic has after a pending `vote` or `unvote`, as of its first appearance. */
const countsAfter = new WeakMap<BoardCommand, number>()

/**
 * Leaves out the pending votes and unvotes that `ownVotes` from the server has already. The stream can be quicker than a
 * command's answer, and where votes stack, no rule would keep the page from counting them twice.
 */
export function withoutCountedVotes(pending: readonly BoardCommand[], ownVotes: readonly Id[]): BoardCommand[] {
  const counts = new Map<Id, number>()

  return pending.filter((command) => {
    if (command.type !== 'vote' && command.type !== 'unvote') return true

    const before = counts.get(command.topicId) ?? ownVotes.filter((id) => id === command.topicId).length
    const after = command.type === 'vote' ? before + 1 : before - 1
    const wanted = countsAfter.get(command) ?? after
    countsAfter.set(command, wanted)

    const isCounted = command.type === 'vote' ? before >= wanted : before <= wanted
    if (!isCounted) counts.set(command.topicId, after)
    return !isCounted
  })
}
