import type { ListItem, Parents, RootContent, Text } from 'mdast'
import remarkGfm from 'remark-gfm'
import remarkStringify, { type Options } from 'remark-stringify'
import { unified } from 'unified'
import { isTooSlowToParse } from './limits.ts'
import { parseStoredMarkdown } from './render.ts'

const handlers: Options['handlers'] = {
  text({ value, data }: Text, _parent, state, info) {
    // Turn two consecutive line breaks, which come from converted HTML, into a paragraph break.
    if (!data?.isRaw) return state.safe(value, info).replace(/(?:&#xA;|\n){2}/g, '\n\n')
    return state.stack.includes('tableCell') ? value.replaceAll('|', '\\|') : value
  },
  // Keep each item's number as it was typed. The default handler would renumber the list.
  listItem(item: ListItem, list: Parents | undefined, state, info) {
    const counted = list?.type === 'list' && list.ordered ? (list.start ?? 1) + list.children.indexOf(item) : null
    const mark = counted === null ? '-' : `${item.data?.number ?? counted}.`
    const exit = state.enter('listItem')
    const text = state.containerFlow(item, info)
    exit()
    return state.indentLines(text, (line, at, isBlank) =>
      isBlank ? (at ? '' : mark) : `${at ? ' '.repeat(mark.length) : mark} ${line}`,
    )
  },
}

const writer = unified()
  .use(remarkStringify, { bullet: '-', rule: '-', handlers, unsafe: [{ character: '$', inConstruct: 'phrasing' }] })
  .use(remarkGfm, { singleTilde: false, tablePipeAlign: false })
  .freeze()

/** Writes a block as Markdown with as few escapes as possible, so that it is easy to edit. */
export function blockToMarkdown(block: RootContent): string {
  return dropNeedlessEscapes(writer.stringify({ type: 'root', children: [block] }).trimEnd())
}

const escaped = /\\([!-/:-@[-`{-~])/g
const withBareUrls = (markdown: string) =>
  markdown.replace(/(?<![^\s(])<(https?:\/\/[^\s<>]*[^\s<>_*~.,:;!?)])>(?=[.,;:!?)]{0,3}(?:\s|$))/g, '$1')
const syntaxTreeJsonOf = (markdown: string) =>
  JSON.stringify(parseStoredMarkdown(markdown), (key, value) => (key === 'position' ? undefined : value))

/** Removes the escapes that don't change how the site parses the text. remark escapes anything that could be markup. */
function dropNeedlessEscapes(markdown: string): string {
  const barest = withBareUrls(markdown).replace(escaped, '$1')
  if (barest === markdown || isTooSlowToParse(barest) || isTooSlowToParse(markdown)) return markdown
  const meaning = syntaxTreeJsonOf(markdown)
  if (syntaxTreeJsonOf(barest) === meaning) return barest
  const signs = [...new Set([...markdown.matchAll(escaped)].map(([, sign]) => sign))].slice(0, 8)
  const unescaping = (sign?: string) => (text: string) =>
    text.replace(escaped, (all, one) => (one === sign ? one : all))
  return [withBareUrls, ...signs.map(unescaping)].reduce((text, change) => {
    const changed = change(text)
    return changed !== text && syntaxTreeJsonOf(changed) === meaning ? changed : text
  }, markdown)
}
