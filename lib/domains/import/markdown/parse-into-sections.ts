import type { Heading, RootContent } from 'mdast'
import { tooManyError } from '#domains/import/files/check-item-count'
import { findDate, findMonth } from '#domains/import/find-dates-and-times'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { limits } from '#domains/import/view'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { blockFormula } from '#lib/markdown/formulas'
import { lineOf, nodesIn, textOf } from '#lib/markdown/syntax-tree-helpers'
import { t } from '#lib/translation/t'
import { type FrontMatter, splitFrontMatter } from './front-matter.ts'
import { removeHiddenContent } from './hidden-content.ts'
import { extractPrivacyReason, privacyReasonOfHtml, privacyReasonOfName } from './keep-private-files-unpublished.ts'
import {
  asCodeBlock,
  maxChunkLength,
  normalizeLinkLabel,
  parseHtml,
  parseMarkdown,
  type TextChunk,
  tableStart,
} from './parse-into-blocks.ts'
import { splitDatedTables } from './split-dated-tables.ts'
import {
  mapOutsideCode,
  removeTemplateVariables,
  toStandardMarkdown,
  withoutTemplateTags,
} from './to-standard-markdown.ts'

/** A heading, the blocks up to the next one, and the sections below it. The root has no heading. */
export type Section = {
  heading: Heading | null
  title: string
  line: number
  blocks: RootContent[]
  children: Section[]
}

/** A parsed Markdown, text or HTML file. Its blocks have line numbers, and no HTML, comments or reference links. */
export type Document = {
  data: FrontMatter
  body: string
  blocks: RootContent[]
  root: Section
  reading: ReaderContext
  /** The lines from which a template's variable was left out. */
  variableLines: number[]
}

export const htmlFile = /\.x?html?$/i
export const htmlStart = /^(?:<\?xml[^>]*>\s*)?(?:<!doctype html|<html[\s>])/i

/** Whether a file is HTML from start to end. */
export const isHtmlPage = (file: string, text: string): boolean =>
  htmlFile.test(file) || htmlStart.test(text.slice(0, 500).trimStart())

/** Text is parsed in chunks of about this length, as the parser blocks the event loop and can take quadratic time. */
const chunkLength = 4000

/** Bounds the memory of one file's syntax tree. A listed link with its description has five nodes. */
const maxNodes = 300_000

/** Matches the definition of a reference link, but not a line such as "[Ana]: agreed". */
const linkDefinition = /^ {0,3}\[([^\]^\n]{1,200})\]:[ \t]{0,99}<?((?=\S*[./#])[^\s>]{1,2000})>?(?: +["'(].*)?$/gm

/**
 * Parses a Markdown, text or HTML file into blocks and sections, in linear time however long it is. `partOf` maps a
 * heading to the part of the site that it names, such as `about`.
 */
export async function parseDocument(
  text: string,
  reading: ReaderContext,
  partOf: (title: string) => string | undefined = () => undefined,
): Promise<Document> {
  const isHtml = isHtmlPage(reading.file, text)
  const shown = stripHiddenComments(text, reading, isHtml)
  const { data, body: belowFrontMatter } = splitFrontMatter(shown, reading)
  // Jekyll fills in variables only below front matter. In other notes, `{{ name }}` is what someone wrote.
  const isTemplate = (belowFrontMatter !== shown || shown.includes('{%')) && !reading.inVault
  const { shown: written, lines: variableLines } = isTemplate
    ? removeTemplateVariables(belowFrontMatter, reading)
    : { shown: belowFrontMatter, lines: [] }
  const urls = new Map<string, string>()
  const body = isHtml
    ? withoutTemplateTags(written, 1, reading)
    : extractLinkDefinitions(toStandardMarkdown(written, reading), urls)
  const blocks = isHtml ? parseHtmlPage(body, reading) : []
  const isNeeded = makeNeedsFullParseTest(partOf)
  const isReadme = isNamedReadme(reading.file)
  const chunks = isHtml ? [] : splitIntoChunks(body).flatMap((chunk) => (isReadme ? splitDatedTables(chunk) : [chunk]))
  let nodeCount = 0
  for (const piece of chunks) {
    await yieldIfBusy()
    const isWhole = isNeeded(piece)
    if (!isWhole) blocks.push(asCodeBlock(piece))
    for (const block of parseMarkdown(isWhole ? piece : onlyLinkLines(piece), { urls, warn: reading.warn })) {
      blocks.push(block)
      nodeCount += nodesIn(block).length
    }
    if (nodeCount > maxNodes)
      throw tooManyError(t('{most, number} pieces of text and formatting', { most: maxNodes }), reading.file)
  }
  // Collect the first lines, which may mark the file as private. Notion lists a page's properties below its title.
  const top = blocks
    .slice(0, 2)
    .filter(({ type }) => type !== 'list')
    .map((block) => textOf(block).split('\n', 15))
    .flatMap((lines) => lines.filter((line, at) => line.length <= 100 && (at < 3 || /^\w+: /.test(line))))
  const name = baseNameOf(reading.file)
  // In a vault, an underscore only sorts a note to the top.
  const reasonOfName = reading.inVault ? null : privacyReasonOfName(name)
  const reasonOfTag = isHtml ? privacyReasonOfHtml(body) : null
  const reason = extractPrivacyReason(data, [name, ...top], reading.now) ?? reasonOfName ?? reasonOfTag
  if (reason) reading.markPrivate(reason)
  return { data, body, blocks, root: buildSectionTree(blocks), reading, variableLines }
}

/** Parses a short text embedded in another file, such as a description in a calendar. */
export function parseEmbeddedText(text: string, reading: ReaderContext): RootContent[] {
  const urls = new Map<string, string>()
  const body = extractLinkDefinitions(stripHiddenComments(text, reading, false), urls)
  return parseMarkdown({ text: body, line: 1 }, { urls, warn: reading.warn })
}

function stripHiddenComments(text: string, { warn }: ReaderContext, isHtml: boolean): string {
  const { shown, lines } = removeHiddenContent(text, isHtml)
  const [first = null, count] = [lines[0], lines.length - 1]
  if (count > 0)
    warn(
      first,
      t('We left out a hidden comment, and {count, plural, one {{count} more} other {{count} more}}.', { count }),
    )
  else if (first) warn(first, t('We left out a hidden comment.'))
  // Replace no-break spaces, which break Markdown after # and -. Drop a single trailing space, which has no effect.
  return shown.replaceAll('\u00A0', ' ').replace(/(?<=\S)[ \t]$/gm, '')
}

function extractLinkDefinitions(text: string, urls: Map<string, string>): string {
  return mapOutsideCode(text, (part) =>
    // Add quotes to unquoted `href` values: browsers accept those, but the Markdown parser doesn't.
    part.replace(/(?<=<a href=)https?:[^\s"<>]+/gi, '"$&"').replace(linkDefinition, (_, label: string, url: string) => {
      urls.set(normalizeLinkLabel(label), url.replace(/\\(?=\W|_)/g, ''))
      return ''
    }),
  )
}

/** Parses a whole HTML page, without its menus. Its `<title>` becomes the heading if it has no `<h1>`. */
function parseHtmlPage(html: string, reading: ReaderContext): RootContent[] {
  const words = html.replace(/<(script|style|svg)\b[\s\S]*?(?:<\/\1>|$)|<[^<>]*>|\s/gi, '')
  // Skip parsing: a text this long is refused later.
  if (words.length > 4 * limits.text) return [asCodeBlock({ text: html, line: 1 })]
  const menu = html.search(/<nav[\s>]/i)
  if (menu >= 0) reading.warn(html.slice(0, menu).split('\n').length, t('We left out the menus of this page.'))
  const text = html.replace(/<nav(?=[\s>])/gi, '<nav data-mdast="ignore"')
  const titled = /<h1[\s>]/i.test(text) ? text : text.replace(/<title>([^<]*)<\/title>/i, '<h1>$1</h1>')
  return parseHtml({ text: titled, line: 1 }, { urls: new Map(), warn: reading.warn })
}

/**
 * Returns a test for whether the next chunk of a file must be parsed in full. Once a text is far over the length limit,
 * it will be refused, so only the links in its remaining chunks are needed. Full parsing resumes when a heading or date
 * starts another text in the file.
 */
function makeNeedsFullParseTest(partOf: (title: string) => string | undefined): (piece: TextChunk) => boolean {
  let [length, inList] = [0, false]
  return ({ text }) => {
    const wasInList = inList
    for (const [line, title] of text.matchAll(/^#{1,6} (.{1,200})|^(?:.{1,200}(?=\n[=-]{3})|.*\d[\d./-]{3}.*)/gm)) {
      const part = partOf(title ?? line.slice(0, 200))
      // Always parse the sections "Resources" and "Problems" in full, since their items count even without a link.
      if (title || part) inList = part === 'resources' || part === 'problems' || (inList && line.startsWith('###'))
      if (part || (length > 0 && (findDate(line.slice(0, 300)) || findDate(`${title} 2000`) || findMonth(title ?? ''))))
        length = 0
    }
    const isNeeded = length <= 2 * limits.text || inList || wasInList || isMostlyLinks(text)
    length += text.replace(/<[^<>]*>|\s/g, '').length
    return isNeeded
  }
}

const linkLine = /:\/\/|www\.|\][([]/

function isMostlyLinks(text: string): boolean {
  const lines = text.split('\n').filter((line) => line.trim())
  return lines.filter((line) => linkLine.test(line)).length >= lines.length / 5
}

/** Reduces a chunk of text to its lines with links, their continuation lines, and the headings above them. */
function onlyLinkLines({ text, line }: TextChunk): TextChunk {
  const lines = text.split('\n')
  const hasLinks = linkLine.test(text)
  const lastHeading = lines.findLastIndex((one) => one.startsWith('#'))
  let goesOn = false
  const kept = lines.map((one, at) => {
    goesOn = linkLine.test(one) || (goesOn && /^\s+[^\s*+-]/.test(one))
    return goesOn || at === lastHeading || (hasLinks && one.startsWith('#')) ? one.trimStart() : ''
  })
  const first = Math.max(0, kept.findIndex(Boolean))
  return { text: kept.slice(first).join('\n').trimEnd(), line: line + first }
}

export const isNamedReadme = (file: string): boolean => /^readme$/i.test(baseNameOf(file))

/** Splits a text into chunks before a heading, bullet or paragraph, but never inside code, a formula or an HTML table. */
function* splitIntoChunks(body: string): Generator<TextChunk> {
  let [start, startLine, offset, fence, wasEmpty, inPre] = [0, 1, 0, '', false, false]
  let tableEnd = 0
  let formulaEnd = 0
  const formulas = new Map(body.matchAll(new RegExp(blockFormula, 'gm')).map((found) => [found.index, found[0]]))
  for (const [at, line] of body.split('\n').entries()) {
    const beginsBlock = wasEmpty ? /^(?!\s)/.test(line) : /^(?:#+|[*+-]|\d+\.)\s/.test(line)
    // Split an overlong chunk at a nested bullet too, since a whole list can be nested under one bullet.
    const mustCut = offset - start > 4 * chunkLength && /^ {1,3}[*+-]\s/.test(line)
    const mayCut = !fence && !inPre && offset > Math.max(tableEnd, formulaEnd)
    if (mayCut && ((beginsBlock && offset - start > chunkLength) || mustCut)) {
      yield { text: body.slice(start, offset), line: startLine }
      ;[start, startLine] = [offset, at + 1]
    }
    const marks = /^ {0,3}(`{3,}(?!.*`)|~{3,})/.exec(line)?.[1]
    if (marks?.startsWith(fence)) fence = fence ? '' : marks
    inPre = (inPre || (!fence && /^<(?:pre|script|style)\b/i.test(line))) && !/<\/(?:pre|script|style)>/i.test(line)
    if (!fence && offset >= tableEnd && tableStart.test(line))
      tableEnd = offset + body.slice(offset, start + maxChunkLength - chunkLength).search(/<\/table>/i)
    formulaEnd = Math.max(formulaEnd, offset + (formulas.get(offset)?.length ?? 0))
    wasEmpty = line.trim() === ''
    offset += line.length + 1
  }
  yield { text: body.slice(start), line: startLine }
}

function buildSectionTree(blocks: readonly RootContent[]): Section {
  const root: Section = { heading: null, title: '', line: 1, blocks: [], children: [] }
  const open = [root]
  for (const node of blocks) {
    if (node.type !== 'heading') {
      open.at(-1)?.blocks.push(node)
      continue
    }
    while ((open.at(-1)?.heading?.depth ?? 0) >= node.depth) open.pop()
    const section = { heading: node, title: textOf(node).trim(), line: lineOf(node), blocks: [], children: [] }
    open.at(-1)?.children.push(section)
    open.push(section)
  }
  return root
}

/** A section and all sections below it. */
export function sectionsIn(section: Section): Section[] {
  return [section, ...section.children.flatMap(sectionsIn)]
}

/** Everything below a section's heading. */
export function blocksIn({ blocks, children }: Section): RootContent[] {
  return [...blocks, ...children.flatMap((child) => [...(child.heading ? [child.heading] : []), ...blocksIn(child)])]
}

export function baseNameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1).replace(/\.[a-z]+$/i, '')
}
