import type { BoardCommand } from '#domains/board/model/schema'

type CommandType = BoardCommand['type']

/** Who may send a command, when, and how it is handled. */
type Access = {
  /** Who may send the command. `table` means moderators and, in a split room, also the people at that table. */
  by: 'participants' | 'table' | 'moderators'
  /** The command is recorded in the moderator log, where most can be undone. */
  logged?: true
  /** The command also works on a closed board. */
  closed?: true
  /** Moderators may send the command at any time, even without joining the board. */
  anytime?: true
  /** Moderators may also send it to the board of a canceled event. */
  canceled?: true
  /** Participants may still send it to a resting board (see `isResting`), to withdraw their own text. */
  resting?: true
  /**
   * Its log entry can't be undone, and Undo either goes on to the entry before it (`skip`) or offers nothing (`stop`). A
   * command that replaces or deletes texts needs this, since the log keeps none.
   */
  noUndo?: 'skip' | 'stop'
  /** Sending it doesn't count as taking part in the meeting. */
  noAttendance?: true
  /** A page may send it by itself, so it is no sign that a person is there. */
  automatic?: true
  /**
   * The event is locked before the board (rule 1 in docs/architecture.md). A command needs this if it or a trigger may
   * write to the event or the notes. Saving notes locks the notes, then the board, so without it the two could deadlock.
   */
  locksEvent?: true
}

const ACCESS = {
  propose: { by: 'participants' },
  'carry-in': { by: 'participants' },
  // Logged only when a moderator changes a title, in decide/decide.ts.
  'edit-topic': { by: 'participants', noUndo: 'skip' },
  'withdraw-topic': { by: 'participants', resting: true },
  'remove-topic': { by: 'moderators', logged: true },
  'offer-intro': { by: 'participants' },
  'withdraw-intro': { by: 'participants' },
  'park-topic': { by: 'moderators', logged: true },
  'unpark-topic': { by: 'moderators', logged: true },
  'return-topic': { by: 'moderators', logged: true },
  'move-topic': { by: 'moderators', logged: true },
  'merge-topics': { by: 'moderators', logged: true },
  'unmerge-topic': { by: 'moderators', logged: true },
  'drop-topic': { by: 'moderators', logged: true, closed: true, anytime: true, canceled: true },
  'carry-topic': { by: 'moderators', logged: true, closed: true, anytime: true, canceled: true },
  rate: { by: 'participants', closed: true },
  'set-takeaway': { by: 'participants', closed: true, locksEvent: true },
  'remove-takeaway': { by: 'participants', closed: true, resting: true, locksEvent: true },
  'add-topic-takeaway': { by: 'participants', closed: true },
  'change-name': { by: 'participants', closed: true },

  vote: { by: 'participants' },
  unvote: { by: 'participants' },
  // An early voter's page sends this when it opens.
  'set-done': { by: 'participants', noAttendance: true, automatic: true },
  'fresh-ballots': { by: 'moderators', logged: true },
  'set-paper-voters': { by: 'moderators', logged: true },
  'set-paper-votes': { by: 'moderators', logged: true },

  'set-phase': { by: 'moderators', logged: true, locksEvent: true },
  reopen: { by: 'moderators', logged: true, closed: true, anytime: true, canceled: true, locksEvent: true },
  'start-over': {
    by: 'moderators',
    logged: true,
    closed: true,
    anytime: true,
    noUndo: 'stop',
    noAttendance: true,
    locksEvent: true,
  },
  'start-clock': { by: 'moderators', logged: true },
  'stop-clock': { by: 'moderators', logged: true },
  'change-settings': { by: 'moderators', logged: true, locksEvent: true },
  'lock-board': { by: 'moderators', logged: true },
  'unlock-board': { by: 'moderators', logged: true },
  'take-over': { by: 'participants', logged: true },
  'renew-code': { by: 'moderators', logged: true, closed: true },
  // Closing can be undone too.
  undo: { by: 'table', closed: true, locksEvent: true },

  // People choose tables afterwards. To reverse it, set the number of tables again.
  'set-tables': { by: 'moderators', logged: true, noUndo: 'stop' },
  'name-table': { by: 'moderators', logged: true, noUndo: 'skip' },
  sit: { by: 'participants' },
  'start-topic': { by: 'table', logged: true },
  'pause-timebox': { by: 'table', logged: true },
  'resume-timebox': { by: 'table', logged: true },
  'extend-timebox': { by: 'table', logged: true },
  'end-timebox': { by: 'table', logged: true },
  'continue-topic': { by: 'table', logged: true },
  'finish-topic': { by: 'table', logged: true },
  'next-topic': { by: 'table', logged: true },
  'hold-outcome': { by: 'table', logged: true },
  thumb: { by: 'participants' },
  'raise-hand': { by: 'participants' },
  'lower-hand': { by: 'participants' },
  // Not logged: it is so frequent that it would always be the action that Undo reverts.
  'call-on': { by: 'table' },

  'add-line': { by: 'participants', closed: true },
  'edit-line': { by: 'participants', closed: true, locksEvent: true },
  'remove-line': { by: 'participants', closed: true, resting: true, locksEvent: true },

  // Only for those who read private notes: onlookers.ts checks that.
  'let-in': { by: 'participants', logged: true, closed: true, noUndo: 'skip' },
  'turn-down': { by: 'moderators', logged: true, closed: true, noUndo: 'skip' },
  'remove-participant': { by: 'moderators', logged: true, closed: true },
  'readmit-participant': { by: 'moderators', logged: true, closed: true },
  'make-moderator': { by: 'moderators', logged: true },
  'end-moderator': { by: 'moderators', logged: true },
  hide: { by: 'moderators', logged: true, anytime: true, canceled: true },
  restore: { by: 'moderators', logged: true, anytime: true, canceled: true },
} as const satisfies Record<CommandType, Access>

export const accessTo = (type: CommandType): Access => ACCESS[type]

export function commandTypesWhere(matches: (access: Access) => unknown): CommandType[] {
  return (Object.keys(ACCESS) as CommandType[]).filter((type) => matches(ACCESS[type]))
}

export type LoggedCommand = Extract<
  BoardCommand,
  { type: { [T in CommandType]: (typeof ACCESS)[T] extends { logged: true } ? T : never }[CommandType] }
>

export function isRecordedInModeratorLog(command: BoardCommand): command is LoggedCommand {
  return accessTo(command.type).logged === true
}
