import { isTrackingParameter } from '#lib/tracking'

/** The paths of cached pages, which are those that other sites link to: home, events, notes and the library. */
const pagePaths = /^\/(?:(?:events|notes)(?:\/[^/]+)?|resources)?$/

/** The paths of cached pictures, which are the same for everyone: generated covers, email covers and link previews. */
const picturePaths = /^\/(?:covers\/(?:tables\/)?[^/]+|(?:(?:events|notes)\/[^/]+\/|embed\/)?picture\.png)$/

/** The path under which a URL is cached. Null if the path is not cacheable, or has a non-tracking query parameter. */
export function cachedPathOf(url: string): { path: string; isPicture: boolean } | null {
  const [path = ''] = url.split('?', 1)
  const isPicture = picturePaths.test(path)
  if (!isPicture && !pagePaths.test(path)) return null
  return [...new URLSearchParams(url.slice(path.length)).keys()].every(isTrackingParameter) ? { path, isPicture } : null
}
