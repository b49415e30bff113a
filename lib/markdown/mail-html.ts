import type { Element, ElementContent, Root, RootContent } from 'hast'
import { toHtml } from 'hast-util-to-html'
import { escapeHtml } from '#lib/text/html'
import { withDirections } from './direction.ts'
import { withTranslatedFootnotes } from './footnotes.ts'
import { absoluteUrl } from './links.ts'

const mono = "font-family:ui-monospace,Menlo,Consolas,'Courier New',monospace"
const heading = (size: number) => `margin:8px 0;font-size:${size}px;line-height:${size + 8}px;font-weight:700`
const list = (padding: string) => `margin:0 0 16px;padding:${padding}`
const cell = 'padding:4px 12px 4px 0;text-align:left;vertical-align:top'

/** The allowed elements and their styles. Styles are inline, because many email programs drop stylesheets. */
const styles: Readonly<Record<string, string>> = {
  p: 'margin:0 0 16px',
  h1: heading(20),
  h2: heading(20),
  h3: heading(17),
  h4: heading(16),
  h5: heading(16),
  h6: heading(16),
  ul: list('0 0 0 24px'),
  ol: list('0 0 0 24px'),
  li: 'margin:0 0 4px',
  blockquote: 'margin:0 0 16px;padding:0 0 0 12px;border-left:3px solid #8fb0ff',
  pre: `margin:0 0 16px;white-space:pre-wrap;font-size:14px;${mono}`,
  code: `font-size:14px;${mono}`,
  table: 'margin:0 0 16px;border-collapse:collapse',
  thead: '',
  tbody: '',
  tr: '',
  th: cell,
  td: cell,
  strong: '',
  em: '',
  del: '',
  sup: '',
  sub: '',
  br: '',
  hr: '',
}

/** Converts sanitized Markdown to HTML for emails. Escapes text, and drops tags and attributes that aren't allowed. */
export function toMailHtml(tree: Root, siteUrl: string, linkColor = '#1b47bb'): string {
  const { children } = withDirections(withTranslatedFootnotes(tree))
  const nodes = children.flatMap((node) => toMailNodes(node, siteUrl, linkColor))
  // The only raw nodes are the texts that `toMailNodes` has escaped. It drops any that the tree had.
  return toHtml(nodes, { allowDangerousHtml: true, characterReferences: { useNamedReferences: true } })
}

function toMailNodes(node: RootContent, siteUrl: string, linkColor: string): ElementContent[] {
  // Escaped like the rest of the email. The library would leave `>` and quotation marks as they are.
  if (node.type === 'text') return [{ type: 'raw', value: escapeHtml(node.value) }]
  if (node.type !== 'element' || 'dataFootnoteBackref' in node.properties) return []

  const { tagName, properties } = node
  // Pictures become links, because Outlook can't show WebP.
  const content: ElementContent[] =
    tagName === 'img' ? [{ type: 'text', value: String(properties.alt) }] : node.children
  const children = content.flatMap((child) => toMailNodes(child, siteUrl, linkColor))

  const href = absoluteUrl(properties.href ?? properties.src, siteUrl)
  const style = `color:${linkColor};text-decoration:underline`
  if (href) return [{ ...node, tagName: 'a', properties: { className: ['link'], href, style }, children }]
  return Object.hasOwn(styles, tagName) ? [{ ...node, properties: mailPropertiesOf(node), children }] : children
}

function mailPropertiesOf({ tagName, properties: { start, value, dir } }: Element): Element['properties'] {
  // Mail programs lack logical properties, and the bullets of a list with directions can be on either side.
  const style = dir && /^[ou]l$/.test(tagName) ? list('0 24px') : styles[tagName]
  return { start, value, dir, style: style || undefined }
}
