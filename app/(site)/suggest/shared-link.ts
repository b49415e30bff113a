import { returnPath } from '#domains/people/person/schema'
import { parsePastedLink } from '#domains/resources/suggestions/rules-pasted-link'
import { paths } from '#lib/paths'
import { typedSearchText } from '#lib/text/schemas'

/** What was pasted (`url`) or shared, as one text. Android leaves `url` empty, and puts the link into `text`. */
export function sharedTextOf({ title, url, text }: Record<string, unknown>): string {
  return [title, url, text]
    .map((part) => typedSearchText.parse(part))
    .filter(Boolean)
    .join('\n')
}

/** Where a visitor returns after signing in. Such a path has a limit, so a long title is left out. */
export function returnPathWith(shared: string): string {
  const { title = '', url = '' } = parsePastedLink(shared) ?? {}
  const choices = [`${title} ${url}`.trim(), url].map((text) => paths.suggest(text))
  return choices.find((path) => returnPath.parse(path)) ?? paths.suggest()
}
