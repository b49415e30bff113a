import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { afterEach, expect, it } from 'vitest'
import { heartbeatMs } from '#domains/board/live/server-sent-events'
import { createServerWithTimeouts } from '#lib/http/server/connection-timeouts'

const cleanUp: (() => void)[] = []
afterEach(() => {
  for (const end of cleanUp.splice(0)) end()
})

/** Requests a page from a server with these timeouts. Returns the client's socket and the server's response. */
async function asked(
  limits?: Parameters<typeof createServerWithTimeouts>[0],
): Promise<{ socket: Socket; response: ServerResponse }> {
  const server = createServerWithTimeouts(limits)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1').on('error', () => undefined)
  cleanUp.push(() => {
    socket.destroy()
    server.closeAllConnections()
    server.close()
  })
  socket.pause().write('GET / HTTP/1.1\r\nHost: x\r\n\r\n')
  const [, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse]
  return { socket, response }
}

it('disconnects a client that never reads its response', async () => {
  const { socket, response } = await asked({ idle: 60_000, keepAlive: 65_000 })
  expect(response.socket?.timeout).toBe(60_000)
  // Shortened only now, so that it cannot pass before the request is read.
  response.socket?.setTimeout(100)
  const size = 50_000_000
  response.end(Buffer.alloc(size))
  await once(response, 'close')
  let received = 0
  socket.on('data', (part) => {
    received += part.length
  })
  socket.resume()
  await once(socket, 'close')
  expect(received).toBeLessThan(size)
})

it('allows several missed heartbeats on a quiet stream', async () => {
  const { response } = await asked()
  expect(response.socket?.timeout).toBeGreaterThan(4 * heartbeatMs)
})

it('keeps idle connections longer than a proxy does', async () => {
  const { socket, response } = await asked({ idle: 60_000, keepAlive: 300_000 })
  response.end('fine')
  await once(response, 'close')
  expect(response.req.socket.timeout).toBeGreaterThanOrEqual(300_000)
  socket.destroy()
})
