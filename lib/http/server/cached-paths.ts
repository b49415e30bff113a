import { isTrackingParameter } from '#lib/tracking'

/** The pages that links from outside lead to: home, events, notes and the library. */
const pagePaths = /^\/(?:(?:events|notes)(?:\/[^/]+)?|resources)?$/

/** Generated covers, covers in emails, and link previews. They are the same for everyone. */
const picturePaths = /^\/(?:covers\/(?:tables\/)?[^/]+|(?:(?:events|notes)\/[^/]+\/|embed\/)?picture\.png)$/

/** The path under which the answer for this URL is cached. Null for other paths, and with a parameter that a route may read. */
export function cachedPathOf(url: string): { path: string; isPicture: boolean } | null {
  const [path = ''] = url.split('?', 1)
  const isPicture = picturePaths.test(path)
  if (!isPicture && !pagePaths.test(path)) return null
  return [...new URLSearchParams(url.slice(path.length)).keys()].every(isTrackingParameter) ? { path, isPicture } : null
}
