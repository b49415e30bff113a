import { findUrls, isWebUrl } from '#lib/markdown/urls'

/** The URLs of the web addresses in a text, without duplicates or the punctuation around them. */
export function addressesIn(text: string): string[] {
  return [...new Set(findUrls(text).map(({ url }) => url))]
}

/** The web addresses in a line. If a line of kind `link` is one URL, its punctuation is part of it. */
export function addressesOf({ kind, text }: { kind: string; text: string }): string[] {
  return kind === 'link' && isWebUrl(text) ? [text] : addressesIn(text)
}
