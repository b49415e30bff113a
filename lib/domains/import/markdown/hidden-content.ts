import { codePattern, makeLineCounter } from './to-standard-markdown.ts'

/** How each kind of comment opens and closes: HTML, Obsidian, Liquid, kramdown, MDX and Hugo, Jinja, CriticMarkup, link definitions. */
const comments: readonly [RegExp, RegExp][] = [
  [/<!--/, /-->/g],
  [/(?<!\d)%%|%%(?=[^\s.,])/, /%%/g],
  [/\{%-?\s*comment\s*-?%\}/, /\{%-?\s*endcomment\s*-?%\}/g],
  [/\{::comment\}/, /\{:\/(?:comment)?\}/g],
  [/\{\{?-? ?\/\*/, /\*\/ ?-?\}\}?/g],
  [/\{#\s/, /#\}/g],
  [/\{>>/, /<<\}/g],
  [/^ {0,3}\[[^\]\n]{1,200}\]: ?(?:#|<>)(?= )/, /$/gm],
]
const hiddenElement =
  /<(?<tag>[a-z][a-z\d]*)(?:\s+[\w:-]+(?:=(?:"[^"<>]*"|'[^'<>]*'|[^\s"'<>]+))?){0,30}?\s+(?:hidden(?=[\s=>/])|style=["'][^<>]{0,500}?(?:display:\s*none|visibility:\s*hidden))[^<>]{0,2000}>/
const openers = [hiddenElement.source, ...comments.map(([opens], at) => `(?<kind${at}>${opens.source})`)].join('|')

/**
 * Removes comments and hidden elements from a text, and returns the lines on which they began. Line numbers are
 * preserved. This runs before parsing, since comments can span blocks.
 * @param isHtml - if true, backticks don't mark code
 */
export function removeHiddenContent(text: string, isHtml: boolean): { shown: string; lines: number[] } {
  const next = new RegExp(isHtml ? openers : `${codePattern}|${openers}`, 'gim')
  const neverClosed = new Set<RegExp>()
  const lines: number[] = []
  const lineAt = makeLineCounter(text)
  let [shown, from] = ['', 0]
  for (let found = next.exec(text); found; found = next.exec(text)) {
    const { index, groups = {} } = found
    const closer = comments.find((_, at) => groups[`kind${at}`] !== undefined)?.[1]
    if (!closer && !groups.tag) continue
    let end = closer ? null : endOfElement(text, groups.tag ?? '', next.lastIndex)
    if (closer && !neverClosed.has(closer)) {
      closer.lastIndex = next.lastIndex
      if (closer.test(text)) end = closer.lastIndex
      else neverClosed.add(closer)
    }
    // As in Markdown editors, an unclosed comment at the start of a line hides the rest of the text. In the middle of a
    // line, the opening mark is more likely plain text.
    if (end === null && !/(?:^|\n)[ \t]*$/.test(text.slice(Math.max(0, index - 40), index))) continue
    end ??= text.length
    lines.push(lineAt(index))
    shown += text.slice(from, index) + text.slice(index, end).replace(/[^\n]+/g, '')
    from = next.lastIndex = end
  }
  return { shown: shown + text.slice(from), lines }
}

function endOfElement(text: string, name: string, from: number): number {
  if (/^(?:img|input|br|hr|source|embed)$/i.test(name)) return from
  const tags = new RegExp(`<(/?)${name}(?:\\s[^<>]*)?>`, 'gi')
  tags.lastIndex = from
  for (let depth = 1, tag = tags.exec(text); tag; tag = tags.exec(text)) {
    depth += tag[1] ? -1 : 1
    if (depth === 0) return tags.lastIndex
  }
  return text.length
}
