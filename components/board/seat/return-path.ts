import { paths } from '#lib/paths'

/** Where a sign-in on another page leads back to: the board, with `idea` as the prefilled title of a topic. */
export function boardReturnPathOf(slug: string, idea: string): string {
  // `idea` may hold half an emoji. `toWellFormed` makes it safe for a URL.
  const withIdea = paths.proposeIdea(slug, idea.toWellFormed())

  // The sign-in page ignores a return path of more than 200 characters.
  return idea && withIdea.length <= 200 ? withIdea : paths.board(slug)
}
