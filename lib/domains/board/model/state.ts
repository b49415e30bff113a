import type { BoardDefaults } from '#domains/site/view'
import type { ZoneOffsets } from '#lib/time/local-time'
import { t } from '#lib/translation/t'

/** A UUID that the client made; unique on its board. */
export type Id = string
/** Milliseconds since 1970, by the database's clock. */
export type Instant = number

export type Stage = 'before' | 'running' | 'closed'
export type Phase = 'collecting' | 'voting' | 'discussing' | 'closed'
export type TopicStatus = 'open' | 'discussing' | 'discussed' | 'parked' | 'merged' | 'removed'
export type ThumbValue = 'up' | 'sideways' | 'down'
/** The result of a thumb vote. `undecided` leaves the decision to the moderator. */
export type Outcome = 'continue' | 'move-on' | 'undecided'
export type LineKind = 'note' | 'takeaway' | 'decision' | 'action' | 'link'

/** A board's settings. A new board starts with a copy of the site's defaults. */
export type Settings = BoardDefaults

/** The time for the current topic: `endsAt` is set while it runs, `leftMs` while it is paused. */
export type Timebox = { id: Id; number: number; lengthMs: number; endsAt: Instant | null; leftMs: number | null }

/** The topic under discussion. `clockStartedAt` is null while paused; `roundId` is its thumb vote, once time is up. */
export type Current = { topicId: Id; timebox: Timebox; clockStartedAt: Instant | null; roundId: Id | null }

export type TableState = { current: Current | null; speakerId: Id | null }

export const MAX_TABLES = 12

/** How many people one press lets in. */
export const MAX_LET_IN = 200

/** The initial state of tables 2 to 12. Every board has them from the start, because undo can't remove new rows. */
export const IDLE_TABLES: ReadonlyMap<Id, TableState> = new Map(
  Array.from({ length: MAX_TABLES - 1 }, (_, at) => [String(at + 2), { current: null, speakerId: null }]),
)

/** A countdown for proposing or voting. Nothing happens automatically at its end. */
export type PhaseClock = { id: Id; lengthMs: number; endsAt: Instant }

/** The privacy settings, which are stored with the event. They can still change after its board has closed. */
export type Privacy = Pick<Settings, 'notesHidden' | 'chathamHouse'>

/** The topic of an earlier board that this topic was copied from. `own`: its author carried it over. */
export type Carried = { boardId: Id; topicId: Id; own: boolean }

export type Topic = {
  id: Id
  position: number
  status: TopicStatus
  authorId: Id
  /** The author is not shown to anyone. */
  anonymous: boolean
  title: string
  details: string
  proposedAt: Instant
  /** The time spent discussing the topic, without pauses. The running timebox is added when it ends. */
  spentMs: number
  /** How often the topic got another timebox. */
  continued: number
  discussedOrder: number | null
  discussedAt: Instant | null
  /** A moderator has hidden the topic's title and details. */
  hidden: boolean
  /** The author left the community and deleted their texts. The title is a placeholder. */
  takenBack: boolean
  mergedInto: Id | null
  /** The topic's place in the moderator's manual order; null if votes decide. */
  rank: number | null
  /** The votes that the topic had before the votes were reset. */
  interest: number
  /** How many of the votes in `interest` were cast in hidden voting. They stay secret until voting has ended. */
  sealedInterest?: number
  /**
   * Paper votes, which a moderator enters for people without a device. On a topic that was merged into another, this
   * counts only the paper votes that moved to that other topic.
   */
  paperVotes: number
  /** On a merged topic, the paper votes that did not move to the target topic because they would exceed its limit. */
  paperReleased: number
  /** The topic is not carried over to the next meeting. */
  dropped: boolean
  /** The participant who offered to introduce the topic. */
  introducerId: Id | null
  carried: Carried | null
  /** The table at which the topic's discussion last started. Null if the room wasn't split into tables then. */
  table: number | null
}

/** A thumb vote on more time for a topic. It has the same id as the timebox that it follows. */
export type Round = {
  id: Id
  topicId: Id
  openedAt: Instant
  /** When the vote closes. Null if it stays open until the moderator decides. */
  endsAt: Instant | null
  /** The participants who were present when the vote opened. Empty in votes that an older release opened. */
  countedIds: readonly Id[]
  /** How many people count for the quorum. Set when the vote opens and closes; in between, use `headCountOf`. */
  headCount: number
  closedAt: Instant | null
  outcome: Outcome | null
  /** When the vote's outcome takes effect. Null afterwards, or if a moderator has stopped the countdown. */
  actsAt: Instant | null
  thumbs: ReadonlyMap<Id, ThumbValue>
}

export type Line = {
  id: Id
  position: number
  /** Null for a takeaway of the closing round. */
  topicId: Id | null
  authorId: Id
  kind: LineKind
  text: string
  hidden: boolean
  /** Removed by a moderator, who can restore it. Lines removed by their author are deleted. */
  removed: boolean
  /** Only for actions: `ownerId` is the assignee, and `due` is the due date as YYYY-MM-DD. */
  ownerId: Id | null
  due: string | null
}

/** The title shown instead of a topic's for a takeaway of the closing round. */
export const closingRoundTitle = () => t('Closing round')

export const takenBackTitle = () => t('Taken back by its author')

/** A topic's title in the site's language, which may have changed since the topic was taken back. */
export function shownTitleOf({ title, takenBack }: Pick<Topic, 'title' | 'takenBack'>): string {
  return takenBack ? takenBackTitle() : title
}

export type Participant = {
  id: Id
  /** The person who joined by their session or seat. Null for a guest who only gave a name. */
  personId: Id | null
  name: string
  /** The person chose `name` for this board, so it doesn't follow their account's name. */
  hasBoardName: boolean
  joinedAt: Instant
  removedAt: Instant | null
  /** A moderator has hidden the name. */
  hidden: boolean
  /** The participant was made a moderator of this board only. */
  moderates: boolean
  /** The participant joined or used the board during the meeting. `tookPart` in rules/policy.ts also counts check-ins. */
  attended: boolean
  /** They did so in a discussion before the meeting. That shows them its notes, but puts them in no count. */
  attendedEarly: boolean
  /** They came by the room's link, or a reader let them in. This lasts, unlike a seat or a role. */
  letIn: boolean
  /** A moderator took them off the list of those who wait. It takes no right to the notes away. */
  turnedDown: boolean
  /** They had a seat, a check-in or a role when they last joined. It only keeps them off the list of those who wait. */
  belonged: boolean
  /**
   * Whether the participant has opened the board. Under the Chatham House Rule, only those who have are listed. The
   * others can only have joined by proposing a topic, so listing them would reveal them as authors.
   */
  listed: boolean
  /** A guest whose votes went to the person who confirmed their RSVP. They get no new ones. */
  votesMoved: boolean
  /** They had canceled their RSVP when voting ended. Their votes then count only if they take part. */
  hadCanceled: boolean
  done: boolean
  /** When the participant raised their hand; null if it is down. */
  handAt: Instant | null
  /** How often the participant was the speaker. */
  spoke: number
  /** The participant's rating of the meeting, from 1 to 5. */
  rating: number | null
  /** The table that the participant chose. In a split room, people without one see table 1 but can't vote there. */
  table: number | null
  /** For each thing that was written with the seat, the browser that wrote it. See rules/seat.ts. */
  writtenIn: Readonly<Record<string, string>>
}

/** One participant's votes by topic. Entries are never 0. */
export type Ballot = ReadonlyMap<Id, number>
/** One participant's votes on a merged topic: `moved` went to the target topic, `released` back to the participant. */
export type MergedVotes = { moved: number; released: number }

/** The acting moderator, who stands in while no moderator is connected: their participant id, and since when. */
export type Deputy = { id: Id; at: Instant }

/** The board's event, as pages show it. Its times are ISO strings. */
export type Meeting = {
  title: string
  startsAt: string
  endsAt: string
  /** `Event.overAt`. Missing on the practice board. */
  overAt?: string
  hasTime: boolean
  timeZone: string
  /** The zone's offsets around the meeting. */
  offsets: ZoneOffsets
  /** The meeting's notes are published. */
  hasNotes?: boolean
  /** Whether pages may promise the notes. prisma/sql/notes-coming.sql decides. */
  notesAreComing?: boolean
  /** The event isn't published yet, so only organizers can open the board. */
  isDraft?: boolean
  mode?: 'in-person' | 'online' | 'hybrid'
}

/** Whether the meeting of a board that is still open has ended: by the clock, or because its notes are published. */
export function meetingHasEnded(
  { endsAt, overAt = endsAt, hasNotes }: Pick<Meeting, 'endsAt' | 'overAt' | 'hasNotes'>,
  now: Instant,
): boolean {
  // An earlier `overAt` comes from closing the board, which can be undone until the planned end.
  return Math.max(Date.parse(endsAt), Date.parse(overAt)) <= now || hasNotes === true
}

/** What a moderator can hide: a topic's title and details, a line's text, a participant's name. */
export type Hideable = 'topic' | 'line' | 'person'

/**
 * An entry of the moderator log, which everyone can read. `target` is the topic, participant or line. `by` is null if a
 * vote or a timer did it. Only the latest entries keep their `undo` data.
 */
export type Act = {
  id: Id
  /** The entry's place in the log, starting at 1. */
  position: number
  kind: string
  by: Id | null
  at: Instant
  target: Id | null
  /** The participants who were let in or turned down, or the topic that `target` was merged into. */
  others: readonly Id[]
  /** The table of people that the action affected; null if it affected the whole board. */
  table: number | null
  undone: boolean
  /** The participant who undid the action; null if unknown. */
  undoneBy: Id | null
  undo: UndoData | null
}

/** Whether a log entry is about people who waited to read the notes. */
export const isLetInOrTurnDown = ({ kind }: { kind: string }): boolean => kind === 'let-in' || kind === 'turn-down'

/** The data for undo: the fields that an action changed, with their old and new values. Contains no texts. */
export type UndoData = readonly { path: readonly string[]; from: unknown; to: unknown }[]

/**
 * A board as the database holds it. Immutable: unchanged parts keep their reference, so `diffMaps` finds the rows to
 * write. Topics, lines and log entries are in order of position.
 */
export type Board = {
  version: number
  stage: Stage
  phase: Phase
  proposing: boolean
  voting: boolean
  /** Whether vote counts stay hidden until voting ends. `decide/hidden-votes.ts` says when this is set and cleared. */
  sealed: boolean
  settings: Settings
  /** The board is closed to new participants. */
  locked: boolean
  lastAt: Instant
  closedAt: Instant | null
  clock: PhaseClock | null
  /** The random seed that breaks ties between topics. */
  lot: number
  /** The board's secret admission code is derived from this number. Incrementing the number changes the code. */
  codeNumber: number
  /** How many people without a device the moderator enters votes for. */
  paperVoters: number
  deputy: Deputy | null
  /** How many tables the room is split into; 1 if it is not split. */
  tableCount: number
  /** The tables' names, from table 1. A table without a name has an empty string, or no entry. */
  tableNames: readonly string[]
  /** `current` and `speakerId` belong to table 1. Use `tableStateOf` to read them for any table. */
  current: Current | null
  speakerId: Id | null
  /** The state of table 2 and higher, by table number. */
  otherTables: ReadonlyMap<Id, TableState>
  topics: ReadonlyMap<Id, Topic>
  /** The ballots by participant id. Votes on removed topics remain, but do not count. */
  ballots: ReadonlyMap<Id, Ballot>
  /** What happened to the votes of merged topics, by topic id and participant id. */
  merged: ReadonlyMap<Id, ReadonlyMap<Id, MergedVotes>>
  rounds: ReadonlyMap<Id, Round>
  lines: ReadonlyMap<Id, Line>
  participants: ReadonlyMap<Id, Participant>
  acts: ReadonlyMap<Id, Act>
}

export function newBoard(settings: Settings, createdAt: Instant): Board {
  return {
    version: 0,
    ...stageAndPermissionsOfPhase('collecting', 'before', settings),
    phase: 'collecting',
    sealed: false,
    settings,
    locked: false,
    lastAt: createdAt,
    closedAt: null,
    clock: null,
    lot: 0,
    codeNumber: 0,
    paperVoters: 0,
    speakerId: null,
    deputy: null,
    tableCount: 1,
    tableNames: [],
    current: null,
    otherTables: IDLE_TABLES,
    topics: new Map(),
    ballots: new Map(),
    merged: new Map(),
    rounds: new Map(),
    lines: new Map(),
    participants: new Map(),
    acts: new Map(),
  }
}

/**
 * The board's stage in a phase, and whether people can propose and vote. The collecting phase keeps the current stage,
 * and allows voting only before the meeting.
 */
export function stageAndPermissionsOfPhase(
  phase: Phase,
  stage: Stage,
  settings: Pick<Settings, 'earlyVoting' | 'topicsHidden'>,
): { stage: Stage; proposing: boolean; voting: boolean } {
  switch (phase) {
    case 'collecting':
      return { stage, proposing: true, voting: stage === 'before' && settings.earlyVoting && !settings.topicsHidden }
    case 'voting':
      return { stage: 'running', proposing: true, voting: true }
    case 'discussing':
      return { stage: 'running', proposing: true, voting: false }
    case 'closed':
      return { stage: 'closed', proposing: false, voting: false }
  }
}

/** Whether a topic has had time in the discussion, even if it was parked or put back on the list since. */
export function hasRun({ spentMs }: { spentMs: number }): boolean {
  return spentMs > 0
}

/** Whether the votes are final in this phase. */
export function votingHasEnded(phase: Phase): boolean {
  return phase === 'discussing' || phase === 'closed'
}

/**
 * Whether votes are secret for everyone now, including the moderator. Votes before the meeting are public. Hidden
 * votes stay hidden until voting has ended, even if the board goes back to collecting topics.
 */
export function votesAreHidden(board: Pick<Board, 'stage' | 'phase' | 'voting' | 'sealed' | 'settings'>): boolean {
  if (!board.settings.votesHidden) return false
  return (board.stage === 'running' && board.voting) || (board.sealed && !votingHasEnded(board.phase))
}

/**
 * Whether only the author and moderators may read this topic now. That is so before the meeting's first vote, if the
 * board hides topics until then. Carried-over topics are never secret, since they are already known.
 */
export function isHiddenUntilVoting(
  { stage, settings }: { stage: Stage; settings: Pick<Settings, 'topicsHidden'> },
  { carried }: { carried?: unknown } = {},
): boolean {
  return settings.topicsHidden && stage === 'before' && !carried
}

/** Whether only moderators may learn now who proposed topics. */
export function authorsAreHidden({ phase, settings }: Pick<Board, 'phase' | 'settings'>): boolean {
  return settings.authorsHidden && !votingHasEnded(phase)
}

/** Whether other participants see now who proposed this topic. */
export function isAuthorShown(board: Pick<Board, 'stage' | 'phase' | 'settings'>, topic: Topic): boolean {
  if (topic.anonymous || board.settings.chathamHouse) return false
  return !isHiddenUntilVoting(board, topic) && !authorsAreHidden(board)
}

/**
 * How many of their votes a participant has on topics that aren't discussed or removed. That includes hidden topics, whose
 * votes `votesLeftOf` counts as free.
 */
export function votesSpent(board: Pick<Board, 'ballots' | 'topics'>, participantId: Id): number {
  let spent = 0
  for (const [topicId, votes] of board.ballots.get(participantId) ?? []) {
    const topic = findTopic(board, topicId)
    if (topic && topic.status !== 'discussed') spent += votes
  }
  return spent
}

/** The length in seconds of a topic's nth timebox, counted from 1. `ladder` lists the lengths; its last one repeats. */
export function timeboxSeconds(ladder: readonly number[], number: number): number {
  return ladder[Math.min(number, ladder.length) - 1] ?? 300
}

/** A topic by id, unless it was removed. */
export function findTopic(board: Pick<Board, 'topics'>, topicId: Id): Topic | undefined {
  const topic = board.topics.get(topicId)
  return topic?.status === 'removed' ? undefined : topic
}

/** A line by id, unless it or its topic was removed. */
export function findLine(board: Pick<Board, 'topics' | 'lines'>, lineId: Id): Line | undefined {
  const line = board.lines.get(lineId)
  return line && !line.removed && (line.topicId === null || findTopic(board, line.topicId)) ? line : undefined
}

// Each author's takeaway, cached per board state, since it is looked up for every connected client.
const takeawayCache = new WeakMap<Board['lines'], ReadonlyMap<Id, Line>>()

/** A participant's takeaway in the closing round. If they also added one as a guest, returns the later of the two. */
export function findClosingTakeaway({ lines }: Pick<Board, 'lines'>, participantId: Id): Line | undefined {
  let byAuthor = takeawayCache.get(lines)
  if (!byAuthor) {
    const closing = [...lines.values()].filter(({ topicId, removed }) => topicId === null && !removed)
    byAuthor = new Map(closing.map((line) => [line.authorId, line]))
    takeawayCache.set(lines, byAuthor)
  }
  return byAuthor.get(participantId)
}

/**
 * Whether a moderator removed this participant, who can then be readmitted. False for the other removed participants:
 * guests who became members, and people who left the community.
 */
export function isRemovedByModerator({ removedAt, personId, name }: Participant): boolean {
  return removedAt !== null && (personId !== null || name !== '')
}

/** Finds a member's participant record on this board, even if they were removed from the board. */
export function findParticipantByPersonId(board: Pick<Board, 'participants'>, personId: Id): Participant | undefined {
  for (const participant of board.participants.values()) if (participant.personId === personId) return participant
  return undefined
}
