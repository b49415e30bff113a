import type { Current, Id, Instant, LineKind, Phase, Stage, TopicStatus } from '#domains/board/model/state'
import type { Progress } from './going-back.ts'
import type { BoardSize } from './limits.ts'

/**
 * The facts about a board that the rules need. The server takes them from the board, the browser from its view. The
 * look-up methods return undefined for removed topics, lines and participants.
 */
export type Situation = {
  stage: Stage
  phase: Phase
  proposing: boolean
  voting: boolean
  votesHidden: boolean
  stacking: boolean
  selfVotes: boolean
  locked: boolean
  clock: { id: Id } | null
  closedAt: Instant | null
  leftovers: { carried: number; dropped: number }
  /** The tables in order. There is only one, unless the room is split. */
  tables: readonly TableFacts[]
  shown: BoardSize
  moderator: boolean
  /** The sender may not read the board's notes. */
  notesWithheld: boolean
  me: SenderFacts | null
  /** The last entry of the moderator log, if it can be undone. */
  lastAct: Id | null
  /** Looks up a topic. `others` is true if other topics are merged into it. */
  topic(id: Id):
    | {
        status: TopicStatus
        details: string
        mine: boolean
        hidden: boolean
        mergedInto: Id | null
        others: boolean
        dropped: boolean
        introducerId: Id | null
        secret: boolean
      }
    | undefined
  /** Looks up a line. `closing` is true for a takeaway of the closing round. */
  line(id: Id): { kind: LineKind; mine: boolean; hidden: boolean; closing?: boolean } | undefined
  person(
    id: Id,
  ): { mine: boolean; guest: boolean; moderates: boolean; handUp: boolean; table: number | null } | undefined
  /** Whether a moderator has removed this participant. */
  removed(id: Id): boolean
  votesFor(topicId: Id): number
  progress(): Progress
}

/** `round`: the current timebox's thumb vote. `undoable`: the table's last moderator log entry, if it can be undone. */
export type TableFacts = {
  current: Pick<Current, 'topicId' | 'timebox' | 'roundId'> | null
  round: { open: boolean; actsAt: Instant | null } | null
  undoable: Id | null
}

type SenderFacts = {
  id: Id
  moderator: boolean
  /** The sender is only the acting moderator, who stands in while no moderator is connected. */
  deputy: boolean
  guest: boolean
  hasBoardName?: boolean
  removed: boolean
  /** The table that the sender chose. */
  table: number | null
  votesLeft: number
  votesMoved?: boolean
  topicsLeft: number
  linesLeft: number
  takeaway?: { id: Id } | undefined
}
