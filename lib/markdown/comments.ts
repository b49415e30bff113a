import { textOf } from './excerpt.ts'
import type { Rendered } from './render.ts'

/**
 * Removes the Markdown comments that are not in the stored tree, which readers never saw. Earlier releases hid `<!--
 * comment -->` and `[//]: # (comment)`, and a new rendering or an export must not reveal them.
 */
export function withoutHiddenComments({ markdown, tree }: Rendered): string {
  const shown = tree.children.map(textOf).join('')
  // Tell whether all HTML comments are visible by counting `<!--`. Searching for each comment would miss those that
  // contain markup, because their rendered text differs from their source.
  const allShown = shown.split('<!--').length >= markdown.split('<!--').length
  // An unclosed `<!--` matches the rest of the text, which avoids rescanning it. That match is kept unchanged.
  const comments = /<!--(?:[\s\S]*?-->|([\s\S]*))|^\[[^\]\n]+\]: (?:#|<>) .*/gm
  return markdown.replace(comments, (comment, open) =>
    open !== undefined || (allShown && comment.startsWith('<')) || shown.includes(comment) ? comment : '',
  )
}
