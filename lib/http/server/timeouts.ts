import { createServer, type Server } from 'node:http'

/**
 * Timeouts in ms. `idle` closes a connection that has no traffic during a request; streams send heartbeats much more
 * often (lib/board/live/frames.ts). `keepAlive` is the wait for the next request. It exceeds that of proxies (nginx one
 * minute, Caddy two), because they answer 502 if the server closes first.
 */
const defaultTimeouts = { idle: 120_000, keepAlive: 125_000 }

/** An HTTP server that disconnects clients that stop reading their response. Slow readers are fine. */
export function makeServer(limits = defaultTimeouts): Server {
  const server = createServer({ keepAliveTimeout: limits.keepAlive })
  server.timeout = limits.idle
  return server
}
