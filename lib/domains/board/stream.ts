import type { Claim } from '#domains/board/context/guest-cookie'
import { syncServerClock } from '#domains/board/context/server-time'
import { identifyViewer } from '#domains/board/live/batched-session-lookups'
import { type Hub, liveBoardHub } from '#domains/board/live/hub'
import type { Viewer } from '#domains/board/live/reader'
import { createStreamSink, highWaterMark } from '#domains/board/live/response-stream-sink'
import type { Room } from '#domains/board/live/room'
import type { Board, Id } from '#domains/board/model/state'
import type { StreamPosition } from '#domains/board/view/stream-position'
import { refuseNoSuchBoard } from '#domains/board/write/access-refusals'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { db } from '#lib/db/client'
import type { StreamConnection } from '#lib/http/direct-socket-stream'
import { trackStream } from '#lib/realtime/open-stream-registry'
import { ok, type Result } from '#lib/result'
import { mergeSignedInGuest } from './commands.ts'

export type StreamRequest = {
  claim: Claim
  boardId: Id
  address: string
  place: StreamPosition | null
  signal: AbortSignal
  connection: StreamConnection | null
}

/**
 * Opens a live view of a board as Server-Sent Events (live/server-sent-events.ts). Subscribes first, then sends the whole view or
 * the changes since the client's position, so that no change is lost. The stream ends with the request. Retries if the
 * viewer's session or role changes while it opens.
 */
export async function openBoardStream(
  opening: StreamRequest,
  boardHub: Hub = liveBoardHub(),
): Promise<Result<ReadableStream<Uint8Array>>> {
  for (;;) {
    const stream = await boardHub.trackChangesDuring((changedPeople) => tryOpenStream(opening, boardHub, changedPeople))
    if (stream) return stream
  }
}

/** Opens the stream. Returns null if the viewer's session or role has changed meanwhile. */
async function tryOpenStream(
  opening: StreamRequest,
  boardHub: Hub,
  changedPeople: ReadonlySet<Id | null>,
): Promise<Result<ReadableStream<Uint8Array>> | null> {
  const { claim, boardId, address, place, signal } = opening
  const room = boardHub.room(boardId)
  const [existing, who] = await Promise.all([
    room.live.ready(place?.version),
    identifyViewer(boardId, claim),
    syncServerClock(),
  ])
  const organizer = who?.organizer ?? false
  const board = existing ?? (await createAndLoadBoard(room, organizer))
  if (!board) boardHub.forget(boardId)
  if (!board || !(await room.mayRead(organizer))) return refuseNoSuchBoard()
  // Overdue timers run only later, once this client is connected: it then counts for the quorum of a thumb vote that a
  // timer starts.
  if (await mergeSignedInGuest(claim, who, boardId, board)) await room.live.ready()
  if (signal.aborted) return ok(new ReadableStream({ start: (controller) => controller.close() }))
  if (who && (changedPeople.has(null) || changedPeople.has(who.personId))) return null
  const viewer = { ...claim, who }
  const counted = boardHub.streamLimits.take(viewer, address)
  return counted.ok ? ok(createViewerStream(room, viewer, opening, counted.value)) : counted
}

async function createAndLoadBoard(room: Room, byOrganizer: boolean): Promise<Board | null> {
  await createBoardIfMissing(db(), room.live.boardId, byOrganizer)
  return room.live.ready()
}

function createViewerStream(
  room: Room,
  viewer: Viewer,
  { place, signal, connection }: StreamRequest,
  releaseSlot: () => void,
): ReadableStream<Uint8Array> {
  let finish: () => void = () => undefined
  return new ReadableStream<Uint8Array>(
    {
      start: (controller) => {
        const sink = createStreamSink(controller, connection, () => finish())
        const reader = room.enter(viewer, sink, place)
        const untrack = trackStream((reason) => room.dismiss(reader, reason))
        finish = () => {
          sink.close()
          room.leave(reader)
          releaseSlot()
          untrack()
          signal.removeEventListener('abort', finish)
        }
        signal.addEventListener('abort', finish)
      },
      // Next.js signals a disconnect only by aborting the request; other consumers cancel the stream.
      cancel: () => finish(),
    },
    { highWaterMark, size: (bytes) => bytes.byteLength },
  )
}
