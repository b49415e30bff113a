import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import type { BoardPage } from '#domains/board/queries'
import { paths } from '#lib/paths'
import { fetchBoard, fetchServerTime, joinBoard, sendCommand } from './board-http-requests.ts'
import type { Outcome, SendResult } from './command-outbox.ts'
import type { EventStream } from './event-stream-connection.ts'
import { forgetRoomCode, readRoomCode } from './room-code.ts'

/** The backend of a live board. Implemented by the site's API, and in the browser for a practice board. */
export type BoardServer = {
  send(command: BoardCommand): Promise<SendResult>
  join(guest: Parameters<typeof joinBoard>[1]): Promise<Outcome>
  /** Whether the tab has a code from the room's link, which the next join will send. */
  hasRoomCode?(): boolean
  read(): Promise<BoardPage>
  /** The server's time, in ms since 1970. */
  time(): Promise<number>
  /** Opens a stream that resumes after `since`, or starts with a snapshot if `since` is null. */
  open(since: string | null): EventStream
  practice: boolean
}

/** Creates the backend that calls the site's API. With `publicly`, even a signed-in user gets the public stream. */
export function createBoardApiClient(boardId: Id, publicly: boolean): BoardServer {
  const as = publicly ? 'public' : undefined
  return {
    send: (command) => sendCommand(boardId, command),
    join: async (guest) => {
      const code = readRoomCode(boardId)
      const outcome = await joinBoard(boardId, { ...(code && { code }), ...guest })
      if (code && outcome.ok) forgetRoomCode(boardId)
      return outcome
    },
    hasRoomCode: () => readRoomCode(boardId) !== undefined,
    read: () => fetchBoard(boardId),
    time: fetchServerTime,
    open: (since) => new EventSource(paths.api.boardStream(boardId, { since, as })),
    practice: false,
  }
}
