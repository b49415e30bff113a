/** Reads a header by its lower-case name; null if absent. */
export type HeaderOf = (name: string) => string | null

/**
 * Whether a state-changing request comes from our own pages or from a program. Only browsers set Origin and
 * Sec-Fetch-Site; a request with neither comes from a program, which has no cookies to abuse.
 * @param ownOrigins - the site's own origins
 */
export function passesOriginCheck(header: HeaderOf, ownOrigins: readonly string[]): boolean {
  const origin = header('origin')
  const site = header('sec-fetch-site')
  if (origin !== null && origin !== 'null') return ownOrigins.includes(origin)
  if (site !== null) return site === 'same-origin' || (origin === null && site === 'none')
  return origin === null
}

/** The origins that a request may come from: the configured one, or in local mode the request's own host. */
export function ownOrigins(mode: 'local' | 'production', siteUrl: string, host: string | null): string[] {
  return mode === 'production' ? [siteUrl] : host ? [`http://${host}`] : []
}
