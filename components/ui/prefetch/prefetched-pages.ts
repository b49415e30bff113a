import { loadStaticFiles } from './load-static-files.ts'

// Next's own prefetching won't do. If a prefetch fails after the click, it shows an empty page, and each visit makes its
// copy count as new. So we keep the server's answers, and give one to the router when it asks for that page.

const maxAgeMs = 30_000
/** After this long, a click asks for its page itself. */
const timeoutMs = 8_000

/** The parameter of the router's requests, which keeps caches from confusing their answers with HTML. */
const routerParameter = '_rsc'
const staticFilePaths = /\/_next\/static\/chunks\/[\w.~-]+\.(?:js|css)/g

type Entry = { askedAt: number; answer: Promise<Response | null> }

/** The pages that were fetched before a click. Each is used once. */
export class PrefetchedPages {
  readonly #entries = new Map<string, Entry>()

  /** Fetches a page and its scripts, unless it is here already. `send` must not be answered from this store. */
  add(url: URL, send: typeof fetch): void {
    this.#dropOld()

    const key = keyOf(url)
    if (!this.#entries.has(key)) this.#entries.set(key, { askedAt: Date.now(), answer: fetchPage(url, send) })
  }

  /** The answer to a request of the router, which may still be on its way. Null if the router has to ask the server. */
  take(url: URL): Promise<Response | null> | null {
    if (!url.searchParams.has(routerParameter)) return null
    this.#dropOld()

    const key = keyOf(url)
    const entry = this.#entries.get(key)
    this.#entries.delete(key)

    return entry?.answer ?? null
  }

  discardAll(): void {
    this.#entries.clear()
  }

  #dropOld(): void {
    for (const [key, { askedAt }] of this.#entries) if (Date.now() - askedAt >= maxAgeMs) this.#entries.delete(key)
  }
}

function keyOf({ pathname, search }: URL): string {
  const parameters = new URLSearchParams(search)
  parameters.delete(routerParameter)

  return `${pathname}?${parameters}`
}

/** Asks as the router does, but for the page with its layouts, so that the answer suits a click on any page. */
async function fetchPage({ pathname, search }: URL, send: typeof fetch): Promise<Response | null> {
  // `AbortSignal.timeout` would also end an answer that has arrived, and waits for the click.
  const timeout = new AbortController()
  const timer = setTimeout(() => timeout.abort(), timeoutMs)

  try {
    const address = `${pathname}${search ? `${search}&` : '?'}${routerParameter}`
    const response = await send(address, { headers: { rsc: '1' }, signal: timeout.signal })
    const isPage =
      response.ok && !response.redirected && response.headers.get('content-type')?.startsWith('text/x-component')
    if (!isPage) return null

    const text = await response.clone().text()
    loadStaticFiles(text.match(staticFilePaths) ?? [])
    return response
  } catch {
    return null
  } finally {
    clearTimeout(timer)
  }
}
