import { randomUUID } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import { setTimeout as wait } from 'node:timers/promises'
import type { Id } from '#domains/board/model/state'
import type { BoardPage } from '#domains/board/queries'
import { viewBoard } from '#domains/board/view/view'
import { paths } from '#lib/paths'
import { agentOf, ask } from '#tests/faults/ask'
import { clientsHoldTheView } from '#tests/faults/checks/held'
import { versionsInOrder } from '#tests/faults/checks/order'
import { Follower } from '#tests/faults/follower'
import { kernelHolds } from '#tests/faults/kernel'
import { openListener } from '#tests/faults/listener'
import { aBoard, aPerson, boardNow } from '#tests/faults/people'
import type { Site } from '#tests/faults/site'

/** The number of stalled readers, not counting the one whose recovery is checked. */
const STALLED = 20
const TOPICS = 24
/** 6,000 bytes, the maximum for a topic's details. */
const DETAILS = '茶'.repeat(1_990)
/**
 * In bytes. When a stalled reader has missed this much, beyond the kernel's buffers, the process must have disconnected it.
 * The process itself buffers 64 KB, plus at most one change.
 */
const BEYOND = 1_048_576
const ROUNDS_BEFORE = 5
/** How much the median round may slow down for other readers while data waits for stalled ones. */
const SLOWER = 4
const PATIENCE_MS = 60_000
const LONGEST_FLOOD_MS = 600_000

/** How long a round of commands took to be received, and its size. */
type Round = { ms: number; bytes: number }

const bytesOf = (rounds: readonly Round[]) => rounds.reduce((sum, { bytes }) => sum + bytes, 0)

/**
 * Some readers stop reading while commands flood the board. The others must get each change as fast as before. Stalled
 * readers must be disconnected before the process buffers much for them, and one that resumes must recover by itself.
 */
export async function stalledReaders(site: Site): Promise<string[]> {
  const boardId = await aBoard()
  const [{ port }] = site.processes
  const agent = agentOf()
  const reader = openListener(port, paths.api.boardStream(boardId), '')
  const stalled: Socket[] = []
  const flood = await openFlood(port, boardId)
  const page = await ask(agent, { port, path: paths.api.board(boardId), cookie: '' })
  const first = JSON.parse(page.answered ? (page.text ?? '') : '') as BoardPage
  const follower = new Follower(boardId, first, [port], () => '')
  follower.start()
  const round = async (): Promise<Round> => {
    reader.forget()
    const begun = performance.now()
    // One by one: the process sends changes that come together as one patch, and these two cancel out.
    for (const phase of ['discussing', 'voting']) await reader.reaches(await flood.turnTo(phase))
    return { ms: performance.now() - begun, bytes: Buffer.byteLength(reader.text()) }
  }
  try {
    const before: Round[] = []
    for (let number = 0; number < ROUNDS_BEFORE; number++) before.push(await round())
    const most = (await kernelHolds()) + BEYOND
    // Counted before the flood: if that takes long, the browser notices the silence and reconnects during it.
    const opened = follower.connections
    follower.deafen(LONGEST_FLOOD_MS)
    for (let number = 0; number < STALLED; number++) stalled.push(openStalled(port, boardId))
    const meanwhile: Round[] = []
    while (bytesOf(meanwhile) < most) meanwhile.push(await round())
    const slower = median(meanwhile.map(({ ms }) => ms)) / median(before.map(({ ms }) => ms))
    const breaches =
      slower > SLOWER ? [`beside readers that do not read, a round took ${slower.toFixed(1)} times as long`] : []
    breaches.push(...(await notCut(stalled)))
    // The follower has read before, so the kernel has enlarged its buffer, by an amount that depends on timing.
    while (bytesOf(meanwhile) < 2 * most) meanwhile.push(await round())
    return [...breaches, ...(await notBack(boardId, follower, opened))]
  } finally {
    follower.stop()
    reader.close()
    agent.destroy()
    flood.close()
    for (const socket of stalled) socket.destroy()
  }
}

/**
 * A moderator who hides and shows the votes of a board with long topics. Hiding them sends every topic anew, so a few
 * commands are a flood. Returns the version of each change.
 */
async function openFlood(
  port: number,
  boardId: Id,
): Promise<{ turnTo(phase: string): Promise<number>; close(): void }> {
  const agent = agentOf()
  const { session } = await aPerson('moderator', 'Mo', boardId)
  const command = async (body: object) => {
    const path = paths.api.boardCommands(boardId)
    const question = { port, path, cookie: session ?? '', body: JSON.stringify({ id: randomUUID(), ...body }) }
    const answer = await ask(agent, question)
    if (!answer.answered || answer.status !== 200)
      throw new Error(`A command of the flood was not accepted: ${JSON.stringify(answer)}`)
    return answer.version ?? 0
  }
  for (let at = 0; at < TOPICS; at++) await command({ type: 'propose', title: `Topic ${at}`, details: DETAILS })
  return {
    turnTo: (phase) => command({ type: 'set-phase', phase }),
    close: () => agent.destroy(),
  }
}

/** Opens a stream and reads nothing. */
function openStalled(port: number, boardId: Id): Socket {
  const socket = connect(port, '127.0.0.1')
  socket.on('error', () => undefined)
  socket.pause()
  socket.write(`GET ${paths.api.boardStream(boardId)} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\n\r\n`)
  return socket
}

/** Readers that resume must find their connection closed, after the data that was in transit. */
async function notCut(stalled: readonly Socket[]): Promise<string[]> {
  let open = stalled.length
  for (const socket of stalled) socket.once('close', () => (open -= 1)).resume()
  await settles(() => open === 0)
  return open === 0 ? [] : [`${open} of ${stalled.length} readers that took nothing were never cut off`]
}

/** A browser that resumes must find its connection closed, reconnect, and then show the state in the database. */
async function notBack(boardId: Id, follower: Follower, opened: number): Promise<string[]> {
  follower.deafen(0)
  const board = await boardNow(boardId)
  await settles(() => follower.connections > opened && follower.store.server().view.version === board.version)
  const held = follower.store.server()
  return [
    ...(follower.connections > opened ? [] : ['a browser that stopped reading was never cut off']),
    ...versionsInOrder('a browser that stopped reading', follower.arrivals),
    ...clientsHoldTheView([
      { who: 'a browser that stopped reading', held, expected: { view: viewBoard(board, 'public', false), me: null } },
    ]),
  ]
}

/** Waits until the condition is true, or until the timeout. */
async function settles(holds: () => boolean): Promise<void> {
  const end = Date.now() + PATIENCE_MS
  while (!holds() && Date.now() < end) await wait(50)
}

function median(numbers: readonly number[]): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0
}
