import type { Element, ElementContent, Root, RootContent } from 'hast'
import { textOf } from './excerpt.ts'
import { withTranslatedFootnotes } from './footnotes.ts'
import { absoluteUrl } from './links.ts'

const inline = /^(?:a|img|strong|em|del|code|sup|sub|span|br|b|i|s|q|kbd|samp|var|ins|tt)$/

/** Converts sanitized Markdown to plain text, for emails and sites without Markdown. A link's URL follows its text. */
export function toPlainText(tree: Root, siteUrl: string): string {
  return blocksToPlainText(withTranslatedFootnotes(tree).children, siteUrl).join('\n\n')
}

function blocksToPlainText(nodes: readonly (RootContent | ElementContent)[], siteUrl: string): string[] {
  const blocks: string[] = []
  let line = ''
  const end = () => {
    if (line.trim()) blocks.push(line.trim().replaceAll('\n ', '\n'))
    line = ''
  }
  for (const node of nodes) {
    if (node.type === 'element' && !inline.test(node.tagName)) {
      end()
      const block = blockToPlainText(node, siteUrl)
      if (block) blocks.push(block)
    } else line += inlineToPlainText(node, siteUrl)
  }
  end()
  return blocks
}

const elementsIn = ({ children }: Element) => children.filter((node) => node.type === 'element')

function blockToPlainText(node: Element, siteUrl: string): string {
  const { tagName, children } = node
  if (tagName === 'ul' || tagName === 'ol') return listToPlainText(node, siteUrl)
  if (tagName === 'hr') return '---'
  if (tagName === 'pre') return textOf(node).trimEnd()
  if (tagName === 'tr')
    return elementsIn(node)
      .map((cell) => inlineToPlainText(cell, siteUrl).trim())
      .join(' | ')
      .trim()
  const text = blocksToPlainText(children, siteUrl).join(/^t(?:able|head|body)$/.test(tagName) ? '\n' : '\n\n')
  return tagName === 'blockquote' ? text.replace(/^/gm, '> ') : text
}

function listToPlainText(list: Element, siteUrl: string): string {
  let number = Number(list.properties.start ?? 1) - 1
  const items = elementsIn(list).map((item) => {
    number = Number(item.properties.value ?? number + 1)
    const marker = list.tagName === 'ol' ? `${number}. ` : '- '
    const text = blocksToPlainText(item.children, siteUrl).join('\n')
    return marker + text.replaceAll('\n', `\n${' '.repeat(marker.length)}`)
  })
  return items.join('\n')
}

function inlineToPlainText(node: RootContent | ElementContent, siteUrl: string): string {
  if (node.type === 'text') return node.value.replace(/\s+/g, ' ')
  if (node.type !== 'element' || 'dataFootnoteBackref' in node.properties) return ''
  if (node.tagName === 'br') return '\n'
  if (node.tagName === 'img') return `${node.properties.alt} (${absoluteUrl(node.properties.src, siteUrl)})`
  const text = node.children.map((child) => inlineToPlainText(child, siteUrl)).join('')
  // Mark strikethrough and superscript, or deleted text would look valid and a footnote number would join its word.
  if (node.tagName === 'del') return `~~${text}~~`
  if (node.tagName === 'sup') return `[${text}]`
  const address = absoluteUrl(node.properties.href, siteUrl)?.replace(/^(?:mailto|tel|sms):/, '')
  return !address || [text, `http://${text}`, `https://${text}`].includes(address) ? text : `${text} (${address})`
}
