import type { Metadata } from 'next'
import { siteLanguage } from '#lib/language'

/** The Open Graph and Twitter metadata for link previews: the site’s name and a picture of 1200 × 630 pixels. */
export function linkPreviewMetadata(
  siteName: string,
  picture: { url: string; alt: string },
): Pick<Metadata, 'openGraph' | 'twitter'> {
  const image = { ...picture, width: 1200, height: 630 }
  return {
    // Next resolves `./` to the address of the current page, also when a layout sets it.
    openGraph: { url: './', siteName, type: 'website', locale: siteLanguage().replace('-', '_'), images: [image] },
    twitter: { card: 'summary_large_image', images: [{ url: picture.url, alt: picture.alt }] },
  }
}

/** Escapes `$`, since Next.js inserts the title with `String.replace`, where patterns such as `$&` are special. */
export function escapeTitle(words: string): string {
  return words.replaceAll('$', '$$$$')
}

/** The template for all page titles. A `%s` in the site’s name is escaped, or Next would insert the title there too. */
export function pageTitleTemplateOf(siteName: string): string {
  return `%s · ${siteName.replaceAll('%s', '%\u2060s')}`
}

/** Puts what came of a form first in a page's title, with which a screen reader starts. */
export function titleWithResult(result: string | null, title: string): string {
  return result ? `${result.replace(/\.$/, '')} · ${title}` : title
}
