import { callUrlMatcher } from '#domains/events/meeting-links/rules'
import { isPersonalLink } from '#lib/auth/personal-links'
import { findUrls } from '#lib/markdown/urls'

export type PrivateDetails = { callLinks: string[]; personalLinks: string[]; emails: string[] }

// Not after a slash or an @, as in a mailing list's archive or a Mastodon name.
const emailAddress = /(?<![\p{L}\d._%+/@-])[\p{L}\d._%+-]{1,64}@(?:[\p{L}\d-]{1,63}\.){1,8}\p{L}{2,24}/gu

/** Finds what a pasted chat often has, and readers of the notes shouldn't get. Lists each link and address once. */
export function findPrivateDetails(markdown: string, callUrls: readonly string[]): PrivateDetails {
  // Undo Markdown's escapes, and separate URLs from the marks around them.
  const text = markdown.replaceAll('\\', '').replace(/\]\(|[*`|]|(?<=^|\s)_{1,3}|_{1,3}(?=[.,]?(?:\s|$))/g, ' $& ')
  const urls = [...new Map(findUrls(text).map((found) => [found.typed, found])).values()]
  const linksThat = (matches: (url: string) => boolean) =>
    urls.filter(({ url }) => matches(url)).map(({ typed }) => typed)

  return {
    callLinks: linksThat(callUrlMatcher(callUrls)),
    personalLinks: linksThat(isPersonalLink),
    emails: [...new Set(text.match(emailAddress))],
  }
}
