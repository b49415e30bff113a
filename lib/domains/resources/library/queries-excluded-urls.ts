import { callUrlMatcher } from '#domains/events/meeting-links/rules'
import { listCallUrls } from '#domains/events/meeting-links/store'
import { isPersonalLink } from '#lib/auth/personal-links'
import type { Tx } from '#lib/db/client'
import { env } from '#lib/env'
import { leadsToEventBoard } from '#lib/path-classes'

function isBoardUrl(text: string): boolean {
  const url = URL.parse(text)
  return url?.host === new URL(env().siteUrl).host && leadsToEventBoard(url.pathname)
}

/**
 * Returns a test for links to our calls and boards, and for personal links. People paste them into notes, but they
 * don't belong in the library.
 */
export async function readExcludedUrlMatcher(tx: Tx): Promise<(url: string) => boolean> {
  const isCallUrl = callUrlMatcher(await listCallUrls(tx))
  return (url) => isCallUrl(url) || isPersonalLink(url) || isBoardUrl(url)
}
