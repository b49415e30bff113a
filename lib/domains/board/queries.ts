import type { Claim } from '#domains/board/context/guest-cookie'
import { serverNow, syncServerClock } from '#domains/board/context/server-time'
import { missedMeeting } from '#domains/board/decide/seat'
import { identifyNamedPerson, identifyViewer } from '#domains/board/live/batched-session-lookups'
import { privateViewOf, viewerAccessOf } from '#domains/board/live/reader'
import { findParticipantByPersonId, type Id, type Stage } from '#domains/board/model/state'
import { meetingHasOpened, occasionOf } from '#domains/board/rules/meeting-time'
import { apiViewKindOf } from '#domains/board/rules/policy'
import { countPeopleInRoom } from '#domains/board/rules/room'
import { seatNeedsSignIn } from '#domains/board/rules/seat'
import {
  findEventByJoinCode,
  readBoard,
  readConnectedParticipantIds,
  readParticipantsNotInPerson,
  readParticipantsOnCall,
  readQuorumParticipants,
  type StoredBoard,
} from '#domains/board/store/read'
import type { BoardPage } from '#domains/board/view/schemas'
import { viewBoard } from '#domains/board/view/view'
import { refuseNoSuchBoard } from '#domains/board/write/access-refusals'
import { normalizeBoardCode } from '#domains/board/write/admission-code'
import { participantsConnectedLocally } from '#domains/board/write/presence-tracker'
import { hideEarlyVotesIfDue, runDueTimers } from '#domains/board/write/timers'
import { maySeeEvent } from '#domains/events/policy'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { mergeSignedInGuest } from './commands.ts'

export type { BoardPage } from '#domains/board/view/schemas'

/**
 * Returns a board as this viewer sees it. First creates the board if it is missing, runs timers that are due, and
 * merges the viewer's guest participant into their member one if they have signed in since, unless the meeting is over.
 */
export async function getBoard(claim: Claim, boardId: Id): Promise<Result<BoardPage>> {
  const [existing, who, here] = await Promise.all([
    readBoard(db(), boardId),
    identifyViewer(boardId, claim),
    readConnectedParticipantIds(db(), boardId, participantsConnectedLocally(boardId)),
    syncServerClock(),
  ])
  const first = existing ?? (await createAndReadBoard(boardId, who?.organizer ?? false))
  if (!first || !maySeeEvent(who, first)) return refuseNoSuchBoard()

  const claimed = await mergeSignedInGuest(claim, who, boardId, first.board)
  const settled =
    (await runDueTimers(boardId, first.board, first.now)) ||
    (await hideEarlyVotesIfDue(boardId, first.board, first.meeting))
  const { board, status, joinCode, over } = claimed || settled ? ((await readBoard(db(), boardId)) ?? first) : first

  const access = viewerAccessOf(board, { ...claim, who }, over)
  const { kind } = access
  const room = board.phase === 'closed' ? null : await readQuorumParticipants(db(), boardId, here)
  const view = viewBoard(board, kind, status === 'cancelled')

  // This is from the guest list, which a moderator of only the board may not see.
  const marksCallers = who?.moderator && first.meeting.mode === 'hybrid'
  const listedIds = view.people.map(({ id }) => id)
  const onCall = marksCallers ? await readParticipantsOnCall(db(), boardId, listedIds) : null

  // At a hybrid event, who is absent after disconnecting shows who was on the call.
  const marksAbsent = marksCallers || first.meeting.mode !== 'hybrid'
  const absent = marksAbsent ? await readAbsent(boardId, listedIds, here) : []

  return ok({
    ...view,
    me: privateViewOf(boardId, board, access),
    kind: apiViewKindOf(kind),
    present: here.length,
    ...(room && { inRoom: countPeopleInRoom(board, new Set(room)) }),
    // The id of someone whom the list of people leaves out could be matched with their name later.
    here: [...new Set(here).intersection(new Set(listedIds))].toSorted(),
    ...(onCall && { onCall }),
    ...(absent.length > 0 && { absent }),
    now: serverNow(),
    going: who?.going === true,
    checkedIn: who?.checkedIn === true,
    joinCode,
  })
}

/** Those of `listedIds` who aren't connected. Someone in person has only locked their phone, and is left out. */
async function readAbsent(boardId: Id, listedIds: readonly Id[], here: readonly Id[]): Promise<Id[]> {
  const disconnected = [...new Set(listedIds).difference(new Set(here))]
  return disconnected.length > 0 ? readParticipantsNotInPerson(db(), boardId, disconnected) : []
}

/** The seat of a browser that isn't signed in. `name` is the guest's. */
export type BoardSeat = { name: string; state: 'named' | 'needs-sign-in' | 'admitted' }

/** Null if the browser has no seat, or if the board has closed without its guest. */
export async function getSeatOnBoard(claim: Claim, boardId: Id): Promise<BoardSeat | null> {
  const who = claim.seat && (await identifyNamedPerson(boardId, claim))
  if (!who?.seat) return null

  const { name, personId, seat } = who
  if (claim.seat?.browser) return { name, state: 'admitted' }

  const board = (await readBoard(db(), boardId))?.board
  if (!board) return null

  const here = findParticipantByPersonId(board, personId)
  if (missedMeeting(board, here, who.checkedIn)) return null
  return { name, state: seatNeedsSignIn(board, here, seat) ? 'needs-sign-in' : 'named' }
}

/** The name of the guest who joined in a member's browser, and whom the board has not merged. Otherwise null. */
export async function getGuestNameToMerge({ sessionId, guest }: Claim, boardId: Id): Promise<string | null> {
  if (!sessionId || !guest) return null

  const where = { boardId, id: guest, personId: null, removedAt: null }
  return (await db().participant.findFirst({ where, select: { name: true } }))?.name ?? null
}

/** The event's slug. Null if no event has this code, or if the event is a draft and the actor is not an organizer. */
export async function getSlugByJoinCode(actor: Actor, typed: string): Promise<string | null> {
  const event = await findEventByJoinCode(db(), normalizeBoardCode(typed).slice(0, 12))
  return event && maySeeEvent(actor, event) ? event.slug : null
}

/** A board's topics, for pages other than the board. `mine`: this member has voted for the topic. */
export type OpenTopics = {
  stage: Stage
  /** Whether the meeting is being held on this board now. */
  live: boolean
  proposing: boolean
  voting: boolean
  topics: { id: Id; title: string; position: number; votes?: number; mine: boolean }[]
  /** Number of topics that others may not read yet. */
  secret: number
}

/**
 * The topics in the public view of an event's board, without those that are hidden or that their author deleted on
 * leaving. Most votes first, if votes may be seen. Null if there is no board yet.
 * @param inAnyStatus - before the event, also lists topics that aren't waiting, as the API and emails do
 */
export async function getPublicTopicsOfEvent(
  actor: Actor,
  eventId: Id,
  { inAnyStatus = false } = {},
): Promise<OpenTopics | null> {
  const found = await readBoard(db(), eventId)
  if (!found || !maySeeEvent(actor, found)) return null
  const { board, status, meeting, now } = found
  const me = actor.kind === 'member' ? findParticipantByPersonId(board, actor.id) : undefined
  const ballot = me && board.ballots.get(me.id)
  const { stage, proposing, voting, topics } = viewBoard(board, 'public', status === 'cancelled')
  const isHeld = occasionOf(board, meeting, now) === 'meeting' && (meeting.hasTime || stage === 'running')
  const listsAll = inAnyStatus || meetingHasOpened(meeting, now)
  const listed = topics.filter((topic) => listsAll || topic.status === 'open')
  return {
    stage,
    live: status === 'published' && isHeld,
    proposing,
    voting,
    secret: listed.filter((topic) => topic.secret).length,
    topics: listed
      .filter((topic) => !topic.hidden && !topic.secret && !board.topics.get(topic.id)?.takenBack)
      .toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0))
      .map(({ id, title, position, votes }) => ({
        id,
        title,
        position,
        ...(votes !== undefined && { votes }),
        mine: ballot?.has(id) === true,
      })),
  }
}

async function createAndReadBoard(boardId: Id, byOrganizer: boolean): Promise<StoredBoard | null> {
  await createBoardIfMissing(db(), boardId, byOrganizer)
  return readBoard(db(), boardId)
}
