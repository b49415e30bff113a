import type { ServerResponse } from 'node:http'

/**
 * Buffers a page's HTML and sends it in one piece. Next would compress and send each of its many chunks separately,
 * although no page streams. The headers, with their preload links, are still sent first.
 */
export function bufferPage(response: ServerResponse): void {
  const { flushHeaders } = response
  // Next calls `flushHeaders` before the first chunk, after it has set Content-Type and set up compression.
  response.flushHeaders = () => {
    if (String(response.getHeader('content-type')).startsWith('text/html')) bufferBody(response)
    flushHeaders.call(response)
  }
}

function bufferBody(response: ServerResponse): void {
  const { write, end } = response
  const chunks: Buffer[] = []
  Object.assign(response, {
    write: (chunk: Uint8Array | string) => chunks.push(Buffer.from(chunk)) > 0,
    flush: () => undefined,
    end: (...last: Parameters<ServerResponse['end']>) => {
      Object.assign(response, { write, end })
      // Decodes as Latin-1, which preserves every byte and is faster than UTF-8.
      response.write(Buffer.from(withoutScriptSrcNonces(Buffer.concat(chunks).toString('latin1')), 'latin1'))
      return response.end(...last)
    },
  })
}

/**
 * Removes the nonce from script tags with a `src`, which our CSP allows without one. Each page has a new nonce, and
 * browsers recompile a script whose nonce has changed. They would compile all of Next and React on every page.
 */
function withoutScriptSrcNonces(html: string): string {
  return html.replace(/<script [^<>]*/g, (tag) => (tag.includes(' src="') ? tag.replace(/ nonce="[^"]*"/, '') : tag))
}
