const redirectUrl = /^https?:\/\/(?:(?:www\.)?google\.[a-z.]+\/url\?|[\w.-]+\.safelinks\.protection\.|urldefense\.)/i

export const urlInParametersOf = (url: string): string | undefined =>
  url.length < 4000
    ? URL.parse(url)
        ?.searchParams.values()
        .find((value) => /^https?:\/\//i.test(value))
    : undefined

/** Where a link leads that Google, Outlook or Proofpoint has wrapped. The wrapper can hold its recipient's address. */
export function unwrapUrl(url: string): string {
  if (!redirectUrl.test(url)) return url
  const escaped = url.includes('/v2/url?') ? url.replaceAll('-', '%').replaceAll('_', '/') : url
  const target = /\/v3\/__(http.{1,2000}?)__;/.exec(url)?.[1] ?? urlInParametersOf(escaped)
  return target ? unwrapUrl(target) : url
}
