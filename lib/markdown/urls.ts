import { withoutTrackingParameters } from '#lib/tracking'

/** A web address found in a text: its offset, the text as typed, and the full URL. */
export type FoundUrl = { at: number; typed: string; url: string }

// Without a scheme, only the top-level domain tells a URL from a name such as "Node.js", "ASP.NET" or "main.rs".
const unambiguousTlds = 'com|org|net|edu|gov|io|dev'
const tldsBeforePath = `${unambiguousTlds}|app|info|blog|tech|xyz|news|social|wiki|site|(?!js|ts|md|py|rb|cs|go)[a-z]{2}`
const urlCharacter = '[^\\s<>"]'
const labels = '(?:[A-Za-z\\d][A-Za-z\\d-]{0,62}\\.){1,6}'
const withoutScheme = `www\\.${labels}[a-z]{2,12}|${labels}(?:(?:${tldsBeforePath})(?=/\\w)|${unambiguousTlds})`
const urlPattern = new RegExp(
  `\\b[Hh][Tt][Tt][Pp][Ss]?://${urlCharacter}+|(?<![\\p{L}\\p{N}_@./\\\\:=-])(?:${withoutScheme})(?![\\p{L}\\p{N}_@(-]|\\.\\w)(?::\\d{2,5})?(?:[/?#]${urlCharacter}*)?`,
  'gu',
)

/** Every web address contains one of these strings, so a database query can use them as a prefilter. */
export const urlMarkers = ['/', 'www.', ...unambiguousTlds.split('|').map((ending) => `.${ending}`)]

/** The web addresses in a text, with or without `https://`. Their URLs have no tracking parameters. */
export function findUrls(text: string): FoundUrl[] {
  return [...text.matchAll(urlPattern)].flatMap(({ 0: found, index }) => {
    const typed = withoutTrailingPunctuation(found)
    const url = withoutTrackingParameters(/^https?:/i.test(typed) ? typed : `https://${typed}`)
    return isWebUrl(url) ? { at: index, typed, url } : []
  })
}

export function isWebUrl(text: string): boolean {
  if (!/^https?:\/\/\S+$/i.test(text)) return false
  // Use try/catch, because the browsers of older phones lack URL.canParse.
  try {
    return new URL(text).hostname !== ''
  } catch {
    return false
  }
}

/** Converts a text to a URL if it is exactly one web address, with or without a scheme. Otherwise null. */
export function asWebUrl(text: string): string | null {
  if (isWebUrl(text)) return withoutTrackingParameters(text)
  const [first] = findUrls(text)
  return first?.at === 0 && !/\s/.test(text) ? withoutTrackingParameters(`https://${text}`) : null
}

/** Strips the sentence's punctuation from the end of a URL. A closing bracket stays if the URL opened it. */
function withoutTrailingPunctuation(address: string): string {
  let end = address.length
  let unopened = address.split(')').length - address.split('(').length
  while (/[.,;:!?'’"\]}]/.test(address.charAt(end - 1)) || (address[end - 1] === ')' && unopened-- > 0)) end--
  return address.slice(0, end)
}

export function withCleanUrls(text: string): string {
  return findUrls(text).reduceRight(
    (before, { at, typed, url }) => before.slice(0, at) + displayUrl(typed, url) + before.slice(at + typed.length),
    text,
  )
}

/** A URL as it is shown: with a scheme only if one was typed. */
export function displayUrl(typed: string, url: string): string {
  return /^https?:/i.test(typed) ? url : url.replace(/^https?:\/\//, '')
}

export const missingUrlMessage = 'Add the web address, such as https://example.org/paper.'
