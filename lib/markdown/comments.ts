import { textOf } from './excerpt.ts'
import type { Rendered } from './render.ts'

/** Earlier releases hid `<!-- this -->` and `[//]: # (this)`, so a new rendering or export must not publish them. */
export function withoutHiddenComments({ markdown, tree }: Rendered): string {
  const shown = tree.children.map(textOf).join('')
  // Count `<!--` to tell whether all comments are visible: one with markup in it doesn't match its source text.
  const allShown = shown.split('<!--').length >= markdown.split('<!--').length
  // An unclosed comment matches to the end of the text and is kept, so that the text is scanned only once.
  const comments = /<!--(?:[\s\S]*?-->|([\s\S]*))|^\[[^\]\n]+\]: (?:#|<>) .*/gm
  return markdown.replace(comments, (comment, open) =>
    open !== undefined || (allShown && comment.startsWith('<')) || shown.includes(comment) ? comment : '',
  )
}
