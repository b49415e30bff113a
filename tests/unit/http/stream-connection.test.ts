import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { streamConnectionOf } from '#lib/http/direct-socket-stream'

const long = 'ü'.repeat(200)

/** Starts a server. `next` is its next response, after a first piece of the body. */
async function aServer(): Promise<{ port: number; next: () => Promise<ServerResponse> }> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  const next = async () => {
    const response: ServerResponse = (await once(server, 'request'))[1]
    await new Promise((sent) => response.write('one ', sent))
    return response
  }
  return { port: (server.address() as AddressInfo).port, next }
}

function finish(response: ServerResponse): void {
  streamConnectionOf(response).write(Buffer.from(long))
  response.end(' three')
}

it('continues a chunked body', async () => {
  const { port, next } = await aServer()
  const [answer] = await Promise.all([fetch(`http://127.0.0.1:${port}`), next().then(finish)])
  expect(answer.headers.get('transfer-encoding')).toBe('chunked')
  expect(await answer.text()).toBe(`one ${long} three`)
})

it('sends no chunks to a proxy that speaks HTTP/1.0', async () => {
  const { port, next } = await aServer()
  const socket = connect(port, '127.0.0.1')
  socket.write('GET / HTTP/1.0\r\n\r\n')
  finish(await next())
  expect((await text(socket)).split('\r\n\r\n')[1]).toBe(`one ${long} three`)
})

it('counts what a client does not read, and ignores writes after it has gone', async () => {
  const { port, next } = await aServer()
  const socket = connect(port, '127.0.0.1').pause()
  socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n')
  const response = await next()
  const connection = streamConnectionOf(response)
  const megabyte = new Uint8Array(1_000_000)
  // More than the system's buffers hold.
  for (let count = 0; count < 100; count++) connection.write(megabyte)
  expect(connection.backlog()).toBeGreaterThan(1_000_000)
  socket.destroy()
  await once(response, 'close')
  const before = connection.backlog()
  connection.write(megabyte)
  expect(connection.backlog()).toBe(before)
})
