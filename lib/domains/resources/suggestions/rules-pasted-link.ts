import { asWebUrl, type FoundUrl, findUrls } from '#lib/markdown/urls'
import { truncateText } from '#lib/text/schemas'
import { withAsciiSigns } from '#lib/text/unicode'

/** `title` has the words that came with the link, and is empty if there are none. */
export type PastedLink = { url: string; title: string }

const longestText = 5000

/** A lone address that is kept whole: one that doesn't end like a sentence, or a wiki page, whose title may. */
const wholeAddress = /^https?:\/\/(?:[!-~]+(?<![.,)"'>])|\S+\/wiki\/\S+)$/i

/** Finds the link in a pasted or shared text, such as `“A title” https://example.org/a.` Null if it has none. */
export function parsePastedLink(pasted: string): PastedLink | null {
  const trimmed = truncateText(pasted.trim(), longestText)
  const whole = wholeAddress.test(trimmed) && asWebUrl(trimmed)
  if (whole) return { url: whole, title: '' }

  // The space keeps the two halves of a Markdown link apart.
  const text = withoutEnclosure(trimmed.replaceAll('](', '] ('))
  return linkIn(text) ?? linkIn(withAsciiSigns(text))
}

function linkIn(text: string): PastedLink | null {
  const urls = findUrls(text)
  // A title may have a name that looks like an address, as in "Amazon.com: A book".
  const found = urls.find(({ typed }) => /^https?:/i.test(typed)) ?? urls[0]
  return found ? { url: found.url, title: titleAround(text, found) } : null
}

/** The first line with words before the link, or else after it. */
function titleAround(text: string, found: FoundUrl): string {
  const lines = textsAround(text, found).flatMap((part) => part.split(/[\r\n]+/))
  const titles = lines.map((line) => withoutEnclosure(withoutSeparators(line)))
  return titles.find((title) => /[\p{L}\p{N}]/u.test(title) && !/^https?:/i.test(title)) ?? ''
}

const opener = /[\p{Ps}\p{Pi}\p{Pf}<＜"']$/u
const closer = /^\.?[\p{Pe}\p{Pi}\p{Pf}>＞"']/u

/** The texts before and after a link, without the quotes or brackets around it. */
export function textsAround(text: string, { at, typed }: Omit<FoundUrl, 'url'>): [before: string, after: string] {
  const before = text.slice(0, at)
  const after = text.slice(at + typed.length)
  const isEnclosed = opener.test(before) && closer.test(after)
  return isEnclosed ? [before.slice(0, -1), after.replace(closer, '')] : [before, after]
}

/** A text without the punctuation that set it apart from a link. A leading period stays in a word such as ".NET". */
export function withoutSeparators(text: string): string {
  return text.replace(/^(?:[\s\p{Pd}|｜:：,，、،;。·]|\.(?!\p{L}))+|[\s\p{Pd}|｜:：,，、،;·]{1,20}$/gu, '')
}

/** A text without the quotes or brackets that enclose all of it. */
function withoutEnclosure(text: string): string {
  return text.replace(/^[\p{Ps}\p{Pi}\p{Pf}"']((?:[^\p{Ps}\p{Pe}\p{Pi}\p{Pf}"]|’)*)[\p{Pe}\p{Pi}\p{Pf}"']$/u, '$1')
}
