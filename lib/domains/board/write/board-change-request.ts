import { createHash } from 'node:crypto'
import type { Claim } from '#domains/board/context/guest-cookie'
import type { JoinCommand, SystemCommand } from '#domains/board/decide/people'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Hideable, Id } from '#domains/board/model/state'
import { accessTo } from '#domains/board/rules/access'
import { earlierTopicKey, type Sources } from '#domains/board/rules/carry-over'
import { countedIdsForThumbVote } from '#domains/board/rules/thumb-vote'
import type { Identity } from '#domains/board/store/identities'
import { isAdmissionCode } from './admission-code.ts'

/** A request to change a board: a command, joining, the sign-in of a guest, or a timer that is due. */
export type BoardRequest =
  /** `from` is the sender's IP address, for the rate limit on guests. */
  | { type: 'command'; claim: Claim; command: BoardCommand; from?: string | undefined }
  | {
      type: 'join'
      claim: Claim
      id: Id
      name: string
      member?: true | undefined
      watching?: true | undefined
      again?: true | undefined
      merge?: true | undefined
      keepName?: true | undefined
      code?: string | undefined
      browser: string | null
    }
  | { type: 'claim'; claim: Claim }
  | { type: 'due'; command: DueCommand }

/** The commands that timers send. `countedIds` is added to `time-up` later, while the board is locked. */
export type DueCommand =
  | Omit<Extract<SystemCommand, { type: 'time-up' }>, 'countedIds'>
  | Extract<SystemCommand, { type: 'round-up' | 'outcome-due' | 'moderator-back' | 'meeting-started' }>

/** An audit log entry for a moderator who hid, restored or removed someone else's content. */
export type ContentModeration = {
  personId: Id
  act: 'words-hidden' | 'words-restored' | 'words-removed'
  what: Hideable
}

/** The audit log entry for a moderator's command, or null. Removing their own topic or line needs none. */
export function moderationAuditEntryOf(
  command: BoardCommand,
  { topics, lines }: Pick<Board, 'topics' | 'lines'>,
  by: Id | null,
): Omit<ContentModeration, 'personId'> | null {
  switch (command.type) {
    case 'hide':
      return { act: 'words-hidden', what: command.what }
    case 'restore':
      return { act: 'words-restored', what: command.what }
    case 'remove-topic':
      return topics.get(command.topicId)?.authorId === by ? null : { act: 'words-removed', what: 'topic' }
    case 'remove-line':
      return lines.get(command.lineId)?.authorId === by ? null : { act: 'words-removed', what: 'line' }
    case 'remove-participant':
      return { act: 'words-removed', what: 'person' }
    default:
      return null
  }
}

export function joinCommandOf(
  boardId: Id,
  { codeNumber }: Pick<Board, 'codeNumber'>,
  who: Identity | null,
  {
    id,
    participantId,
    name,
    code: typed,
    listed,
  }: { id: Id; participantId: Id; name: string; code?: string | undefined; listed: boolean },
): JoinCommand {
  const isRight = typed !== undefined && isAdmissionCode(boardId, codeNumber, typed)
  const code = typed === undefined ? {} : { code: isRight ? ('right' as const) : ('wrong' as const) }
  const welcome = {
    moderator: who?.moderator === true,
    going: who?.going === true,
    checkedIn: who?.checkedIn === true,
    ...code,
  }
  const personId = who?.personId ?? null
  return {
    type: 'join',
    id,
    participantId,
    personId,
    name: who?.name ?? name,
    unlisted: !listed,
    welcome,
    ...hiddenNameField(who),
  }
}

/** An anonymous topic's sender must have joined earlier: a name that appears with the topic would reveal its author. */
export function addsAnonymousTopic(command: BoardCommand, who: Identity | null, sources: Sources): boolean {
  if (command.type === 'propose') return command.anonymous === true
  if (command.type !== 'carry-in') return false
  const source = sources.get(earlierTopicKey({ boardId: command.fromBoardId, topicId: command.fromTopicId }))
  return source?.anonymous === true && who !== null && !who.seat && source.personId === who.personId
}

/** The id by which a retry is recognized. Null for a guest's sign-in, which needs none. */
export function requestIdOf(request: BoardRequest): Id | null {
  if (request.type === 'claim') return null
  return request.type === 'join' ? request.id : request.command.id
}

/** A hash of a command's body, regardless of the order of its fields. A retry has the same hash. */
export function commandHashOf(body: object): string {
  const sorted = JSON.stringify(Object.entries(body).toSorted(([a], [b]) => (a < b ? -1 : 1)))
  return createHash('sha256').update(sorted).digest('base64url')
}

/** The `hidden` field for a command, if an organizer has hidden this person's name on all boards. */
export function hiddenNameField(who: Identity | null): { hidden?: true } {
  return who?.nameHidden ? { hidden: true } : {}
}

/** Adds the people at the table to a `time-up` command, for the thumb vote's quorum. */
export function withCountedIds(command: DueCommand, board: Board, room: readonly Id[]): SystemCommand {
  return command.type === 'time-up'
    ? { ...command, countedIds: countedIdsForThumbVote(board, command.timeboxId, room) }
    : command
}

/** The topics of earlier boards that these requests may carry over, or restore by undo. */
export function earlierTopicRefsOf(
  requests: readonly BoardRequest[],
  { topics }: Pick<Board, 'topics'>,
): { boardId: Id; topicId: Id }[] {
  const commands = requests.flatMap((request) => (request.type === 'command' ? [request.command] : []))
  const coming = commands.flatMap((command) =>
    command.type === 'carry-in' ? [{ boardId: command.fromBoardId, topicId: command.fromTopicId }] : [],
  )
  if (!commands.some(({ type }) => type === 'undo')) return coming
  const live = new Set(coming)
  for (const { carried } of topics.values()) if (carried) live.add(carried)
  return [...live]
}

export function needsEventLock(request: BoardRequest): boolean {
  return request.type === 'command' && accessTo(request.command.type).locksEvent === true
}
