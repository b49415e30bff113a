import { undoableAct } from '../evolve/rewind.ts'
import {
  type Board,
  type Current,
  type Id,
  type Instant,
  type Phase,
  type PhaseClock,
  type Settings,
  type Stage,
  type ThumbValue,
  takeawayBy,
  votesAreHidden,
  votesSpent,
} from '../model/state.ts'
import { roundAt, seatOf } from '../model/tables.ts'
import { linesLeft, shownOn, topicsLeft } from '../rules/caps.ts'
import { seesNotes, type ViewKind } from '../rules/policy.ts'
import { type ActView, viewActs } from './acts.ts'
import { type OwnHidden, ownHidden } from './hidden.ts'
import { type LineView, type TakeawayView, viewClosing, viewLines } from './lines.ts'
import { type PersonView, viewPeople } from './people.ts'
import { type Ratings, viewRatings } from './ratings.ts'
import { type RoundView, viewRound } from './round.ts'
import { type OwnSecret, ownSecrets } from './secret.ts'
import { type TableView, viewTables } from './tables.ts'
import { type TopicView, viewTopics } from './topics.ts'
import { ownUnnamed } from './unnamed.ts'

export type { Tally } from '../rules/roman.ts'
export type { LineView, TakeawayView } from './lines.ts'
export type { PersonView } from './people.ts'
export type { RoundView } from './round.ts'
export type { TableView } from './tables.ts'
export type { TopicView } from './topics.ts'

/** What all viewers of one kind see, ready for JSON. Topics are in the order in which they are shown. */
export type BoardView = {
  version: number
  stage: Stage
  phase: Phase
  proposing: boolean
  voting: boolean
  /** Whether votes are hidden now. */
  votesHidden: boolean
  settings: Settings
  locked: boolean
  closedAt: Instant | null
  clock: PhaseClock | null
  /** How many participants have said that they are done voting. Independent of their votes, which may be hidden. */
  done: number
  paperVoters: number
  speakerId: Id | null
  /** Who stands in for the moderator. */
  deputyId: Id | null
  /** The meeting was canceled. The board can only be read, as if it were closed. */
  cancelled: boolean
  current: Current | null
  round: RoundView | null
  /** Only while the room is split. Then `current`, `round` and `speakerId` are those of table 1. */
  tables?: TableView[]
  /** `text` is the length of all texts on the board, including hidden ones. */
  counts: { people: number; guests: number; hands: number; topics: number; text: number }
  topics: TopicView[]
  lines: LineView[]
  /** The takeaways of the closing round. Missing if there are none. */
  closing?: TakeawayView[]
  /** `lines` is empty and `closing` is missing, because notes are only for people who took part. */
  notesWithheld: boolean
  people: PersonView[]
  /** The moderator log, latest last. */
  acts: ActView[]
  /** The act that can be undone now. */
  undoable: Id | null
  /** Ratings of the meeting, on a closed board. */
  ratings: Ratings
  /** For moderators: participants who were removed from the board. */
  removed: PersonView[]
}

/** One participant's own part. No other view depends on it. */
export type Me = {
  id: Id
  name: string
  guest: boolean
  moderator: boolean
  removed: boolean
  /** Topic ids in order of position; one for each vote. */
  votes: Id[]
  /** Votes on discussed topics no longer count against it. */
  votesLeft: number
  /** Votes that were given back when topics were merged. */
  released: { topicId: Id; intoId: Id; votes: number }[]
  done: boolean
  topicsLeft: number
  linesLeft: number
  /** Their own topics, in order of position. */
  topics: Id[]
  thumb: ThumbValue | null
  /** Their rating of the meeting. */
  rating: number | null
  /** Their takeaway of the closing round. */
  takeaway?: { id: Id; text: string }
  /** For moderators: the admission code, if the board requires one. */
  code?: string
  /**
   * Their own texts that a moderator has hidden. Missing if there are none, and for moderators, who read them on the
   * board.
   */
  hidden?: OwnHidden[]
  /** Their own topics that other participants may not read yet. Missing for moderators, who read them on the board. */
  secrets?: OwnSecret[]
  /** Under the Chatham House Rule: their own lines, and the topics that they offered to introduce. */
  unnamed?: Id[]
}

/**
 * The board for one kind of viewer. While votes are hidden, only the version depends on them, also for moderators: it
 * counts every command, so readers can tell that there was one. The board of a canceled event looks closed.
 */
export function view(board: Board, kind: ViewKind, cancelled = false): BoardView {
  const over = cancelled || board.stage === 'closed'
  const split = board.tableCount > 1 && !over
  const { people, removed, counts, done } = viewPeople(board, kind, split)
  const topics = viewTopics(board, kind, cancelled)
  const closing = viewClosing(board, kind)
  return {
    version: board.version,
    stage: cancelled ? 'closed' : board.stage,
    phase: board.phase,
    proposing: board.proposing && !cancelled,
    voting: board.voting && !cancelled,
    votesHidden: votesAreHidden(board),
    settings: board.settings,
    locked: board.locked,
    closedAt: board.closedAt,
    clock: cancelled ? null : board.clock,
    done,
    paperVoters: board.paperVoters,
    speakerId: cancelled && board.tableCount > 1 ? null : board.speakerId,
    deputyId: board.deputy?.id ?? null,
    cancelled,
    current: cancelled ? null : board.current,
    round: viewRound(board, kind, 1),
    counts: { ...counts, topics: topics.length, text: shownOn(board).text },
    topics,
    lines: viewLines(board, kind),
    ...(closing.length > 0 && { closing }),
    notesWithheld: !seesNotes(board, kind),
    people,
    acts: viewActs(board, kind, over),
    undoable: undoableAct(board),
    ratings: viewRatings(board),
    removed,
    ...(split && { tables: viewTables(board, kind) }),
  }
}

/** What only this participant sees, or null before they have joined. The caller finds out whether they moderate. */
export function privateView(board: Board, participantId: Id, moderator: boolean): Me | null {
  const participant = board.participants.get(participantId)
  if (!participant) return null
  const ballot = board.ballots.get(participantId)
  const topics = [...board.topics.values()].filter((topic) => topic.status !== 'removed')
  const votes = ballot ? topics.flatMap(({ id }) => Array<Id>(ballot.get(id) ?? 0).fill(id)) : []
  const hidden = moderator ? null : ownHidden(board, participantId)
  const secrets = moderator ? null : ownSecrets(board, participantId)
  const unnamed = ownUnnamed(board, participantId)
  const takeaway = takeawayBy(board, participantId)
  return {
    id: participantId,
    name: participant.name,
    guest: participant.personId === null,
    moderator,
    removed: participant.removedAt !== null,
    votes,
    votesLeft: Math.max(0, board.settings.votesEach - votesSpent(board, participantId)),
    released: releasedOf(board, participantId),
    done: participant.done,
    topicsLeft: topicsLeft(board, participantId, moderator),
    linesLeft: linesLeft(board, participantId, moderator),
    topics: topics.filter((topic) => topic.authorId === participantId).map((topic) => topic.id),
    thumb: roundAt(board, seatOf(participant))?.thumbs.get(participantId) ?? null,
    rating: participant.rating,
    ...(takeaway && { takeaway: { id: takeaway.id, text: takeaway.text } }),
    ...(hidden && { hidden }),
    ...(secrets && { secrets }),
    ...(unnamed.length > 0 && { unnamed }),
  }
}

function releasedOf(board: Board, participantId: Id): Me['released'] {
  return [...board.topics.values()].flatMap(({ id: topicId, mergedInto: intoId }) => {
    const votes = board.merged.get(topicId)?.get(participantId)?.released ?? 0
    return votes > 0 && intoId ? [{ topicId, intoId, votes }] : []
  })
}
