import type { Server } from 'node:http'
import type { Socket } from 'node:net'

export type IdleConnections = { close(): void }

/**
 * Tracks idle connections, so that a shutdown can close them at once. Node's `closeIdleConnections` misses the unused
 * connections that browsers open in advance.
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
