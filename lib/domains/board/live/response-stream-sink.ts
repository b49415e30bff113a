import type { StreamConnection } from '#lib/http/direct-socket-stream'
import type { Sink } from './reader.ts'

/** How many bytes a stream buffers before it applies backpressure. */
export const highWaterMark = 16 * 1024

type Controller = ReadableStreamDefaultController<Uint8Array>

/**
 * Writes through the ReadableStream at first, and directly to the connection once all earlier bytes are sent. Each
 * write through the stream costs several promises, which adds up with a thousand clients.
 */
export function createStreamSink(
  controller: Controller,
  connection: StreamConnection | null,
  finish: () => void,
): Sink & { close(): void } {
  let over = false
  let direct = false
  const once = (work: () => void) => {
    if (over) return
    over = true
    work()
  }
  const bufferedBytes = () => highWaterMark - (controller.desiredSize ?? highWaterMark)
  const isIdle = () => connection?.isOpen() === true && connection.backlog() === 0 && bufferedBytes() === 0
  // A direct write must not overtake a frame that is on its way from the stream to the connection, which takes one
  // event loop turn. So switch to direct writes only after stream and connection were idle for two turns in a row.
  const switchToDirectIfIdle = () => {
    if (isIdle()) setImmediate(() => (direct ||= isIdle()))
  }
  return {
    write: (bytes) => {
      if (over) return
      if (direct && connection) return connection.write(bytes)
      controller.enqueue(bytes)
      setImmediate(switchToDirectIfIdle)
    },
    backlog: () => (direct ? 0 : bufferedBytes()) + (connection?.backlog() ?? 0),
    end: finish,
    // Discards the stream's buffer. Also closes the socket, since a client that isn't reading wouldn't see the stream
    // end.
    drop: () => {
      // Not translated: no one reads it.
      once(() => controller.error(new DOMException('The reader is too slow.', 'AbortError')))
      finish()
      connection?.destroy()
    },
    close: () => once(() => controller.close()),
  }
}
