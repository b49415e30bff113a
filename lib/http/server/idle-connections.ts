import type { Server } from 'node:http'
import type { Socket } from 'node:net'

/** Closes a server's idle connections. */
export type IdleConnections = { close(): void }

/**
 * Tracks idle connections, so that they don't delay shutdown. Node's `closeIdleConnections` skips those that never had
 * a request, and browsers open some in advance.
 */
export function trackIdleConnections(server: Server): IdleConnections {
  const idle = new Set<Socket>()
  server.on('connection', (socket) => {
    idle.add(socket)
    socket.on('close', () => idle.delete(socket))
  })
  server.prependListener('request', ({ socket }, response) => {
    idle.delete(socket)
    response.on('close', () => {
      if (!socket.destroyed) idle.add(socket)
    })
  })
  return {
    close: () => {
      for (const socket of idle) socket.destroy()
    },
  }
}
