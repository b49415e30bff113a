import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { privateViewOf, viewerAccessOf } from '#domains/board/live/reader'
import type { Id } from '#domains/board/model/state'
import { readIdentities } from '#domains/board/store/identities'
import { readBoard, type StoredBoard } from '#domains/board/store/read'
import { viewBoard } from '#domains/board/view/view'
import { db } from '#lib/db/client'
import { clientsHoldTheView, type Holding } from '#tests/faults/checks/held'
import { nothingIsOverdue } from '#tests/faults/checks/tables'
import type { Client } from '#tests/faults/client'
import { keyOf, rowsById, sayingOf } from '#tests/faults/history'
import { boardNow } from '#tests/faults/people'
import { worksAtBoth } from '#tests/faults/recovered'
import type { Site } from '#tests/faults/site'
import { readLog } from './check-results.ts'

/** Time in ms for all clients to reconnect and show the latest state. */
const REST_MS = 120_000
const LOOK_MS = 250
const LOOKS_A_TRY = 40

/**
 * Checks the recovery after the last fault. Every client must show the state in the database, first for open boards, then
 * for closed ones, which no timer changes. No timer may be overdue.
 * Both processes must accept commands for all boards and broadcast the changes.
 * Clients that missed a response must get it. Fails after two minutes.
 */
export async function comeToRest(site: Site, clients: readonly Client[], boards: readonly Id[]): Promise<string[]> {
  const breaches: string[] = []
  for (const boardId of boards) breaches.push(...(await bringTo('open', clients, boardId)))
  // Clients that signed in halfway reconnect with their session.
  for (const { follower, person } of clients) if (person.role === 'turncoat') follower.comeBack(true)
  breaches.push(...(await allHold(clients, boards)))
  for (const boardId of boards) {
    breaches.push(...(await worksAtBoth(site, moderatorOf(clients, boardId), Date.now() + REST_MS)))
    breaches.push(...(await bringTo('closed', clients, boardId)))
  }
  breaches.push(...(await allHold(clients, boards)))
  await hearAgain(clients, boards)
  return breaches
}

async function allHold(clients: readonly Client[], boards: readonly Id[]): Promise<string[]> {
  const end = Date.now() + REST_MS
  for (let look = 0; ; look++) {
    // Not every time: on a busy machine, clients that are still connecting would start over forever.
    if (look % LOOKS_A_TRY === 0) for (const { follower } of clients) follower.comeBack()
    await wait(LOOK_MS)
    const breaches: string[] = []
    for (const boardId of boards) {
      const some = clients.filter((client) => client.boardId === boardId)
      breaches.push(...clientsHoldTheView(await holdingsOf(boardId, some)))
      breaches.push(...nothingIsOverdue(await boardNow(boardId), Date.now()))
    }
    if (breaches.length === 0 || Date.now() > end) return breaches
  }
}

/** For each client of a board: the state that it shows, and the one that it should show according to the database. */
async function holdingsOf(boardId: Id, clients: readonly Client[]): Promise<Holding[]> {
  const found = (await readBoard(db(), boardId)) as StoredBoard
  const sessions = clients.flatMap(({ sessionId }) => sessionId ?? [])
  const people = await readIdentities(db(), boardId, sessions)
  return clients.map(({ name, sessionId, person, follower }) => {
    const who = people.get(sessionId ?? '') ?? null
    const access = viewerAccessOf(found.board, { sessionId, who, guest: person.guestId }, found.over)
    const me = privateViewOf(boardId, found.board, access)
    const held = follower.store.server()
    const stage = `the ${found.board.stage === 'closed' ? 'closed' : 'open'} board`
    return {
      who: `${name} at ${stage}`,
      held,
      expected: { view: viewBoard(found.board, access.kind, found.status === 'cancelled'), me },
    }
  })
}

function moderatorOf(clients: readonly Client[], boardId: Id): Client {
  const moderator = clients.find((client) => client.boardId === boardId && client.person.role === 'moderator')
  if (!moderator) throw new Error('The board has no moderator.')
  return moderator
}

/** Closes or reopens a board as its moderator. All other clients have stopped acting. */
async function bringTo(stage: 'open' | 'closed', clients: readonly Client[], boardId: Id): Promise<string[]> {
  const moderator = moderatorOf(clients, boardId)
  const end = Date.now() + REST_MS
  const said: string[] = []
  for (let tries = 0; tries < 10; tries++) {
    const board = await boardNow(boardId)
    if ((board.stage === 'closed') === (stage === 'closed')) return []
    const { undoable } = viewBoard(board, 'moderator')
    const closing = { type: 'set-phase', phase: 'closed' }
    const order = stage === 'closed' ? closing : { type: 'undo', actId: undoable }
    said.push(JSON.stringify(await moderator.insistOn({ id: randomUUID(), ...order }, 0, end)))
  }
  return [`board ${boardId} does not come to be ${stage}: ${said.at(-1)}`]
}

/** Sends accepted commands again if a response was lost. */
async function hearAgain(clients: readonly Client[], boards: readonly Id[]): Promise<void> {
  const end = Date.now() + REST_MS
  const logs = await Promise.all(boards.map(readLog))
  const rows = rowsById(logs.flat())
  const all = clients.map(async (client) => {
    for (const sent of [...client.sent]) {
      const row = rows.get(keyOf(sent.boardId, sent.id))
      const unheard = sent.attempts.some((one) => sayingOf(one) === 'open')
      // Commands that a moderator sent before joining have no participant, so a retry is not recognized.
      if (unheard && row?.participantId) await client.askAgain(sent, end)
    }
  })
  await Promise.all(all)
}
