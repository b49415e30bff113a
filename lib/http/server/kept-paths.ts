/** The cached pages, which are those that other sites link to: home, events, notes and the library. */
const keptPaths = /^\/(?:(?:events|notes)(?:\/[^/]+)?|resources)?$/

/** Parameters that social networks, ads and newsletters add to links. No page reads them. */
const tracking = new Set(
  `_ga _gl _hsenc _hsmi dclid fbclid gad_campaignid gad_source gbraid gclid igsh igshid li_fat_id lipi mc_cid mc_eid mkt_tok
  msclkid rcm ref ref_src srsltid trackingId trk ttclid twclid wbraid yclid`.split(/\s+/),
)

const isTracking = (name: string) => name.startsWith('utm_') || tracking.has(name)

/**
 * The cache key for a URL: its path. Null if the page isn't cached, or if the query has more than tracking parameters.
 */
export function keptPathOf(url: string): string | null {
  const [path = ''] = url.split('?', 1)
  if (!keptPaths.test(path)) return null
  return [...new URLSearchParams(url.slice(path.length)).keys()].every(isTracking) ? path : null
}
