import { isBoardPath, isOrganizePath, isPrefetchedPath } from '#lib/path-classes'

/** Whether a link on the page `from` may fetch its target before the click. */
export function mayPrefetch(from: URL, target: URL): boolean {
  // There people change things all the time, and a meeting needs the server for itself.
  if (isBoardPath(from.pathname) || isOrganizePath(from.pathname)) return false
  if (target.pathname === from.pathname && target.search === from.search) return false

  return target.origin === from.origin && isPrefetchedPath(target.pathname)
}
