import type { Element, ElementContent } from 'hast'
import type { Heading, ListItem, Nodes, RootContent } from 'mdast'
import { unwrapUrl } from '#lib/text/unwrap-url'
import { cleanUpNode } from './clean-up-node.ts'
import { blocksOfHtml } from './html-to-markdown.ts'
import { linkSchemes } from './links.ts'
import { withNestedLists } from './pasted-lists.ts'
import { blockToMarkdown } from './serialize-blocks.ts'
import { nodesIn, textNode, textOf, withChildren } from './syntax-tree-helpers.ts'

/**
 * The Markdown for a clipboard's HTML. Null if its plain text loses no heading, list or link: that may be Markdown or code
 * already, which the conversion would escape.
 */
export function markdownOfPastedHtml(html: string, plain: string): string | null {
  const blocks = (blocksOfHtml(html, prepareChildren) ?? []).flatMap(rewriteNode).flatMap(cleanUpNode)
  const nodes = blocks.flatMap(nodesIn)
  if (!nodes.some((node) => isLostIn(plain, node))) return null

  lowerHeadings(nodes.filter((node) => node.type === 'heading'))
  return blocks.map(blockToMarkdown).join('\n\n')
}

function isLostIn(plain: string, node: Nodes): boolean {
  if (node.type !== 'link') return node.type === 'heading' || node.type === 'list'

  return !plain.includes(node.url.replace(/^\w+:(?:\/\/)?|\/$/g, ''))
}

/** The first level is the page's own title. */
function lowerHeadings(headings: Heading[]): void {
  if (!headings.some(({ depth }) => depth === 1)) return

  for (const heading of headings) heading.depth = Math.min(6, heading.depth + 1) as Heading['depth']
}

/** Says with tags what programs say with styles and roles. */
function prepareChildren(parent: Element, keepsLines = false): void {
  if (parent.tagName === 'pre') return
  if (!/^[ou]l$/.test(parent.tagName)) parent.children = withNestedLists(parent.children)

  for (const child of parent.children) {
    // Word wraps the lines of its HTML in the middle of sentences.
    if (child.type === 'text') child.value = child.value.replace(keepsLines ? /\u00a0/g : /[\u00a0\r\n]/g, ' ')
    if (child.type !== 'element') continue

    const { role, ariaLevel, style = '' } = child.properties
    if (String(role) === 'heading') child.tagName = `h${Math.min(6, Number(ariaLevel) || 2)}`
    if (child.tagName === 'span') child.children = withEmphasis(child.children, String(style))
    prepareChildren(child, keepsLines || /white-space(?:-collapse)?: ?pre/.test(String(style)))
  }
}

const emphasisStyles = {
  strong: /font-weight: ?(?:bold|[6-9]00)/,
  em: /font-style: ?italic/,
  del: /text-decoration[^;]*line-through/,
}

function withEmphasis(children: ElementContent[], style: string): ElementContent[] {
  return Object.entries(emphasisStyles)
    .filter(([, pattern]) => pattern.test(style))
    .reduce(
      (inner, [tagName]): ElementContent[] => [{ type: 'element', tagName, properties: {}, children: inner }],
      children,
    )
}

/** Returns what takes a node's place. */
function rewriteNode(node: RootContent): RootContent[] {
  // Texts can show only uploaded pictures. Chats draw their emoji as pictures.
  if (node.type === 'image') return /^\p{Extended_Pictographic}/u.test(node.alt ?? '') ? [textNode(node.alt ?? '')] : []
  if (!('children' in node)) return [node]

  const children = joinEmphasis(node.children.flatMap(rewriteNode))
  const rewritten = withChildren(node, children)

  switch (rewritten.type) {
    case 'link': {
      const leadsSomewhere = linkSchemes.some((scheme) => rewritten.url.startsWith(`${scheme}:`))
      return leadsSomewhere && textOf(rewritten).trim()
        ? [{ ...rewritten, url: unwrapUrl(rewritten.url), title: null }]
        : children
    }
    case 'heading':
      return [
        withChildren(
          rewritten,
          children.flatMap((child): RootContent[] => (child.type === 'strong' ? child.children : [child])),
        ),
      ]
    case 'list':
      return [{ ...rewritten, spread: false }]
    case 'listItem':
      return [withCheckbox({ ...rewritten, spread: false })]
    default:
      return [rewritten]
  }
}

/** Programs split a bold phrase into runs, and `**a****b**` isn't bold in Markdown. */
function joinEmphasis(nodes: readonly RootContent[]): RootContent[] {
  const joined: RootContent[] = []

  for (const node of nodes) {
    const last = joined.at(-1)
    const goesOn = last?.type === node.type && /^(?:strong|emphasis|delete)$/.test(node.type)
    if (goesOn && 'children' in last && 'children' in node)
      joined[joined.length - 1] = withChildren(last, joinEmphasis([...last.children, ...node.children]))
    else joined.push(node)
  }
  return joined
}

/** Notion writes a to-do's checkbox as text, which would be escaped. */
function withCheckbox(item: ListItem): ListItem {
  const text = nodesIn(item)[2]
  if (text?.type !== 'text') return item

  const [typed = '', mark] = /^\[([ x])\] +/.exec(text.value) ?? []
  text.value = text.value.slice(typed.length)
  return mark ? { ...item, checked: mark === 'x' } : item
}
