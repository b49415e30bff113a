export const linkSchemes = ['http', 'https', 'mailto', 'tel', 'sms']

const host = /^(?:[\p{L}\p{N}-]+\.)+\p{L}{2,}(?::\d+)?(?:[/?#]|$)/u
const fileName = /^[^./]+\.(?:md|html?|pdf|txt|png|jpe?g|gif|svg|webp|docx?|pptx?|xlsx?)(?:[?#]|$)/i

/**
 * Turns the typed target of a link into a URL, adding the scheme, which people often omit. Null if the target is not an
 * allowed URL. With `allowsSlug`, a bare word links to a page in the same folder.
 */
export function linkTargetToUrl(target: string, allowsSlug: boolean): string | null {
  if (target.startsWith('//')) return `https:${target}`
  if (/^(?:[/#?]|\.\.?\/)/.test(target)) return target
  // Check only the start of the target, for speed: reference links can repeat a long one thousands of times.
  const start = target.slice(0, 300)
  if (host.test(start) && !fileName.test(start)) return `https://${target}`
  // Lowercase the scheme, because phone keyboards capitalize it ("Https:").
  const scheme = /^([^:/?#]*):/.exec(start)?.[1]?.toLowerCase()
  if (scheme !== undefined) return linkSchemes.includes(scheme) ? scheme + target.slice(scheme.length) : null
  if (/^[^@/]+@[^@/]+$/.test(start)) return `mailto:${target}`
  if (/^\+\d[\d().-]{5,}$/.test(start)) return `tel:${target}`
  return allowsSlug && target !== '' ? target : null
}

/** Makes a link's URL absolute, for use outside the site. Null for a `#fragment` link or an invalid URL. */
export function absoluteUrl(href: unknown, siteUrl: string): string | null {
  if (typeof href !== 'string' || href.startsWith('#')) return null
  if (linkSchemes.some((scheme) => href.startsWith(`${scheme}:`))) return href
  return URL.canParse(href, siteUrl) ? new URL(href, siteUrl).href : null
}

/** Matches the URL of a stored picture. Texts can embed only these, because pages load nothing from other sites. */
export const storedPictureUrl = /^\/pictures\/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

export const pictureIdOf = (url: string): string => url.slice(url.lastIndexOf('/') + 1)

export function pictureMarkdown({ url, alt }: { url: string; alt: string }): string {
  return `![${alt.replace(/\s/g, ' ').replace(/[\\[\]`*_<&~]/g, '\\$&')}](${url})`
}

/** The stored pictures that a text embeds as `![alt](url)`, in order. */
export function picturesIn(markdown: string): { url: string; alt: string }[] {
  return [...markdown.matchAll(/!\[([^\\[\]\n]*(?:\\.[^\\[\]\n]*)*)\]\((\/pictures\/[\w-]{36})\)/g)]
    .map(([, alt = '', url = '']) => ({ url, alt: alt.replace(/\\(.)/g, '$1') }))
    .filter(({ url }) => storedPictureUrl.test(url))
}
