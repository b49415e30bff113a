import type { Image, Link, RootContent } from 'mdast'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { limits } from '#domains/import/view'
import { blockFormula, inlineFormula } from '#lib/markdown/formulas'
import { linkTargetToUrl } from '#lib/markdown/links'
import { blockToMarkdown } from '#lib/markdown/serialize-blocks'
import {
  hasInlineChildren,
  lineOf,
  mergeTextNodes,
  textNode,
  textOf,
  withChildren,
} from '#lib/markdown/syntax-tree-helpers'
import { findUrls } from '#lib/markdown/urls'
import { unwrapUrl } from '#lib/text/unwrap-url'
import { t } from '#lib/translation/t'
import { popFrontMatterField } from './front-matter.ts'
import { baseNameOf, type Document, htmlFile, parseEmbeddedText } from './parse-into-sections.ts'
import { emptyPasscodeColumns } from './passcode-columns.ts'

/**
 * How to convert line breaks, depending on how the site will show the text.
 * `text` (notes, most site texts): the site shows every line break, so lines that an editor wrapped are joined.
 * `field` (a short text, such as a description): the site shows every line break, and all are kept.
 * `article` (such as a library page): the site joins lines itself.
 * `lines` (an article from a notes app): line breaks become hard breaks, so that the site keeps them.
 */
type LineBreakStyle = 'text' | 'field' | 'article' | 'lines'

/** `link` is the link around a node. */
type Context = { reading: ReaderContext; style: LineBreakStyle; line: number; link?: Link }

export const pictureFile = /\.(?:png|jpe?g|gif|webp)$/i
export const textFile = /\.(?:md|markdown|mdown|mdx|txt|text)$/i
const badge = /shields\.io|badge|travis-ci|creativecommons\.org|licensebuttons/i

/** Matches the placeholder for an imported picture, which is replaced once the picture is stored. */
export const picturePlaceholder = /!\[([^\]\n]*)\]\(import:([^)\s]+)\)/g

/**
 * Writes parsed blocks as the site's Markdown, with headings from level 2. A link to another imported file becomes
 * `[[/its/path|words]]`, since that file's title isn't known yet.
 */
export function toSiteMarkdown(
  blocks: readonly RootContent[],
  { reading }: { reading: ReaderContext },
  style: LineBreakStyle,
): string {
  const words = blocks.map(textOf).join('\n\n')
  // Skip the conversion: a text this long is refused later.
  if (words.length > 2 * limits.text) return words
  const top = blocks.reduce((least, node) => (node.type === 'heading' ? Math.min(least, node.depth) : least), 6)
  let markdown = ''
  for (const [at, block] of blocks.entries()) {
    const before = blocks[at - 1]
    const leveled = block.type === 'heading' ? { ...block, depth: Math.min(6, block.depth - top + 2) as 2 } : block
    const text = rewriteNode(leveled, { reading, style, line: 1 }).map(blockToMarkdown).join('\n\n')
    // Rejoin a long list that was parsed in pieces.
    const goesOn = block.type === 'list' && before?.type === 'list' && before.ordered === block.ordered
    if (text.trim()) markdown += (goesOn ? '\n' : '\n\n') + text
  }
  return markdown.replace(/^\n+/, '')
}

/** Converts a short text embedded in another file to the site's Markdown. It can be plain, Markdown, HTML, or a mix. */
export function fieldToSiteMarkdown(text: string, line: number | null, outer: ReaderContext): string {
  if (/^\p{L}[\p{L}\p{N} ,.!?'’]*$/u.test(text)) return text.trim()
  const reading: ReaderContext = { ...outer, find: () => null, warn: (_, message) => outer.warn(line, message) }
  const blocks = parseEmbeddedText(text, reading)
  emptyPasscodeColumns(blocks, reading)

  return toSiteMarkdown(blocks, { reading }, 'field')
}

/** The picture that the front matter names, as Markdown; empty if there is none. */
export function coverOf({ data, reading }: Document): string {
  const cover = popFrontMatterField(data, 'image', 'cover', 'cover_image', 'heroimage', 'featured_image', 'thumbnail')
  if (!cover) return ''
  const block: RootContent = { type: 'paragraph', children: [{ type: 'image', url: cover.values[0] ?? '' }] }
  return rewriteNode(block, { reading, style: 'article', line: cover.line }).map(blockToMarkdown).join('')
}

const isFormula = (code: string) => code.startsWith('$$') && new RegExp(blockFormula, 'my').exec(code)?.[0] === code

function rewriteNode(node: RootContent, outer: Context): RootContent[] {
  const context = node.position ? { ...outer, line: lineOf(node) } : outer
  const keepsLines = context.style === 'text' || context.style === 'field'
  if (node.type === 'image') return convertPictureNode(node, context)
  if (node.type === 'text') return splitTextNode(node.value, context)
  if (node.type === 'break' && keepsLines) return [textNode('\n')]
  // Only `html` is written as it is.
  if (node.type === 'code' && !node.lang && isFormula(node.value)) return [{ type: 'html', value: node.value }]
  if (!('children' in node)) return [node]
  const isWrapped = node.type === 'paragraph' && context.style === 'text'
  const inner = node.type === 'link' ? { ...context, link: node } : context
  const all = isWrapped ? joinWrappedLines(node.children) : node.children
  const children = mergeTextNodes(all.flatMap((child) => rewriteNode(child, inner)))
  if (node.type === 'link') return convertLink(withChildren(node, children), context)
  if (!hasInlineChildren(node)) return [withChildren(node, children)]
  const words = trimInlineNodes(children)
  return words.length > 0 || node.type === 'tableCell' ? [withChildren(node, words)] : []
}

/** Trims the spaces and line breaks that a removed picture left among inline nodes. */
function trimInlineNodes(nodes: readonly RootContent[]): RootContent[] {
  const hasContent = (node: RootContent) => node.type !== 'break' && (node.type !== 'text' || node.value.trim() !== '')
  const words = nodes.slice(Math.max(0, nodes.findIndex(hasContent)), nodes.findLastIndex(hasContent) + 1)
  return words.map((node, at) => {
    if (node.type !== 'text') return node
    const [before, after] = [words[at - 1]?.type ?? 'break', words[at + 1]?.type ?? 'break']
    let value = node.value.replace(/\s+/g, (space) =>
      space.includes('\n') ? space.replace(/[^\n]/g, '').slice(0, 2) : space,
    )
    if (before === 'break') value = value.trimStart()
    return { ...node, value: after === 'break' ? value.trimEnd() : value }
  })
}

function decodedPathOf(target: string): string {
  const path = target.replace(/[?#].*/, '')
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

export function linkedFileOf(target: string, { reading }: { reading: ReaderContext }): string | null {
  return /^[a-z]+:/i.test(target) ? null : reading.find(decodedPathOf(target))
}

/** The URL of an external link; null if the target is relative or looks like a text file's name. */
export function externalUrlOf(target: string): string | null {
  // Check for a file name first, or 2024.03.02.md would be read as a domain in Moldova.
  const url = textFile.test(target) && !target.includes('://') ? null : linkTargetToUrl(target, false)
  return url && /^[a-z]+:/.test(url) ? url : null
}

const unescapedTextNode = (value: string): RootContent => ({ type: 'text', value, data: { isRaw: true } })
const warn = ({ reading, line }: Context, message: string) => reading.warn(line, message)
const isPage = (file: string) => textFile.test(file) || htmlFile.test(file)

function convertLink(link: Link, context: Context): RootContent[] {
  const { url: target, children } = link
  const [file, url, words] = [linkedFileOf(target, context), externalUrlOf(target), textOf(link)]
  if (children.length === 0) {
    if (url) warn(context, t('The link to {url} has no words, so we left it out.', { url }))
    return []
  }
  if (file && isPage(file))
    return [unescapedTextNode(`[[/${file}|${words.replace(/[[\]|]/g, '').replace(/\s+/g, ' ') || baseNameOf(file)}]]`)]
  // Write plain text, since the site links email addresses and www. addresses automatically.
  if (target === `mailto:${words}` || (words.startsWith('www.') && target === `http://${words}`))
    return [textNode(words)]
  if (url && !file)
    return [{ ...link, url: unwrapUrl(url), children: words === url ? [textNode(unwrapUrl(url))] : children }]
  // The remark names no path, so that the report joins all of them into one.
  if (/^[^#]/.test(target)) warn(context, t('This link leads to no page here, so we kept only its words.'))
  return children
}

/** What stands in a link for a picture without a description: the link's target, unless the link has words too. */
const standInWordsOf = (link: Link) => (textOf(link).trim() ? '' : link.url)

function convertPictureNode({ url: target, alt }: Image, context: Context): RootContent[] {
  const [file, url, words] = [linkedFileOf(target, context), externalUrlOf(target), (alt ?? '').replace(/[[\]\n]/g, '')]
  if (file && pictureFile.test(file)) {
    const path = encodeURIComponent(file).replaceAll(')', '%29').replaceAll('(', '%28')
    return [{ type: 'image', alt: words, url: `import:${path}` }]
  }
  if (url && badge.test(url)) return []
  if (url && context.link) return [textNode(words || standInWordsOf(context.link))]
  // It would become a link that doesn't say where it leads.
  if (url && !words.trim()) {
    warn(context, t('The picture {url} is on another site and has no description, so we left it out.', { url }))
    return []
  }
  const shownPath = decodedPathOf(target).slice(0, 100)
  if (url) warn(context, t('This picture is on another site, so it stays a link.'))
  else if (file) warn(context, t('We left out “{file}”. Pictures can be PNG, JPEG, GIF, or WebP.', { file }))
  else warn(context, t('The picture “{path}” isn’t among the files, so we left it out.', { path: shownPath }))
  return url ? [{ type: 'image', alt: words, url }] : []
}

/** Matches `[[name]]`, `[[name#heading|words]]`, and Obsidian's embed `![[name]]`. In a table, the pipe is escaped. */
export const wikiLink = /(!?)\[\[([^[\]|\n]{1,300}?)(?:(\\?\|)([^[\]\n]{0,300}))?\]\]/g

/** Matches what needs its own node in a text: a `[[link]]`, a footnote mark, a URL, a line break, or a formula. */
const inlineToken = new RegExp(
  String.raw`${wikiLink.source}|\[\^[\w-]{1,50}\]|https?://[^\s<>"]+|\n|${inlineFormula}`,
  'g',
)

function splitTextNode(text: string, context: Context): RootContent[] {
  // Google Docs leaves a stray `**` around copied text.
  if (text === '**') return []
  const nodes: RootContent[] = []
  let [from, line] = [0, context.line]
  for (const match of text.matchAll(inlineToken)) {
    const [found, embeds, target, , words = ''] = match
    const address = found.startsWith('http') ? (findUrls(found)[0]?.typed ?? '') : null
    if (address === '' || (address && context.link)) continue
    nodes.push(textNode(text.slice(from, match.index)))
    from = match.index + (address ?? found).length
    if (address) nodes.push({ type: 'link', url: unwrapUrl(address), children: [textNode(unwrapUrl(address))] })
    else if (target) nodes.push(...convertWikiLink(target, words, Boolean(embeds), { ...context, line }))
    else if (found !== '\n') nodes.push(unescapedTextNode(found))
    else {
      nodes.push(context.style === 'lines' ? { type: 'break' } : textNode('\n'))
      line++
    }
  }
  return [...nodes, textNode(text.slice(from))]
}

function convertWikiLink(target: string, words: string, embeds: boolean, context: Context): RootContent[] {
  const name = target.replace(/[#^].*/, '').trim()
  const file = context.reading.find(name)
  if (embeds && pictureFile.test(name)) {
    const alt = /^[\dx]*$/.test(words) ? baseNameOf(name) : words
    return convertPictureNode({ type: 'image', alt, url: encodeURI(name.toWellFormed()) }, context)
  }
  if (file && isPage(file)) return [unescapedTextNode(`[[/${file}|${words || name.split('/').at(-1)}]]`)]
  if (!file && name) return [unescapedTextNode(words ? `[[${name}|${words}]]` : `[[${name}]]`)]
  if (file) warn(context, t('We can’t show “{name}”, so we kept only its name.', { name }))
  return [textNode(words || name || target.slice(1))]
}

/** Joins the lines of a paragraph that an editor wrapped in the middle of a sentence. */
function joinWrappedLines(nodes: readonly RootContent[]): RootContent[] {
  const lines = nodes.map(textOf).join('').split('\n')
  // In a paragraph with links, a line that looks short may also have been wrapped, since its URLs took up room.
  const hasLinks = nodes.some((node) => node.type === 'link' && !node.url.endsWith(textOf(node)))
  let at = 0
  const wraps = (one = '', next = '') =>
    (one.length >= 60 || (hasLinks && /^\p{Ll}/u.test(next))) &&
    !/:\/\/\S+$/.test(one.slice(-300)) &&
    !/^[\p{L}-]+(?: [\p{L}-]+){0,2} ?[:：]/u.test(next.slice(0, 30)) &&
    (!/[.!?:]$/.test(one) || /^\p{Ll}/u.test(next))
  const visit = (node: RootContent): RootContent => {
    if ('children' in node) return withChildren(node, node.children.map(visit))
    if (node.type === 'text')
      return { ...node, value: node.value.replace(/\n/g, () => (wraps(lines[at], lines[++at]) ? ' ' : '\n')) }
    at += textOf(node).split('\n').length - 1
    return node
  }
  return nodes.map(visit)
}
