import { mayPrefetch, prefetchMaxAgeSeconds } from './rules.ts'
import { savesData } from './saves-data.ts'

export type PageStore = {
  /** Returns a function that cancels the requests that have not been sent yet. */
  fetch(url: URL): () => void
  discardAll(): void
}

/** A link that is reached sooner than this after another one is fetched only if the user stays on it that long. */
const passingMs = 150

/** Decides when a link's page is fetched ahead. */
export class Prefetcher {
  readonly #pages: PageStore
  #pausedUntil = 0
  #lastLink = { href: '', at: -Infinity }
  #timer: ReturnType<typeof setTimeout> | undefined
  #cancelFetch: () => void = () => undefined

  constructor(pages: PageStore) {
    this.#pages = pages
  }

  /** The user may be about to follow this link. A pointer that crosses a list fetches only its first and last page. */
  prefetch(href: string): void {
    const isPassing = href !== this.#lastLink.href && Date.now() - this.#lastLink.at < passingMs
    this.#lastLink = { href, at: Date.now() }
    this.cancel()

    if (isPassing) this.#timer = setTimeout(() => this.#fetchIfAllowed(href), passingMs)
    else this.#fetchIfAllowed(href)
  }

  /** The pointer or the focus has left this link. */
  leave(href: string): void {
    if (href === this.#lastLink.href) clearTimeout(this.#timer)
  }

  /** Sends nothing more for the last link. A click asks for its page itself, so the server would render it twice. */
  cancel(): void {
    clearTimeout(this.#timer)
    this.#cancelFetch()
  }

  /** Discards all pages after a change. */
  discard(): void {
    this.cancel()
    this.#pages.discardAll()

    // Next answers a prefetch with a page that was shown that recently, and such a page lacks the change.
    this.#pausedUntil = Date.now() + prefetchMaxAgeSeconds * 1000
  }

  #fetchIfAllowed(href: string): void {
    if (savesData() || Date.now() < this.#pausedUntil) return

    const here = new URL(location.href)
    const target = new URL(href, here)
    if (mayPrefetch(here, target)) this.#cancelFetch = this.#pages.fetch(target)
  }
}
