import type {
  Carried,
  Hideable,
  Id,
  Instant,
  LineKind,
  Outcome,
  Phase,
  PhaseClock,
  Settings,
  Stage,
  ThumbValue,
  Timebox,
  UndoData,
} from './state.ts'

type PlainEvent =
  | { type: 'joined'; participantId: Id; personId: Id | null; name: string; unlisted?: true }
  | { type: 'guest-claimed'; participantId: Id; personId: Id; name: string }
  | { type: 'guest-merged'; guestId: Id; participantId: Id }
  | { type: 'votes-moved'; guestId: Id; participantId: Id }
  | { type: 'guest-renamed'; participantId: Id; name: string }
  | { type: 'attended' | 'attended-early' | 'attendance-taken-back' | 'listed'; participantId: Id }
  | { type: 'let-in' | 'turned-down'; participantId: Id }
  | { type: 'belonging-noted'; participantId: Id; belongs: boolean }
  /** Updates `Participant.writtenIn`. Without a browser, it removes the keys. */
  | { type: 'written-in'; participantId: Id; keys: readonly string[]; browser?: string | null }
  | { type: 'participant-removed'; participantId: Id }
  | { type: 'participant-forgotten'; participantId: Id }
  | { type: 'participant-readmitted'; participantId: Id }
  | { type: 'moderator-made' | 'moderator-ended'; participantId: Id }
  | { type: 'deputy-set'; deputyId: Id | null }
  | { type: 'board-locked' | 'board-unlocked' | 'code-renewed' }
  | { type: 'settings-changed'; settings: Partial<Settings> }
  | TopicProposed
  | { type: 'topic-edited'; topicId: Id; title: string; details: string; takenBack?: true }
  | { type: 'topic-removed'; topicId: Id; withdrawn: boolean }
  | { type: 'topic-parked' | 'topic-unparked'; topicId: Id }
  /** Both put a topic back on the list: one that was discussed, and one that is running. */
  | { type: 'topic-returned' | 'start-taken-back'; topicId: Id }
  | { type: 'intro-offered'; topicId: Id; participantId: Id }
  | { type: 'intro-withdrawn'; topicId: Id }
  | { type: 'topic-dropped' | 'topic-carried'; topicId: Id }
  | { type: 'rated'; participantId: Id; value: number }
  | { type: 'topic-moved'; topicId: Id; beforeId: Id | null }
  /** `paperReleased` counts the paper votes that were not moved, because the target topic would exceed its limit. */
  | { type: 'topics-merged'; topicId: Id; intoId: Id; paperReleased?: number }
  /** If `whole` is set, unmerging also restores the votes that the merge refunded. Older logs lack this field. */
  | { type: 'topic-unmerged'; topicId: Id; whole?: true }
  | { type: 'voted'; topicId: Id; participantId: Id }
  | { type: 'unvoted'; topicId: Id; participantId: Id }
  | { type: 'cancellation-noted'; participantId: Id; hadCanceled: boolean }
  | { type: 'done-set'; participantId: Id; done: boolean }
  | { type: 'ballots-renewed' | 'votes-sealed' | 'attendance-cleared' | 'early-attendance-cleared' }
  | { type: 'paper-voters-set'; count: number }
  | { type: 'paper-votes-set'; topicId: Id; votes: number }
  | { type: 'clock-started'; clock: PhaseClock }
  | { type: 'clock-stopped' }
  /** `lot` is the new seed for breaking ties, and `byVotes` discards the manual order. Older logs lack both fields. */
  | { type: 'phase-set'; phase: Phase; stage: Stage; proposing: boolean; voting: boolean; lot?: number; byVotes?: true }
  | { type: 'started-over' }
  | { type: 'tables-set'; count: number }
  | { type: 'table-named'; number: number; name: string }
  | { type: 'sat'; participantId: Id; table: number }
  | TableEvent
  | ({ type: 'line-added'; lineId: Id; topicId: Id | null; authorId: Id; position: number } & LineContent)
  | ({ type: 'line-edited'; lineId: Id } & LineContent)
  | { type: 'line-removed'; lineId: Id }
  | { type: 'line-taken'; lineId: Id }
  | { type: 'hand-raised' | 'hand-lowered'; participantId: Id }
  | { type: 'hidden'; what: Hideable; targetId: Id }
  | { type: 'restored'; what: Hideable; targetId: Id }

/** The board events that concern one table of a split room. A missing `table` means table 1. */
type TableEvent = { table?: number } & (
  | { type: 'topic-started'; topicId: Id; timebox: Timebox }
  | { type: 'timebox-paused'; leftMs: number }
  | { type: 'timebox-resumed'; endsAt: Instant }
  | { type: 'timebox-extended'; byMs: number }
  | {
      type: 'round-opened'
      roundId: Id
      topicId: Id
      headCount: number
      countedIds?: readonly Id[]
      endsAt?: Instant | null
    }
  | { type: 'round-closed'; roundId: Id; outcome: Outcome; actsAt: Instant | null }
  | { type: 'outcome-held'; roundId: Id }
  | { type: 'thumb-raised'; roundId: Id; participantId: Id; value: ThumbValue }
  | { type: 'topic-continued'; topicId: Id; timebox: Timebox }
  /** With `noOvertime`, the time after the timebox's end doesn't count as discussion. */
  | { type: 'topic-finished'; topicId: Id; discussedOrder: number; noOvertime?: true }
  | { type: 'floor-given'; participantId: Id | null }
)

type TopicProposed = {
  type: 'topic-proposed'
  topicId: Id
  authorId: Id
  anonymous?: boolean
  position: number
  title: string
  details: string
  carried?: Carried
  /** The votes that an imported topic had. */
  interest?: number
}
type Affected = { target: Id | null; others?: readonly Id[]; table?: number }
type LineContent = { kind: LineKind; text: string; ownerId?: Id | null; due?: string | null }

/**
 * The events of the moderator log. `acted` logs a moderator's action, and precedes that action's own events.
 * `undone` reverts an action. If the action was a pause, `endsAt` is the new end of the timebox. If `whole` is set,
 * later votes follow topics that the undo separates, and participants whom the undo removes lose their votes. Older
 * logs lack `whole` and `by`.
 */
type ModeratorLogEvent =
  | ({ type: 'acted'; actId: Id; kind: string; by: Id | null; undo: UndoData | null } & Affected)
  | { type: 'undone'; actId: Id; by?: Id | null; endsAt?: Instant; whole?: true }

/** One change to a board, including names and texts. Its time `at` is never before the previous event's. */
export type BoardEvent = (PlainEvent | ModeratorLogEvent) & { at: Instant }

type TextField = 'name' | 'title' | 'details' | 'text' | 'browser'
type WithoutTexts<E> = E extends unknown ? Omit<E, TextField> : never

/** An event as it is stored in the log: without names, texts and browsers, so that a person's data can be deleted. */
export type LoggedEvent = WithoutTexts<BoardEvent>

export function withoutNamesAndTexts(event: BoardEvent): LoggedEvent {
  const whole = { name: '', title: '', details: '', text: '', browser: null, ...event }
  const { name: _name, title: _title, details: _details, text: _text, browser: _browser, ...rest } = whole
  return rest as LoggedEvent
}
