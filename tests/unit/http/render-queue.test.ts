import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import { type AddressInfo, connect, type Socket } from 'node:net'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { RenderQueue } from '#lib/http/server/render-queue'

let server: Server
let begun: string[]
let open: Socket[]
let gone: number
let finish: (() => void)[]

beforeEach(async () => {
  begun = []
  open = []
  finish = []
  gone = 0
  const turns = new RenderQueue({ atOnce: 2, maxWaiting: 6 })
  server = createServer((request, response) => {
    const begin = () => {
      begun.push(request.url ?? '')
      return new Promise<void>((resolve) => finish.push(() => response.end(request.url, () => resolve())))
    }
    turns.enqueue({ request, response, begin })
  })
  server.on('connection', (socket) => socket.on('close', () => (gone += 1)))
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
})

afterEach(() => {
  for (const socket of open) socket.destroy()
  server.closeAllConnections()
  server.close()
})

/** Requests these paths on one new connection; `said` returns the received text. */
async function ask(...paths: string[]): Promise<{ socket: Socket; said: () => string }> {
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1')
  open.push(socket)
  let text = ''
  socket.setEncoding('utf8').on('data', (piece) => {
    text += piece
  })
  const heard = once(server, 'request')
  socket.write(paths.map((path) => `GET ${path} HTTP/1.1\r\nHost: x\r\n\r\n`).join(''))
  await heard
  return { socket, said: () => text }
}

const finishAll = async (): Promise<void> => {
  for (const done of finish.splice(0)) done()
}

it('skips disconnected clients and serves the others in order', async () => {
  for (const path of ['/1', '/2']) await ask(path)
  const crowd = [await ask('/gone'), await ask('/gone'), await ask('/gone')]
  const last = [await ask('/a'), await ask('/b')]
  expect(begun).toEqual(['/1', '/2'])
  for (const { socket } of crowd) socket.destroy()
  await expect.poll(() => gone).toBe(3)
  await finishAll()
  await expect.poll(() => begun.slice(2)).toEqual(['/a', '/b'])
  await finishAll()
  await expect.poll(() => last.map(({ said }) => said().slice(-2))).toEqual(['/a', '/b'])
})

it('handles pipelined requests one after another', async () => {
  const { said } = await ask('/1', '/2', '/3')
  for (const begins of [['/1'], ['/1', '/2'], ['/1', '/2', '/3']]) {
    await expect.poll(() => begun).toEqual(begins)
    await finishAll()
  }
  await expect.poll(() => said().match(/HTTP\/1\.1 200/g)).toHaveLength(3)
})

it('refuses requests if too many are waiting', async () => {
  for (let n = 0; n < 8; n++) await ask(`/${n}`)
  const { said } = await ask('/late')
  await expect.poll(() => said()).toMatch(/^HTTP\/1\.1 503 [\s\S]*retry-after: 5/i)
})

it('is not blocked by a page that never finishes', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  try {
    for (const path of ['/1', '/2', '/next']) await ask(path)
    expect(begun).toEqual(['/1', '/2'])
    await vi.advanceTimersByTimeAsync(2_000)
    await expect.poll(() => begun.at(-1)).toBe('/next')
  } finally {
    vi.useRealTimers()
  }
})
