/**
 * Joins wrapped lines, so that each paragraph and list item is one line, as in texts typed into a form. Keeps code as it is.
 */
export function unwrapLines(markdown: string): string {
  const parts = markdown.trim().split(/^(~~~[\s\S]*?^~~~)$/m)
  return parts.map((part, at) => (at % 2 === 1 ? part : part.replace(softLineBreak, ' '))).join('')
}

/** A line break within a paragraph: not before a blank line, a heading, a quote, a table, a list item or a footnote. */
const softLineBreak = /(?<=\S)\n[ \t]*(?=\S)(?!#|>|\||[-*+] |\d+[.)] |\[\^)/g
