import { textOf } from './excerpt.ts'
import type { Rendered } from './render.ts'

/**
 * The Markdown without the comments that its stored tree doesn't show. Earlier releases hid `<!-- this -->` and `[//]:
 * # (this)`, so a new rendering or an export must not publish them.
 */
export function withoutHiddenComments({ markdown, tree }: Rendered): string {
  const shown = tree.children.map(textOf).join('')
  // Tell whether all HTML comments are visible by counting `<!--`. Searching for each comment would miss those that
  // contain markup, because their rendered text differs from their source.
  const allShown = shown.split('<!--').length >= markdown.split('<!--').length
  // An unclosed comment matches to the end of the text and is kept, so that the text is scanned only once.
  const comments = /<!--(?:[\s\S]*?-->|([\s\S]*))|^\[[^\]\n]+\]: (?:#|<>) .*/gm
  return markdown.replace(comments, (comment, open) =>
    open !== undefined || (allShown && comment.startsWith('<')) || shown.includes(comment) ? comment : '',
  )
}
