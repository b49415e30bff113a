import type { Link, Paragraph, RootContent } from 'mdast'
import remarkCjkFriendly from 'remark-cjk-friendly/parseOnly'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { cleanUpNode } from '#lib/markdown/clean-up-node'
import { blocksOfHtml, convertInlineHtml, flattenToInline, isBlock, leadingTagOf } from '#lib/markdown/html-to-markdown'
import { isTooSlowToParse } from '#lib/markdown/limits'
import { remarkFormulas } from '#lib/markdown/remark-formulas'
import {
  hasInlineChildren,
  lineOf,
  mergeTextNodes,
  nodesIn,
  textNode,
  textOf,
  withChildren,
} from '#lib/markdown/syntax-tree-helpers'
import { withUrlEndsMarked } from '#lib/markdown/urls'
import { t } from '#lib/translation/t'

/** A chunk of a text, with the number of its first line. */
export type TextChunk = { text: string; line: number }

/** `urls` maps reference labels to URLs. `depth` is how deeply this Markdown is nested within HTML. */
type Context = { urls: ReadonlyMap<string, string>; warn: ReaderContext['warn']; depth?: number }

const parser = unified()
  .data('micromarkExtensions', [{ disable: { null: ['emailAutolink'] } }])
  .use(remarkParse)
  .use(remarkGfm, { singleTilde: false })
  .use(remarkCjkFriendly)
  .use(remarkFormulas)
  .freeze()

export const maxChunkLength = 40_000
const maxHtmlTags = 50_000
export const tableStart = /^\s*<table[\s>]/i

export const normalizeLinkLabel = (text: string): string => text.trim().replace(/\s+/g, ' ').toLowerCase()

/** Wraps a chunk of text in a code block, as the fallback when it is not parsed. */
export function asCodeBlock({ text, line }: TextChunk): RootContent {
  return { type: 'code', value: text.trimEnd(), position: { start: { line, column: 1 }, end: { line, column: 1 } } }
}

function fallBackToCodeBlock(piece: TextChunk, { warn }: Context): RootContent[] {
  warn(piece.line, t('The text from here on has a paragraph, table, or list that’s too long or too nested to read.'))
  return [asCodeBlock(piece)]
}

/** Shifts the nodes' line numbers to those of the file. A node without a position gets that of the previous node. */
function withFileLineNumbers(blocks: RootContent[], first: number): RootContent[] {
  let before = { line: first, column: 1 }
  for (const node of blocks.flatMap(nodesIn)) {
    const { start, end } = node.position ?? {}
    if (start) before = { ...start, line: start.line + first - 1 }
    node.position = { start: before, end: end ? { ...end, line: end.line + first - 1 } : before }
  }
  return blocks
}

export function parseHtml(piece: TextChunk, context: Context): RootContent[] {
  const blocks = piece.text.split(/<\w/, maxHtmlTags).length < maxHtmlTags && blocksOfHtml(piece.text)
  return blocks ? withFileLineNumbers(blocks, piece.line).flatMap(cleanUpNode) : fallBackToCodeBlock(piece, context)
}

/** Parses Markdown into blocks, converting HTML to Markdown nodes and reference links to inline links. */
export function parseMarkdown(piece: TextChunk, context: Context): RootContent[] {
  const [text, { line }] = [withUrlEndsMarked(piece.text), piece]
  if (text.length > maxChunkLength || isTooSlowToParse(text)) return fallBackToCodeBlock(piece, context)
  // Append dummy link definitions, since the parser treats `[label]` as a link only if the same chunk defines it.
  const labels = [...text.matchAll(/\[([^[\]\n]{1,200})\]/g)].map(([, label = '']) => normalizeLinkLabel(label))
  const placeholders = [...new Set(labels)]
    .filter((label) => context.urls.has(label))
    .map((label) => `\n\n[${label}]: #`)
  let blocks = parser.parse(text + placeholders.join('')).children.filter((node) => startOf(node) < text.length)
  // An unclosed code or HTML block at the end swallows the dummy link definitions, so remove them from it.
  const last = blocks.at(-1)
  if (last && 'value' in last && placeholders.length > 0) last.value = last.value.replace(placeholders.join(''), '')
  blocks = resolveHtmlAndRefsInBlocks(withFileLineNumbers(blocks, line), text, context)
  return blocks.flatMap(cleanUpNode)
}

const startOf = (node: RootContent) => node.position?.start.offset ?? 0
const sourceOf = (node: RootContent, text: string) => text.slice(startOf(node), node.position?.end.offset)

/** Rejoins each HTML table that empty lines split into its tags and the paragraphs of its cells. */
function withWholeTables(nodes: readonly RootContent[], text: string, context: Context): RootContent[] {
  const joined: RootContent[] = []
  let start = -1

  for (const node of nodes) {
    if (node.type === 'html' && tableStart.test(node.value)) start = joined.length
    // A table with headings or lists is only layout.
    if (!/^(?:html|paragraph)$/.test(node.type) && !isIndentedHtml(node, text)) start = -1
    joined.push(node)
    if (start < 0 || !/<\/table>/i.test(textOf(node))) continue

    const hasMarkdown = joined.slice(start).some(({ type }) => type === 'paragraph')
    if (hasMarkdown) joined.push(...tableOfParts(joined.splice(start), text, context))
    start = -1
  }
  return joined
}

const isIndentedHtml = (node: RootContent, text: string) => node.type === 'code' && !/^[`~$]/.test(sourceOf(node, text))

function tableOfParts(parts: readonly RootContent[], text: string, context: Context): RootContent[] {
  const inline = parts.flatMap((part): RootContent[] =>
    part.type === 'paragraph' ? [...part.children, textNode(' ')] : [{ type: 'html', value: textOf(part) }],
  )
  const blocks = resolveInlineHtmlAndRefs(inline, text, context).map((node) =>
    isBlock(node) ? node : withChildren<Paragraph>({ type: 'paragraph', children: [] }, [node]),
  )

  // Converted nodes have no position, but the preview names each row by its line.
  for (const node of blocks.flatMap(nodesIn))
    node.position ??= nodesIn(node).find(({ position }) => position)?.position ?? parts[0]?.position
  return blocks
}

function resolveHtmlAndRefsInBlocks(nodes: readonly RootContent[], text: string, context: Context): RootContent[] {
  const joined: RootContent[] = []
  for (const node of withWholeTables(nodes, text, context)) {
    const last = joined.at(-1)
    // Rejoin HTML that the Markdown parser split at an empty line. If the rest was indented, it was parsed as code.
    const mayBeHtml = node.type === 'html' || isIndentedHtml(node, text)
    const goesOn = mayBeHtml && last?.type === 'html' && leadingTagOf(last.value) && leadingTagOf(textOf(node))
    if (goesOn && last.position && node.position) {
      last.value += '\n'.repeat(lineOf(node) - last.position.end.line) + textOf(node)
      last.position.end = node.position.end
    } else joined.push(node)
  }
  return joined.flatMap((node): RootContent[] => {
    const { position } = node
    if (node.type === 'html') return parseHtmlBlock({ text: node.value, line: lineOf(node) }, context)
    // Real link definitions were removed earlier, so this one is plain text, such as "[Ana]: agreed".
    if (node.type === 'definition') return [{ type: 'paragraph', position, children: [textNode(sourceOf(node, text))] }]
    if (node.type === 'code' && !isIndentedHtml(node, text)) node.data = { isFenced: true }
    if (node.type === 'listItem') {
      const number = Number.parseInt(sourceOf(node, text).slice(0, 10), 10)
      if (number >= 0) node.data = { number }
    }
    if (!('children' in node)) return [node]
    if (!hasInlineChildren(node)) return [withChildren(node, resolveHtmlAndRefsInBlocks(node.children, text, context))]
    const words = resolveInlineHtmlAndRefs(node.children, text, context)
    if (node.type !== 'paragraph') return [withChildren(node, flattenToInline(words))]
    // Inline HTML can produce lists and other blocks, so split the paragraph around them.
    const blocks: RootContent[] = []
    for (const [at, word] of words.entries()) {
      if (isBlock(word)) blocks.push(word)
      else if (at === 0 || isBlock(words[at - 1])) blocks.push(withChildren(node, [word]))
      else (blocks.at(-1) as { children: RootContent[] }).children.push(word)
    }
    for (const inner of blocks.flatMap(nodesIn)) inner.position ??= position
    return blocks
  })
}

/** Matches lines of HTML tags that only wrap or separate the content after them. */
const wrapperTags =
  /^(?:[ \t]*(?:<\/?(?:aside|div|center|details|section|br|hr|img)\b[^<>]*>[ \t]*|<summary>.*<\/summary>){1,9}\n)+(?=[ \t]{0,3}[^<\s])/i

function parseHtmlBlock({ text, line }: TextChunk, context: Context): RootContent[] {
  const { depth = 0 } = context
  const inner = { ...context, depth: depth + 1 }
  if (!leadingTagOf(text))
    return depth < 2
      ? parseMarkdown({ text: `\\${text.trimStart()}`, line }, inner)
      : withFileLineNumbers([{ type: 'paragraph', children: [textNode(text)] }], line)
  // Parse the text after opening tags such as `<aside>` as Markdown, which Notion and many authors write there.
  const tags = depth < 2 ? wrapperTags.exec(text)?.[0] : undefined
  if (!tags) return parseHtml({ text, line }, context)
  const rest = { text: text.slice(tags.length), line: line + tags.split('\n').length - 1 }
  return [...parseHtml({ text: tags, line }, context), ...parseMarkdown(rest, inner)]
}

function resolveInlineHtmlAndRefs(nodes: readonly RootContent[], text: string, context: Context): RootContent[] {
  const words = nodes.flatMap((node, at): RootContent[] => {
    if (node.type === 'linkReference' || node.type === 'imageReference') {
      const [url, { position }] = [context.urls.get(normalizeLinkLabel(node.identifier)), node]
      if (url === undefined) return [textNode(sourceOf(node, text))]
      if (node.type === 'imageReference') return [{ type: 'image', url, alt: node.alt, position }]
      return resolveInlineHtmlAndRefs([{ type: 'link', url, position, children: node.children }], text, context)
    }
    // Code such as `handlers[i](event)` is not a link.
    if (node.type === 'link' && /^\w+$/.test(node.url) && /\w/.test(text.charAt(startOf(node) - 1)))
      return [textNode(sourceOf(node, text))]
    if (node.type === 'link' && node.url.endsWith(textOf(node)) && /^[hw]/i.test(sourceOf(node, text)))
      return [repairBareUrl(node, nodes[at + 1])]
    if (!('children' in node)) return [node]
    return [withChildren(node, flattenToInline(resolveInlineHtmlAndRefs(node.children, text, context)))]
  })
  return mergeTextNodes(convertInlineHtml(words))
}

/** Repairs a bare URL: the Markdown parser leaves backslash escapes in it, and cuts off its trailing underscores. */
function repairBareUrl(link: Link, next: RootContent | undefined): Link {
  const end = (next?.type === 'text' && /^_+(?![^\s.,)])/.exec(next.value)?.[0]) || ''
  if (next?.type === 'text') next.value = next.value.slice(end.length)
  const whole = (text: string) => (text + end).replace(/\\(?=[!-/:-@[-`{-~]|$)/g, '').replaceAll('&amp;', '&')
  return { ...link, url: whole(link.url), children: [textNode(whole(textOf(link)))] }
}
