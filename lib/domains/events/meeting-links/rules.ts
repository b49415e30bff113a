import { isWebUrl } from '#lib/markdown/urls'

/** A URL's host and path, without differences that copying and Markdown cause. */
function roomOf({ host, pathname }: URL): string {
  const path = pathname.replace(/%([2-7][\da-f])/gi, (_code, hex) => String.fromCharCode(Number.parseInt(hex, 16)))
  return (host.replace(/^www\./, '') + path.replace(/\/$/, '')).toLowerCase()
}

/** A passcode may be left out or added. But another value, as in `/watch?v=`, means another page. */
function haveSameParameters(url: URL, call: URL): boolean {
  if (call.pathname === '/') return url.search === call.search && url.hash === call.hash

  return [...url.searchParams].every(
    ([name, value]) => name === 'pwd' || (call.searchParams.get(name) ?? value) === value,
  )
}

/** Returns a test for whether a URL leads to one of these calls. */
export function callUrlMatcher(callUrls: readonly string[]): (url: string) => boolean {
  const calls = callUrls.filter(isWebUrl).map((text) => new URL(text))
  const rooms = calls.map(roomOf)

  return (text) => {
    if (!isWebUrl(text)) return false

    const url = new URL(text)
    const room = roomOf(url)
    return calls.some((call, at) => rooms[at] === room && haveSameParameters(url, call))
  }
}
