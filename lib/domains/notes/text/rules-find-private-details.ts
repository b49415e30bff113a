import { callUrlMatcher } from '#domains/events/meeting-links/rules'
import { findUrls } from '#lib/markdown/urls'
import { withoutListOrHeadingMarker } from '#lib/text/find-in-markdown'

export type PrivateDetails = { callLinks: string[]; emails: string[] }

// Not after a slash or an @, as in a mailing list's archive or a Mastodon name.
const emailAddress = /(?<![\p{L}\d._%+/@-])[\p{L}\d._%+-]{1,64}@(?:[\p{L}\d-]{1,63}\.){1,8}\p{L}{2,24}/gu

/** Finds what a pasted chat often has, and readers of the notes shouldn't get. Lists each link and address once. */
export function findPrivateDetails(markdown: string, callUrls: readonly string[]): PrivateDetails {
  // Undo Markdown's escapes, and separate URLs from the marks around them.
  const text = markdown.replaceAll('\\', '').replace(/\]\(|[*`|]|(?<=^|\s)_{1,3}|_{1,3}(?=[.,]?(?:\s|$))/g, ' $& ')
  const urls = [...new Map(findUrls(text).map((found) => [found.typed, found])).values()]
  const isCall = callUrlMatcher(callUrls)

  return {
    callLinks: urls.filter(({ url }) => isCall(url)).map(({ typed }) => typed),
    emails: [...new Set(text.match(emailAddress))],
  }
}

/** Cuts the links to these calls out of a text, and keeps their labels. A line with nothing else goes. */
export function withoutCallLinks(markdown: string, callUrls: readonly string[]): string {
  const hasLink = (text: string) => findPrivateDetails(text, callUrls).callLinks.length > 0
  if (callUrls.length === 0 || !hasLink(markdown)) return markdown

  const cutFrom = (line: string) =>
    line
      .replace(/!?\[([^[\]]*)\]\([^()]*\)/g, (link, label) => (hasLink(link) ? label : link))
      .replace(/ ?(?:<[^\s<>]+>|[!-'*-~]+)/g, (word) => (hasLink(word) ? '' : word))

  const cutOrDrop = (line: string) => {
    const cut = cutFrom(line).replaceAll(' ()', '')
    return hasLink(cut) || withoutListOrHeadingMarker(`${cut} `).trim() === '' ? [] : cut
  }
  return markdown
    .split('\n')
    .flatMap((line) => (hasLink(line) ? cutOrDrop(line) : line))
    .join('\n')
}
