import type { StreamConnection } from '#lib/http/stream-connection'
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
  // Bytes reach the connection one event loop turn after they leave the stream. If both are idle for two turns in a
  // row, direct writes can't overtake an earlier frame.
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
    // Discards the stream's buffer. A client that does not read would not notice the end, so the socket is closed, too.
    drop: () => {
      once(() => controller.error(new DOMException('The reader is too slow.', 'AbortError')))
      finish()
      connection?.destroy()
    },
    close: () => once(() => controller.close()),
  }
}
