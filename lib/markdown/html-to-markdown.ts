import type { Element, ElementContent, Root } from 'hast'
import { Parser } from 'htmlparser2'
import type { RootContent } from 'mdast'
import rehypeParse from 'rehype-parse'
import rehypeRemark from 'rehype-remark'
import { unified } from 'unified'
import { t } from '#lib/translation/t'
import { hasInlineChildren, mergeTextNodes, nodesIn, textNode, textOf, withChildren } from './syntax-tree-helpers.ts'

// Not translated: HTML.
const blockTags =
  `address article aside blockquote center dd details div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6
  header hr li main menu nav ol p pre section summary table tbody td tfoot th thead tr ul`.split(/\s+/)
// Not translated: HTML.
const otherTags =
  `a abbr audio b bdi big body br button caption cite code col colgroup del dfn em embed font head html html-blob i iframe
  img input ins kbd label link mark meta nobr noscript object picture q s samp script small source span strike strong style sub sup svg
  template time title tt u var video wbr`.split(/\s+/)
const knownTags = new Set([...blockTags, ...otherTags])

const maxDepth = 200

/** The name of the HTML tag that a text begins with; undefined if it is no known tag, such as `<String>`. */
export function leadingTagOf(text: string): string | undefined {
  const name = /^\s*<\/?([\w-]+)(?=[\s/>]|$)/.exec(text)?.[1]?.toLowerCase()
  return name && knownTags.has(name) ? name : undefined
}

const parser = unified().use(rehypeParse, { fragment: true }).freeze()
const converter = unified().use(rehypeRemark, { newlines: true, document: false }).freeze()
const blockConverter = unified().use(rehypeRemark, { newlines: true }).freeze()

/** Changes the element around the parsed HTML, before it is converted. */
type Prepare = (element: Element) => void

/** Converts HTML to Markdown blocks, since the site would show HTML as text. Null if it is nested too deeply. */
export function blocksOfHtml(html: string, prepare?: Prepare): RootContent[] | null {
  return htmlToMarkdownNodes(`<div>${html}</div>`, blockConverter, prepare)
}

/** Converts the inline HTML in a paragraph to Markdown nodes. The parser gives each tag as a separate node. */
export function convertInlineHtml(nodes: readonly RootContent[]): RootContent[] {
  const tags = nodes.flatMap((node) => (node.type === 'html' ? node.value : [])).join('')
  // An unclosed tag is text, as in "the <table> element", unless it has attributes or needs no end tag.
  const isTag = (node: RootContent) => {
    const name = node.type === 'html' && leadingTagOf(node.value)
    return (
      name && (/^<(?:\/|(?:a|br|hr|p|li|wbr)\b|[^>]*=)/i.test(textOf(node)) || tags.toLowerCase().includes(`</${name}`))
    )
  }
  const asText = (node: RootContent) => (node.type === 'html' ? textNode(node.value) : node)
  if (!nodes.some(isTag)) return nodes.map(asText)
  // Markdown nodes between the tags pass through the converter as numbered placeholders.
  const html = nodes.map((node, at) => {
    if (isTag(node)) return textOf(node)
    const isText = node.type === 'text' || node.type === 'html'
    return isText ? node.value.replaceAll('&', '&amp;').replaceAll('<', '&lt;') : `\uFDD0${at}\uFDD1`
  })
  const filled = (value: string) =>
    value
      .split(/\uFDD0(\d+)\uFDD1/)
      .map((part, at) => (at % 2 ? (nodes[Number(part)] ?? textNode('')) : textNode(part)))
  const fill = (node: RootContent): RootContent[] => {
    if (node.type === 'text') return filled(node.value)
    if ('value' in node) return [{ ...node, value: filled(node.value).map(textOf).join('') }]
    return ['children' in node ? withChildren(node, mergeTextNodes(node.children.flatMap(fill))) : node]
  }
  const converted = htmlToMarkdownNodes(`<span>\uFDD2${html.join('')}\uFDD2</span>`, converter)
  if (!converted) return nodes.map(asText)
  // Drop source positions, which refer to the temporary HTML, and the U+FDD2 markers that protected its outer spaces.
  for (const node of converted.flatMap(nodesIn)) {
    node.position = undefined
    if ('value' in node) node.value = node.value.replaceAll('\uFDD2', '')
  }
  return mergeTextNodes(converted.flatMap(fill))
}

/** Flattens blocks to inline nodes separated by line breaks, for a parent that can't hold blocks. */
export function flattenToInline(nodes: readonly RootContent[]): RootContent[] {
  return nodes.flatMap((node, at): RootContent[] => {
    if (node.type === 'thematicBreak') return []
    if (!isBlock(node)) return isBlock(nodes[at - 1]) ? [{ type: 'break' }, node] : [node]
    const words =
      'children' in node ? flattenToInline(node.children) : [{ type: 'inlineCode', value: textOf(node) } as const]
    return at > 0 && words.length > 0 ? [{ type: 'break' }, ...words] : words
  })
}

export const isBlock = (node: RootContent | undefined): boolean =>
  /^(?:paragraph|heading|list|listItem|blockquote|code|table\w*|thematicBreak)$/.test(node?.type ?? '')

function htmlToMarkdownNodes(html: string, processor: typeof converter, prepare?: Prepare): RootContent[] | null {
  if (isTooNested(html)) return null
  const tree = parser.parse(html)
  for (const node of tree.children) if (node.type === 'element') prepare?.(node)

  const summaries = new Set<number | undefined>()
  normalizeHtmlTree(tree, summaries)
  const { children } = processor.runSync(tree)
  for (const node of children.flatMap(nodesIn)) {
    if (node.type === 'paragraph' && summaries.has(node.position?.start.offset ?? -1)) node.data = { isSummary: true }
    if (hasInlineChildren(node) && 'children' in node) Object.assign(node, { children: flattenToInline(node.children) })
  }
  return children
}

/** Whether HTML is nested so deeply that the parser would take quadratic time and the converter overflow the stack. */
function isTooNested(html: string): boolean {
  let depth = 0
  const counter = new Parser({
    onopentagname() {
      if (++depth > maxDepth) counter.pause()
    },
    onclosetag() {
      if (depth <= maxDepth) depth--
    },
  })
  counter.write(html)
  return depth > maxDepth
}

const elementsIn = ({ children }: Element): Element[] =>
  children.flatMap((child) => (child.type === 'element' ? [child, ...elementsIn(child)] : []))

/** Rewrites elements that the conversion to Markdown would drop or garble, such as videos and layout tables. */
function normalizeHtmlTree(parent: Root | Element, summaries: Set<number | undefined>): void {
  parent.children = parent.children.flatMap((node): ElementContent[] => {
    if (node.type === 'element') return normalizeElement(node, summaries)
    return node.type === 'text' ? [node] : []
  })
}

/** Rewrites an element and its content, and returns what takes its place. */
function normalizeElement(node: Element, summaries: Set<number | undefined>): ElementContent[] {
  const { tagName, properties } = node
  if (/^(?:iframe|embed|video|audio)$/.test(tagName)) return linkToMedia(node)

  for (const span of ['colSpan', 'rowSpan']) if (Number(properties[span]) > 20) properties[span] = 1
  if (tagName === 'table') return normalizeTable(node, summaries)

  if (tagName === 'summary') summaries.add(node.position?.start.offset)
  if (tagName === 'sup' || tagName === 'sub') node.children = raisedOrLoweredContentOf(node)
  node.tagName = convertibleTagOf(node)

  normalizeHtmlTree(node, summaries)
  return tagName === 'base' ? [] : [node]
}

/** A link in place of embedded media; nothing if it has no address. */
function linkToMedia(node: Element): Element[] {
  const href = [node, ...elementsIn(node)].find((one) => one.properties.src)?.properties.src
  if (!href) return []

  const value = String(node.properties.title || t('Embedded media'))
  return [{ ...node, tagName: 'a', properties: { href }, children: [{ type: 'text', value }] }]
}

/** Returns a table as Markdown can hold it: with a header row, and with its caption above it. */
function normalizeTable(table: Element, summaries: Set<number | undefined>): Element[] {
  const inner = elementsIn(table)
  const caption = inner.find((one) => one.tagName === 'caption' && table.children.includes(one))

  // A Markdown table cell holds only one line. Treat tables with block content as layout, and unwrap them.
  const isLayout = inner.some((one) => /^(?:table|ul|ol|li|h\d|pre|blockquote)$/.test(one.tagName))
  if (isLayout) unwrapTables([table, ...inner])
  else ensureHeaderRow(inner)

  normalizeHtmlTree(table, summaries)
  if (!caption) return [table]
  return [caption, { ...table, children: table.children.filter((child) => child !== caption) }]
}

function unwrapTables(elements: readonly Element[]): void {
  for (const one of elements) if (/^t(?:able|head|body|foot|r|d|h)$/.test(one.tagName)) one.tagName = 'div'
}

/** Makes the first row the header, if none of a table's elements is a header cell. */
function ensureHeaderRow(elements: readonly Element[]): void {
  if (elements.some((one) => one.tagName === 'th')) return

  const firstRow = elements.find((one) => one.tagName === 'tr')
  for (const cell of firstRow?.children ?? []) if (cell.type === 'element') cell.tagName = 'th'
}

/** An element's tag, or a plainer one where the conversion would get it wrong. */
function convertibleTagOf({ tagName, properties }: Element): string {
  if (/^(?:caption|dialog)$/.test(tagName)) return 'div'
  if (tagName === 'menu') return 'ul'
  if (/^(?:u|math)$/.test(tagName) || (tagName === 'a' && !properties.href)) return 'span'
  // Google Docs wraps copied text in a `<b>` that isn't bold.
  if (tagName === 'b' && /font-weight: ?normal/.test(String(properties.style))) return 'span'
  return tagName
}

/** Writes `<sup>6</sup>` as ⁶, other short text as ^(n+1), and a footnote's link in brackets. "1st" and small print stay. */
function raisedOrLoweredContentOf({ tagName, children }: Element): ElementContent[] {
  const text = (value: string) => ({ type: 'text', value }) as const
  const words = children.map((child) => (child.type === 'text' ? child.value : '\uFDD0')).join('')
  const [digits, mark] = tagName === 'sup' ? ['⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻', '^'] : ['₀₁₂₃₄₅₆₇₈₉₊₋₋', '_']
  if (/^[\d+−-]+$/.test(words))
    return [text(words.replace(/./g, (sign) => digits.charAt('0123456789+−-'.indexOf(sign))))]
  if (words.length > 12 || /^(?:st|nd|rd|th|[èe]\p{L}*|[oa®™*†]|\[.*|)$/u.test(words)) return children
  return words.includes('\uFDD0')
    ? [text('['), ...children, text(']')]
    : [text(mark + (words[1] ? `(${words})` : words))]
}
