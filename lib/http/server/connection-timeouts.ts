import { createServer, type Server } from 'node:http'

/**
 * Timeouts in ms. `idle` closes a connection that has no traffic during a request. Streams avoid it by sending
 * heartbeats (lib/domains/board/live/server-sent-events.ts). `keepAlive` is the wait for the next request. It is longer than proxies wait
 * (nginx one minute, Caddy two), because a proxy answers 502 if our server closes the connection first.
 */
const defaultTimeouts = { idle: 120_000, keepAlive: 125_000 }

/** An HTTP server that disconnects clients that stop reading their response. Slow readers are fine. */
export function createServerWithTimeouts(limits = defaultTimeouts): Server {
  const server = createServer({ keepAliveTimeout: limits.keepAlive })
  server.timeout = limits.idle
  return server
}
