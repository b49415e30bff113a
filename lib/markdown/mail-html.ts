import type { ElementContent, Root, RootContent } from 'hast'
import { escapeHtml } from '#lib/text/html'
import { withDirections } from './direction.ts'
import { withTranslatedFootnotes } from './footnotes.ts'
import { absoluteUrl } from './links.ts'

const mono = "font-family:ui-monospace,Menlo,Consolas,'Courier New',monospace"
const heading = (size: number) => `margin:8px 0;font-size:${size}px;line-height:${size + 8}px;font-weight:700`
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
  ul: 'margin:0 0 16px;padding:0 0 0 24px',
  ol: 'margin:0 0 16px;padding:0 0 0 24px',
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
}

/** Converts sanitized Markdown to HTML for emails. Escapes text, and drops tags and attributes that aren't allowed. */
export function toMailHtml(tree: Root, siteUrl: string, linkColor = '#1b47bb'): string {
  return withDirections(withTranslatedFootnotes(tree))
    .children.map((node) => nodeToMailHtml(node, siteUrl, linkColor))
    .join('')
}

function nodeToMailHtml(node: RootContent | ElementContent, siteUrl: string, linkColor: string): string {
  if (node.type === 'text') return escapeHtml(node.value)
  if (node.type !== 'element' || 'dataFootnoteBackref' in node.properties) return ''
  const { tagName, children, properties } = node
  if (tagName === 'br' || tagName === 'hr') return `<${tagName}>`
  // Pictures become links, because Outlook can't show WebP.
  const inner =
    tagName === 'img'
      ? escapeHtml(String(properties.alt))
      : children.map((child) => nodeToMailHtml(child, siteUrl, linkColor)).join('')
  const url = absoluteUrl(properties.href ?? properties.src, siteUrl)
  if (url)
    return `<a class="link" href="${escapeHtml(url)}" style="color:${linkColor};text-decoration:underline">${inner}</a>`
  if (!Object.hasOwn(styles, tagName)) return inner
  const { start, value, dir } = properties
  // Mail programs lack logical properties, and the bullets of a list with directions can be on either side.
  const style = dir ? styles[tagName]?.replace('padding:0 0 0 24px', 'padding:0 24px') : styles[tagName]
  const attributes = Object.entries({ start, value, dir, style })
    .filter(([, value]) => value !== undefined && value !== '')
    .map(([name, value]) => ` ${name}="${escapeHtml(String(value))}"`)
  return `<${tagName}${attributes.join('')}>${inner}</${tagName}>`
}
