import { createServer, type ServerResponse } from 'node:http'
import { patchDelayMs } from '#domains/board/live/server-sent-events'
import { answerParent } from '#tests/bench/child'
import { monotonicMs } from '#tests/bench/numbers'

// The yardstick for streams: Node's HTTP server with an SSE response per reader, and a loop that writes to all. For the vote
// storm, each POST increments a counter, which is returned and broadcast with the same batching interval as the site's.

/** Starts the server, broadcasts a frame of this size, or requests the CPU time. */
export type Broadcast = { open: { bytes: number } } | { id: number; bytes: number } | { cpu: true }

const readers = new Set<ServerResponse>()
let count = 0
let gathering = false
let written = 0
let nextAt = 0

function write(id: number, bytes: number): void {
  const start = `event: patch\nid: ${id}.all\ndata: `
  const frame = Buffer.from(`${start}${'x'.repeat(Math.max(1, bytes - start.length - 2))}\n\n`)
  for (const reader of readers) reader.write(frame)
}

async function listen(bytes: number): Promise<number> {
  const server = createServer((request, response) => {
    if (request.method === 'POST') {
      request.resume()
      count += 1
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ version: count }))
      if (gathering) return
      gathering = true
      const tell = () => {
        gathering = false
        nextAt = monotonicMs() + patchDelayMs(readers.size, count - written)
        written = count
        write(count, bytes)
      }
      setTimeout(tell, Math.max(0, nextAt - monotonicMs()))
      return
    }
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-cache, no-transform' })
    response.write('event: snapshot\nid: 0.all\ndata: {}\n\nevent: presence\ndata: {}\n\n')
    readers.add(response)
    response.on('close', () => readers.delete(response))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', 511, resolve))
  const address = server.address()
  return address && typeof address === 'object' ? address.port : 0
}

/** Replies with the port, the time at which writing began, or the CPU seconds. */
answerParent(async (message: Broadcast): Promise<number> => {
  if ('open' in message) return listen(message.open.bytes)
  if ('cpu' in message) {
    const { user, system } = process.cpuUsage()
    return (user + system) / 1e6
  }
  const at = monotonicMs()
  write(message.id, message.bytes)
  return at
})
