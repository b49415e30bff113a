import { randomUUID } from 'node:crypto'
import type { Id } from '#domains/board/model/state'
import type { ClientState } from '#domains/board/view/optimistic-updates'
import type { Earlier } from '#tests/faults/people'
import type { Garble, Step } from '#tests/faults/plan'
import { type Choices, commandFor } from '#tests/unit/board/tries'

/** Stands for the sender's own number where a command refers to a participant by number. */
const SELF = 1_000

/** The items that a command can refer to: those that the client sees. */
function choicesIn({ view }: ClientState): Choices {
  const merged = view.topics.flatMap((topic) =>
    (topic.merged ?? []).map(({ id }) => ({ id, status: 'merged' as const })),
  )
  const byId = <T extends { id: Id }>(items: readonly T[]) => new Map(items.map((item) => [item.id, item]))
  return {
    topics: byId([...view.topics.map(({ id, status }) => ({ id, status })), ...merged]),
    lines: byId(view.lines),
    participants: byId(view.people.map(({ id, moderates = false, table = null }) => ({ id, moderates, table }))),
    acts: byId(view.acts.map(({ id, undone = false }) => ({ id, undone }))),
    rounds: byId(view.round ? [view.round] : []),
    current: view.current,
    otherTables: byId(view.tables ?? []),
    clock: view.clock,
    deputy: view.deputyId ? { id: view.deputyId, at: 0 } : null,
  }
}

/** Creates a step's command for the board that this client sees, malformed if the step says so. */
export function commandOf(
  seen: ClientState,
  { attempt, garble }: Step,
  isModerator: boolean,
  earlier: Earlier,
): { id: Id; type: string; body: string; garbled?: true } {
  const id = randomUUID()
  const { view, me } = seen
  // Moderators reopen a closed board, or all further commands would be refused.
  if (view.stage === 'closed' && isModerator)
    return { id, type: 'undo', body: JSON.stringify({ type: 'undo', id, actId: view.undoable ?? randomUUID() }) }
  const person = (index: number) =>
    index === SELF ? (me?.id ?? 'nobody') : (view.people[index % Math.max(1, view.people.length)]?.id ?? 'nobody')
  const command = commandFor(choicesIn(seen), { ...attempt, who: SELF, passes: 0 }, id, person)
  if (garble)
    return { id, type: command.type, body: JSON.stringify(garbled(command, garble, person(0))), garbled: true }
  return { id, type: command.type, body: JSON.stringify(possible(command, attempt.pick, earlier)) }
}

/** Fills in a valid link, and a topic that exists on the earlier board; random values would never be accepted. */
function possible(command: ReturnType<typeof commandFor>, pick: number, { boardId, topics }: Earlier): object {
  if ('kind' in command && command.kind === 'link') return { ...command, text: `https://example.org/${command.id}` }
  if (command.type !== 'carry-in') return command
  return { ...command, fromBoardId: boardId, fromTopicId: topics[pick % topics.length] ?? '' }
}

/** Each variant has only one defect, so that the refusal must be due to it. */
function garbled(command: { id: Id }, garble: Exclude<Garble, null>, somebody: Id): object {
  const proposal = { type: 'propose', id: command.id, title: 'Brackets' }
  switch (garble) {
    case 'forged':
      return { ...proposal, by: somebody }
    case 'endless':
      return { ...proposal, title: 'x'.repeat(10_000) }
    case 'nested':
      return { ...proposal, details: '['.repeat(2_000) }
    case 'unknown':
      return { ...command, type: 'grant-wishes' }
  }
}
