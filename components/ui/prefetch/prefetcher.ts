import { PrefetchedPages } from './prefetched-pages.ts'
import { mayPrefetch } from './rules.ts'
import { savesData } from './saves-data.ts'
import { type OnChange, watchOwnChanges } from './watch-own-changes.ts'

/** A link that is reached sooner than this after another one is fetched only if the user stays on it that long. */
const passingMs = 150

/** Decides when a link's page is fetched ahead. */
export class Prefetcher {
  #fetchPage: ((url: URL) => void) | null = null
  #lastLink = { href: '', at: -Infinity }
  #timer: ReturnType<typeof setTimeout> | undefined

  /**
   * Lets the router use what is fetched ahead, until this browser sends a change, of which `onChange` hears too. Returns
   * a function that stops it.
   */
  start(onChange: OnChange = () => undefined): () => void {
    const pages = new PrefetchedPages()
    const plainFetch = window.fetch.bind(window)
    this.#fetchPage = (url) => pages.add(url, plainFetch)
    const stopWatching = watchOwnChanges(onChange, pages)

    return () => {
      stopWatching()
      this.#fetchPage = null
    }
  }

  /** The user may be about to follow this link. A pointer that crosses a list fetches only its first and last page. */
  enter(href: string): void {
    const isPassing = href !== this.#lastLink.href && Date.now() - this.#lastLink.at < passingMs
    this.#lastLink = { href, at: Date.now() }

    clearTimeout(this.#timer)
    if (isPassing) this.#timer = setTimeout(() => this.#fetchIfAllowed(href), passingMs)
    else this.#fetchIfAllowed(href)
  }

  /** The pointer or the focus has left this link, or it was followed. */
  leave(href: string): void {
    if (href === this.#lastLink.href) clearTimeout(this.#timer)
  }

  #fetchIfAllowed(href: string): void {
    const here = new URL(location.href)
    const target = new URL(href, here)

    if (!savesData() && mayPrefetch(here, target)) this.#fetchPage?.(target)
  }
}
