import { findUrls, isWebUrl } from '#lib/markdown/urls'

/** The distinct URLs in a text, without the punctuation around them. */
export function distinctUrlsIn(text: string): string[] {
  return [...new Set(findUrls(text).map(({ url }) => url))]
}

/** The URLs in a board's note. A `link` note that is a single URL is returned whole, even with trailing punctuation. */
export function urlsOfLine({ kind, text }: { kind: string; text: string }): string[] {
  return kind === 'link' && isWebUrl(text) ? [text] : distinctUrlsIn(text)
}
