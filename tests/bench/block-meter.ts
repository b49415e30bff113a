import { createServer } from 'node:http'
import { isMainThread } from 'node:worker_threads'

// Loaded into a site's process with `--import`. Each request to BLOCK_METER_PORT returns a `Reading`, and begins the next.

/** In ms of the main thread's CPU time, which other load on the machine hardly changes. */
export type Reading = {
  /** The most that passed between two ticks of a timer. A vote would have waited that long. */
  longest: number
  total: number
}

const tickMs = 2

function cpuMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1_000
}

function startMeter(port: number): void {
  let began = cpuMs()
  let ticked = began
  let longest = 0

  const tick = () => {
    const now = cpuMs()
    longest = Math.max(longest, now - ticked)
    ticked = now
  }
  setInterval(tick, tickMs).unref()

  const server = createServer((_request, response) => {
    tick()
    response.end(JSON.stringify({ longest, total: ticked - began } satisfies Reading))
    began = ticked
    longest = 0
  })
  server.listen(port, '127.0.0.1').unref()
}

// Workers and child processes inherit `--import`.
const port = process.env.BLOCK_METER_PORT
delete process.env.BLOCK_METER_PORT
if (isMainThread && port) startMeter(Number(port))
