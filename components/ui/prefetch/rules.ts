/** Home, events, notes and the library. Opening any of them changes nothing. */
const prefetchedPaths = [
  /^\/$/,
  /^\/events(?:\/[^/]+)?$/,
  /^\/notes(?:\/[^/]+){0,2}$/,
  /^\/resources(?:\/item)?(?:\/[^/]+)?$/,
  /^\/tags(?:\/[^/]+)?$/,
]

/** Boards and Organize, where people change things all the time, and a meeting needs the server for itself. */
const workingPaths = /^\/(?:events\/[^/]+\/board|practice|organize)(?:\/|$)/

/** Whether a link on the page `from` may fetch its target before the click. */
export function mayPrefetch(from: URL, target: URL): boolean {
  if (workingPaths.test(from.pathname) || target.origin !== from.origin) return false
  if (target.pathname === from.pathname && target.search === from.search) return false

  return prefetchedPaths.some((pattern) => pattern.test(target.pathname))
}
