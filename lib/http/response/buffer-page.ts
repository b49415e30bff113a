import type { ServerResponse } from 'node:http'
import type { RequestContext } from '#lib/http/request-context'
import { bufferBody, onFlushHeaders } from './patches.ts'
import { sendOutagePage } from './send-outage-page.ts'

/**
 * Buffers a page, as HTML or for Next's router, and sends it in one piece. Next would compress and send each of its many
 * chunks separately, although no page streams. The headers of HTML, with their preload links, are still sent first.
 */
export function bufferPage(context: RequestContext): void {
  const { response } = context

  // Next calls `flushHeaders` before the first chunk, after it has set Content-Type and set up compression.
  onFlushHeaders(response, (flushHeaders) => {
    const type = String(response.getHeader('content-type'))
    if (type.startsWith('text/x-component') && response.req.method === 'GET') return holdRouterAnswer(context)

    if (type.startsWith('text/html')) bufferHtml(response)
    flushHeaders()
  })
}

function bufferHtml(response: ServerResponse): void {
  // Decodes as Latin-1, which preserves every byte and is faster than UTF-8.
  bufferBody(response, (body) => Buffer.from(withoutScriptSrcNonces(body.toString('latin1')), 'latin1'))
}

/**
 * Holds back the headers too. Next would send them before the page's first query, and then no outage page could take
 * the answer's place. A status that the page sets later is dropped, or the router would load a refusal as a whole page.
 */
function holdRouterAnswer(context: RequestContext): void {
  const { response } = context
  const { statusCode } = response

  bufferBody(response, (body) => {
    // Next reports a failed query inside a 200. Pages still render on a full disk.
    if (context.outage && !context.diskFull) sendOutagePage(context)
    else response.statusCode = statusCode

    return body
  })
}

/**
 * Removes the nonce from script tags with a `src`, which our CSP allows without one. Each page has a new nonce, and
 * browsers recompile a script whose nonce has changed. They would compile all of Next and React on every page.
 */
function withoutScriptSrcNonces(html: string): string {
  return html.replace(/<script [^<>]*/g, (tag) => (tag.includes(' src="') ? tag.replace(/ nonce="[^"]*"/, '') : tag))
}
