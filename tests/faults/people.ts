import { guestSetCookieHeaderOf } from '#domains/board/context/guest-cookie'
import type { Board, Id } from '#domains/board/model/state'
import { readBoard } from '#domains/board/store/read'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { meetingRow, timesInUtc } from '#tests/support/community/meeting'

/** The role of a client. A `turncoat` is a guest who signs in halfway; a `stranger` has not joined. */
export type Role = 'moderator' | 'member' | 'guest' | 'turncoat' | 'stranger'

/** A client's cookies and the ids behind them. */
export type Person = {
  role: Role
  personId: Id | null
  sessionId: Id | null
  session: string | null
  guestId: Id | null
  guest: string | null
}

/** Creates an event in progress, with its board. */
export async function aBoard(now: number = Date.now()): Promise<Id> {
  const { id } = await db().event.create({
    data: meetingRow(timesInUtc(new Date(now - 1_800_000), 7_200_000)),
  })
  await createBoardIfMissing(db(), id, true)
  return id
}

/** A closed board of an earlier event, and its topics that were not discussed. */
export type Earlier = { boardId: Id; topics: readonly Id[] }

/** Creates a board a month ago with this many undiscussed topics, which anyone may carry over. */
export async function anEarlierBoard(topics: number): Promise<Earlier> {
  const at = new Date(Date.now() - 30 * 86_400_000)
  const { id: boardId } = await db().event.create({
    data: meetingRow(timesInUtc(at, 0)),
  })
  await createBoardIfMissing(db(), boardId, true)
  const authorId = newId()
  await db().participant.create({ data: { boardId, id: authorId, name: 'Somebody', joinedAt: at } })
  const rows = Array.from({ length: topics }, (_, number) => ({
    ...{ boardId, id: newId(), authorId, title: `What stayed ${number}`, details: '' },
    ...{ position: number + 1, proposedAt: at },
  }))
  await db().topic.createMany({ data: rows })
  const closed = { stage: 'closed', phase: 'closed', proposing: false, voting: false, closedAt: at } as const
  await db().board.update({ where: { id: boardId }, data: closed })
  return { boardId, topics: rows.map(({ id }) => id) }
}

/** The current state of a board in the database. */
export async function boardNow(boardId: Id): Promise<Board> {
  const found = await readBoard(db(), boardId)
  if (!found) throw new Error('The board does not exist.')
  return found.board
}

/** Creates a client of this role for a board; `id` is a guest's id. It has not joined yet. */
export async function aPerson(role: Role, name: string, boardId: Id, id: Id = newId()): Promise<Person> {
  const signedIn = role !== 'guest' && role !== 'stranger'
  const { personId, sessionId } = signedIn ? await aSession(role, name, boardId) : { personId: null, sessionId: null }
  const guestId = role === 'guest' || role === 'turncoat' ? id : null
  return {
    role,
    personId,
    sessionId,
    session: sessionId === null ? null : cookieIn(await sessionCookie(sessionId)),
    guestId,
    guest: guestId === null ? null : cookieIn(guestSetCookieHeaderOf(boardId, guestId)),
  }
}

async function aSession(role: Role, name: string, boardId: Id): Promise<{ personId: Id; sessionId: Id }> {
  const [personId, sessionId] = [newId(), newId()]
  await db().person.create({ data: { id: personId, email: `${personId}@example.org`, name, role: 'member' } })
  const expiresAt = new Date(Date.now() + 3_600_000)
  await db().session.create({ data: { id: sessionId, personId, userAgent: 'faults', expiresAt } })
  if (role === 'moderator') await db().eventModerator.create({ data: { eventId: boardId, personId } })
  return { personId, sessionId }
}

function cookieIn(line: string): string {
  return line.split(';')[0] ?? ''
}
