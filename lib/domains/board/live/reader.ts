import type { Claim } from '#domains/board/context/guest-cookie'
import { rowsOfAuthor } from '#domains/board/model/immutable-maps'
import { type Board, findClosingTakeaway, type Id, type Participant } from '#domains/board/model/state'
import { tableNumberOf, thumbVoteAtTable } from '#domains/board/model/tables'
import { countRemovedTopics, remainingLineQuotaOf } from '#domains/board/rules/limits'
import { moderatesThisBoard, seesCode, type ViewKind, viewKind } from '#domains/board/rules/policy'
import { boardAsSeatKnowsIt } from '#domains/board/rules/seat'
import { votesLeftOf } from '#domains/board/rules/votes'
import type { Identity } from '#domains/board/store/identities'
import { ownChathamHouseItemIds } from '#domains/board/view/chatham-house'
import { hiddenTextsCacheKey } from '#domains/board/view/hidden-texts'
import { ownWithheldLinesOf } from '#domains/board/view/lines'
import { secretTopicsCacheKey } from '#domains/board/view/secret-topics'
import { type Me, privateViewOfParticipant } from '#domains/board/view/view'
import { admissionCode } from '#domains/board/write/admission-code'
import { attendeeOf, seatBrowserOf } from '#domains/board/write/identity-of-claim'
import { encodeFrame, type StreamEndReason } from './server-sent-events.ts'

/** The output of a stream. `backlog` is how many bytes the client has not received yet; `drop` discards them. */
export type Sink = { write(bytes: Uint8Array): void; backlog(): number; end(): void; drop(): void }

/** The viewer of a board: their cookies, and the person behind their session or seat. */
export type Viewer = Claim & { who: Identity | null }

/** What a viewer may see and do on a board. `participant` is set if they have joined. */
export type ViewerAccess = {
  kind: ViewKind
  moderator: boolean
  checkedIn: boolean
  seesCode: boolean
  participant: Participant | undefined
  seatBrowser: string | null
}

/** How many bytes a reader may fall behind before it is disconnected. The client reconnects and resumes. */
const maxBacklogBytes = 64 * 1024

/**
 * What a viewer may see and do. The guest cookie counts only until the guest signs in.
 * @param over - whether the meeting has ended, even if its board is still open
 */
export function viewerAccessOf(board: Board, viewer: Viewer, over: boolean): ViewerAccess {
  const { who, guest } = viewer
  const id = who ? participantIdsByPersonId(board).get(who.personId) : guest
  const found = id ? board.participants.get(id) : undefined
  const participant = who || found?.personId === null ? found : undefined

  const seatBrowser = seatBrowserOf(viewer, who)
  const moderator = who?.moderator === true || moderatesThisBoard(board, participant, seatBrowser)
  const checkedIn = who?.checkedIn === true
  const standing = { ...attendeeOf(who, participant), moderator, membersOnly: who?.membersOnly === true }
  const kind = viewKind(board, standing, over)

  return { participant, moderator, checkedIn, kind, seesCode: seesCode(board.settings, standing), seatBrowser }
}

/** What only this viewer sees, such as their own votes. Null if they have not joined. */
export function privateViewOf(boardId: Id, board: Board, access: ViewerAccess): Me | null {
  const { participant, moderator, checkedIn } = access
  if (!participant) return null

  const known = boardForPrivateView(board, access)
  const me = privateViewOfParticipant(known, participant.id, moderator, checkedIn)
  if (!me) return null

  const lines = ownWithheldLinesOf(known, participant.id, access.kind)
  return {
    ...me,
    ...(lines.length > 0 && { lines }),
    ...(access.seesCode && { code: admissionCode(boardId, board.codeNumber) }),
    ...(me.rating !== participant.rating && { ratedElsewhere: true }),
  }
}

function boardForPrivateView(board: Board, { participant, seatBrowser }: ViewerAccess): Board {
  if (!participant || !seatBrowser) return board

  // A private view needs no other participant, and copying them all for each client would be slow in a full room.
  const participants = new Map([[participant.id, participant]])
  return boardAsSeatKnowsIt({ ...board, participants }, participant.id, seatBrowser)
}

/** Whether a connected client is a moderator of the event or of this board. Acting moderators don't count. */
export function isModerator({ access, viewer }: Pick<Reader, 'access' | 'viewer'>): boolean {
  return viewer.who?.moderator === true || (access.participant?.moderates === true && !access.seatBrowser)
}

const memberIds = new WeakMap<Board['participants'], ReadonlyMap<Id, Id>>()

function participantIdsByPersonId({ participants }: Board): ReadonlyMap<Id, Id> {
  const known = memberIds.get(participants)
  if (known) return known

  const ids = new Map<Id, Id>()
  for (const { id, personId } of participants.values()) if (personId !== null) ids.set(personId, id)
  memberIds.set(participants, ids)
  return ids
}

/** One client's open stream of a board. */
export class Reader {
  viewer: Viewer
  access: ViewerAccess
  readonly #sink: Sink
  #allowance = maxBacklogBytes
  #sources: unknown[] = []
  #me = ''

  constructor(viewer: Viewer, access: ViewerAccess, sink: Sink) {
    this.viewer = viewer
    this.access = access
    this.#sink = sink
  }

  /** Sends one of the stream's initial messages, which do not count against the limit on unsent bytes. */
  begin(bytes: Uint8Array): void {
    this.#allowance += bytes.byteLength
    this.#sink.write(bytes)
  }

  /** Sends a frame. False if the reader was too far behind and was disconnected instead. */
  send(bytes: Uint8Array): boolean {
    if (this.#sink.backlog() <= this.#allowance) {
      this.#sink.write(bytes)
      return true
    }

    this.#sink.drop()
    return false
  }

  bye(reason: StreamEndReason): void {
    this.#sink.write(encodeFrame('bye', { reason }))
    this.#sink.end()
  }

  /**
   * Encodes the participant's private view as a `me` frame. Returns null if that view has not changed. The view's
   * inputs are compared first, so that an unchanged view is usually not computed.
   */
  privateViewFrame(boardId: Id, wholeBoard: Board): Uint8Array | null {
    const board = boardForPrivateView(wholeBoard, this.access)
    const id = this.access.participant?.id
    const { moderator } = this.access

    const round = thumbVoteAtTable(board, tableNumberOf(this.access.participant))
    const ballot = id ? board.ballots.get(id) : undefined
    const left = id
      ? [
          rowsOfAuthor(board.topics, id)
            .map((topic) => topic.id)
            .join(),
          remainingLineQuotaOf(board, id, moderator),
          votesLeftOf(board, id),
          hiddenTextsCacheKey(board, id),
          secretTopicsCacheKey(board, id),
          ownChathamHouseItemIds(board, id).join(),
          findClosingTakeaway(board, id),
          JSON.stringify(ownWithheldLinesOf(board, id, this.access.kind)),
        ]
      : []

    // Compare the number of removed topics rather than `board.topics`. Otherwise each new topic would make every
    // client's private view be computed again.
    const removed = countRemovedTopics(board.topics)
    const sources = [
      this.access.participant,
      ballot,
      board.merged,
      board.settings,
      round,
      moderator,
      this.access.checkedIn,
      this.access.seesCode,
      board.codeNumber,
      removed,
      ...left,
    ]
    if (this.#me && sources.every((source, index) => source === this.#sources[index])) return null
    this.#sources = sources

    const me = privateViewOf(boardId, wholeBoard, this.access)
    const text = JSON.stringify(me)
    if (text === this.#me) return null

    this.#me = text
    return encodeFrame('me', { version: board.version, me })
  }
}
