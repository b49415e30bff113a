import type { EventDetails, Item, Problem } from '#domains/import/planned-item-types'
import { findUrls } from '#lib/markdown/urls'
import { t } from '#lib/translation/t'
import { isKnownPublicSite } from './classify-video-call-url.ts'

// A web address in place of a place may be the call, even if it looks like any other page.

/** Takes more than `findUrls`, since these words stand in no sentence. Mixed case is a name, as in "St.Gallen". */
const webAddress = /^[A-Za-z]+:\/\/.|^(?:[\p{L}\d-]+\.)+(?:[a-z]{2,}|[A-Z]{2,})(?:[:/?#]|$)/u

/** The addresses that are all that a location says. Beside a word such as "Online", a known public site doesn't count. */
export function placeUrlsIn(location: string, isOnline: boolean): string[] {
  const words = location
    .split(/\s+|(?<=[:(])(?=https?:)/)
    .map((word) => word.replace(/^[<("'[]+|[>)"'\].,;]{1,9}$/g, ''))
    .filter((word) => /[\p{L}\d]/u.test(word))
  const urls = words.filter((word) => webAddress.test(word)).map((word) => findUrls(word)[0]?.url ?? word)
  if (urls.length === words.length) return urls

  return isOnline ? urls.filter((url) => !isKnownPublicSite(url)) : []
}

/** Run this after `extractCallDetails`, which can make such an address the link to join. */
export function makeDraftsIfPlaceIsAddress(items: readonly Item[], problems: Problem[]): void {
  for (const item of items) {
    if (item.kind !== 'event' && item.kind !== 'series') continue

    const url = item.placeUrls?.find((one) => !isOnlyForGuests(one, item))
    // From here on, a call's link is only in the guests' fields.
    item.placeUrls = undefined
    if (!url) continue

    item.status = 'draft'
    const message = t(
      'Its place is only the web address “{address}”, so it becomes a draft. If it leads to your call, make it the link to join, and take it out of the text.',
      { address: url.slice(0, 200).toWellFormed() },
    )
    problems.push({ file: item.file, line: item.line, about: item.title, message })
  }
}

function isOnlyForGuests(url: string, { joinUrl, joinDetails = '', place = '' }: EventDetails): boolean {
  return [joinUrl, ...joinDetails.split('\n')].includes(url) && !findUrls(place).some((found) => found.url === url)
}
