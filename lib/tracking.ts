// This file removes the tracking parameters that social networks, ads and newsletters add to links. The SQL function
// `url_key` (prisma/sql/links.sql) repeats the patterns `anySite` and `largeSites`, and a test checks that they agree.
// Changing either pattern needs a migration, because the database stores the results of `url_key`.

/** Patterns of tracking parameters, grouped by the sites on which they can be removed safely. */
export const trackingNames = {
  anySite:
    'utm_.*|(?:fb|g|d|ms|tw|tt|y)cli?k?id|[gw]braid|mc_[ce]id|_hs(?:enc|mi)|_g[al]|igsh(?:id)?|mkt_tok|ref_src|li_fat_id',
  /** These parameters are removed only from links to YouTube, Spotify and LinkedIn. Other sites may need them. */
  largeSites: 'si|trk|trackingid',
  /** These parameters are ignored only in requests to this site, whose pages never read them. */
  thisSite: 'gad_campaignid|gad_source|lipi|rcm|ref|srsltid',
} as const

const matching = (...patterns: string[]) => new RegExp(`^(?:${patterns.join('|')})$`, 'i')
const onAnySite = matching(trackingNames.anySite)
const onLargeSites = matching(trackingNames.anySite, trackingNames.largeSites)
const onThisSite = matching(...Object.values(trackingNames))
const largeSites = /[/.](?:youtube\.com|youtu\.be|spotify\.com|linkedin\.com)\//i

/** Whether the pages of this site can ignore a parameter. */
export function isTrackingParameter(name: string): boolean {
  return onThisSite.test(name)
}

/** A web URL without its tracking parameters. Everything else stays as it is. */
export function withoutTrackingParameters(url: string): string {
  const [, page, query, fragment = ''] = /^(https?:[^?#]*)\?([^#]*)(#.*)?$/i.exec(url) ?? []
  if (page === undefined || query === undefined) return url
  const tracking = largeSites.test(page) ? onLargeSites : onAnySite
  const others = query.split('&').filter((pair) => !tracking.test(pair.split('=', 1)[0] ?? ''))
  return page + (others.length > 0 ? `?${others.join('&')}` : '') + fragment
}
