import { leadingUrlOf } from '#lib/text/unicode'
import { withoutTrackingParameters } from '#lib/tracking'
import { t } from '#lib/translation/t'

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
  const urls: FoundUrl[] = []
  urlPattern.lastIndex = 0
  for (let found = urlPattern.exec(text); found; found = urlPattern.exec(text)) {
    const typed = leadingUrlOf(found[0])
    const url = withoutTrackingParameters(/^https?:/i.test(typed) ? typed : `https://${typed}`)
    if (isWebUrl(url)) urls.push({ at: found.index, typed, url })
    // In a text without spaces, the same run can hold another address.
    urlPattern.lastIndex = found.index + typed.length
  }
  return urls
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

/** Marks where a URL ends for the Markdown parser, which takes this character for a space. */
export const urlEndMark = '\uFEFF'

/** Marks the end of each bare URL before punctuation outside ASCII, which the Markdown parser would take into the link. */
export function withUrlEndsMarked(markdown: string): string {
  return findUrls(markdown).reduceRight((text, { at, typed }) => {
    const stars = /^[*_~]*/.exec(markdown.slice(at + typed.length, at + typed.length + 5))?.[0] ?? ''
    const end = at + typed.length + stars.length
    const isBare =
      /^(?:https?:|www\.)/i.test(typed) &&
      !/(?:\]\([^\s)]*|\]: |<)$/.test(markdown.slice(Math.max(0, at - 300), at)) &&
      !typed.includes('](')
    return isBare && /^[!-~]{0,9}\P{ASCII}/u.test(markdown.slice(end, end + 10))
      ? text.slice(0, end) + urlEndMark + text.slice(end)
      : text
  }, markdown)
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

export const missingUrlMessage = () => t('Add the web address, such as https://example.org/paper.')
