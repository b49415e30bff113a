import { type OutgoingHttpHeaders, ServerResponse } from 'node:http'

// Next has no hooks for its responses, so we replace their methods, in this module alone. Patches are applied in this
// order. Each wraps those above it, so Next's output passes them from the bottom up.
//
// step 1 of request-handler.ts   beforeHeaders, beforeEnd   close-on-unread-body.ts
// step 3                         mapStatus                  next-error-statuses.ts
// step 5                         onFlushHeaders             buffer-page.ts
// step 7                         beforeHeaders              lib/http/gate/gate.ts
// when Next begins               its own compression
// when it sets an error status   replaceBody                next-error-statuses.ts
// before it writes the body      bufferBody                 buffer-page.ts
//
// `sendInstead` may come at any time, and skips them all.

/** Calls `listener` at the last moment to set a header. A header that is passed to `writeHead` still wins. */
export function beforeHeaders(response: ServerResponse, listener: () => void): void {
  const { writeHead } = response

  response.writeHead = (...args: unknown[]) => {
    listener()
    return Reflect.apply(writeHead, response, args)
  }
}

/** Makes the response's end wait for `work`. */
export function beforeEnd(response: ServerResponse, work: () => Promise<void>): void {
  const { end } = response

  response.end = (...args: unknown[]) => {
    void work().then(() => Reflect.apply(end, response, args))
    return response
  }
}

/** Passes each status that is set before the headers are sent through `map`. */
export function mapStatus(response: ServerResponse, map: (status: number) => number): void {
  let status = response.statusCode

  Object.defineProperty(response, 'statusCode', {
    configurable: true,
    enumerable: true,
    get: () => status,
    set: (given: number) => {
      status = response.headersSent ? given : map(given)
    },
  })
}

/** Calls `listener` in place of `flushHeaders`, which it gets as its argument. */
export function onFlushHeaders(response: ServerResponse, listener: (flushHeaders: () => void) => void): void {
  const flushHeaders = response.flushHeaders.bind(response)
  response.flushHeaders = () => listener(flushHeaders)
}

/** Sends `body` in place of Next's output. Removes Accept-Encoding, so Next doesn't compress what we discard. */
export function replaceBody(response: ServerResponse, body: string): void {
  delete response.req.headers['accept-encoding']

  const end = response.end.bind(response)
  Object.assign(response, { write: () => true, end: () => end(body) })
}

/** Collects what is written, and at the end sends what `prepare` makes of it. */
export function bufferBody(response: ServerResponse, prepare: (body: Buffer) => Buffer): void {
  const { write, end } = response
  const chunks: Buffer[] = []

  Object.assign(response, {
    write: (chunk: Uint8Array | string) => chunks.push(Buffer.from(chunk)) > 0,
    flush: () => undefined,
    end: (...last: Parameters<ServerResponse['end']>) => {
      Object.assign(response, { write, end })
      const body = prepare(Buffer.concat(chunks))

      response.write(body)
      return response.end(...last)
    },
  })
}

/** Answers with Node's own methods. Discards the output of a render that continues, at which Node would throw. */
export function sendInstead(response: ServerResponse, code: number, headers: OutgoingHttpHeaders, body: Buffer): void {
  Reflect.apply(ServerResponse.prototype.writeHead, response, [code, headers])
  Reflect.apply(ServerResponse.prototype.end, response, [body])

  for (const method of ['setHeader', 'appendHeader', 'removeHeader', 'writeHead', 'flushHeaders', 'write', 'end'])
    Object.assign(response, { [method]: () => response })
}
