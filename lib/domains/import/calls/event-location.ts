import type { EventMode } from '#domains/events/schema'
import type { EventDetails } from '#domains/import/planned-item-types'
import { findUrls } from '#lib/markdown/urls'
import { classifyUrl } from './classify-video-call-url.ts'
import { placeUrlsIn } from './place-is-address.ts'

const online = /\b(?:virtual|online|remote|zoom|google meet|microsoft teams|jitsi|discord|webinar)\b/i
const inPerson = /\b(?:in[ -]person|live meet|on-?site|offline|irl)\b/i

export function eventModeIn(text: string): EventMode | undefined {
  if (/\bhybrid\b/i.test(text) || (online.test(text) && inPerson.test(text))) return 'hybrid'
  if (online.test(text)) return 'online'
  return inPerson.test(text) ? 'in-person' : undefined
}

/**
 * Derives an event's mode, place and call link. A URL in `location` is the call link, unless it is a known public page
 * such as a map.
 * @param conference - a call link from a separate field of the file
 */
export function locationOf(
  title: string,
  location: string,
  summary: string,
  conference = '',
): Omit<EventDetails, 'timeZone'> {
  const urls = findUrls(location.replace(/[,;](?= )/g, ' '))
  const addresses = urls.filter(({ typed, url }) => /^http/i.test(typed) || /call|room/.test(classifyUrl(url)))
  const calls = addresses.map(({ url }) => url).filter((url) => classifyUrl(url) !== 'public')
  const joinUrl = calls[0] ?? (conference || undefined)
  const written = addresses
    .reduce((text, { typed }) => text.replace(typed, ''), location)
    .replace(/ ?\(\s*\)|^[\s,;/-]+|[\s,;:/-]{1,9}$/g, '')
  const isCall = written ? online.test(written) && written.length < 30 : addresses.length > 0 && !/map/.test(location)
  const place = isCall || !written ? undefined : written
  const joinDetails = [...calls, conference].filter((url) => url && url !== joinUrl).join('\n') || undefined
  const details = { summary, joinUrl, joinDetails, placeUrls: placeUrlsIn(location, isCall) }
  if (!place) return { ...details, mode: joinUrl || isCall ? 'online' : eventModeIn(title) }
  const mode = joinUrl || eventModeIn(title) === 'hybrid' ? 'hybrid' : 'in-person'
  return { ...details, place, mode }
}
