import type { Heading, Nodes, RootContent } from 'mdast'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { costsTooMuch } from '../../markdown/limits.ts'
import type { Reading } from '../model.ts'
import { giveWay } from '../pace.ts'
import { outsideCode, withoutDialects } from './dialects.ts'
import { type FrontMatter, splitFrontMatter } from './front-matter.ts'

/** A heading, the blocks up to the next one, and the sections below it. The root has no heading. */
export type Section = {
  heading: Heading | null
  title: string
  line: number
  blocks: RootContent[]
  children: Section[]
}

/** A Markdown or text file. The positions of its nodes count in `body`, which has the lines of the file. */
export type Document = {
  data: FrontMatter
  body: string
  blocks: RootContent[]
  root: Section
  /** The URLs of reference links. */
  urls: ReadonlyMap<string, string>
  reading: Reading
}

const parser = unified()
  .data('micromarkExtensions', [{ disable: { null: ['emailAutolink'] } }])
  .use(remarkParse)
  .use(remarkGfm, { singleTilde: false })
  .freeze()

/** The parser takes quadratic time in places, and can't pause. So it gets pieces of about this length. */
const pieceLength = 4000
const longestPiece = 40_000

/** The target of reference links. A line such as "[Ana]: agreed" is none. */
const definition = /^ {0,3}\[([^\]^\n]{1,200})\]:[ \t]{0,99}<?((?=\S*[./#])[^\s>]{1,2000})>?(?: +["'(].*)?$/gm

const labelOf = (text: string) => text.trim().replace(/\s+/g, ' ').toLowerCase()

/** Parses a text of any length, in linear time. */
export async function parseDocument(text: string, reading: Reading): Promise<Document> {
  const { data, body: written } = splitFrontMatter(withPlainSpaces(text), reading)
  const urls = new Map<string, string>()
  const body = outsideCode(withoutDialects(written, reading), (part) =>
    part.replace(definition, (_, label: string, url: string) => {
      urls.set(labelOf(label), url)
      return ''
    }),
  )
  const blocks: RootContent[] = []
  for (const piece of piecesOf(body)) {
    await giveWay()
    for (const block of parsePiece(piece, urls, reading)) blocks.push(block)
  }
  return { data, body, blocks, root: outline(blocks), urls, reading }
}

/** Text from a web page has no-break spaces, also after # and -. One space at the end of a line means nothing. */
function withPlainSpaces(text: string): string {
  return text.replaceAll('\u00A0', ' ').replace(/(?<=\S)[ \t]$/gm, '')
}

type Piece = { text: string; offset: number; line: number }

/** Cuts a text outside of code, before a heading, a bullet, or a paragraph. */
function* piecesOf(body: string): Generator<Piece> {
  let [start, startLine, offset, fence, wasEmpty] = [0, 1, 0, '', false]
  for (const [at, line] of body.split('\n').entries()) {
    const beginsBlock = wasEmpty ? /^(?!\s)/.test(line) : /^(?:#+|[*+-]|\d+\.)\s/.test(line)
    // A list can be nested under one bullet from start to end.
    const mustCut = offset - start > 4 * pieceLength && /^ {1,3}[*+-]\s/.test(line)
    if (!fence && ((beginsBlock && offset - start > pieceLength) || mustCut)) {
      yield { text: body.slice(start, offset), offset: start, line: startLine }
      ;[start, startLine] = [offset, at + 1]
    }
    const marks = /^ {0,3}(`{3,}(?!.*`)|~{3,})/.exec(line)?.[1]
    if (marks?.startsWith(fence)) fence = fence ? '' : marks
    wasEmpty = line.trim() === ''
    offset += line.length + 1
  }
  yield { text: body.slice(start), offset: start, line: startLine }
}

function parsePiece({ text, offset, line }: Piece, urls: Document['urls'], reading: Reading): RootContent[] {
  if (text.length > longestPiece || costsTooMuch(text)) {
    reading.warn(line, 'The text from here on has a paragraph, table, or list that’s too long or too nested to read.')
    const position = { start: { line, column: 1, offset }, end: { line, column: 1, offset: offset + text.length } }
    return [{ type: 'code', value: text, position }]
  }
  // A reference is a link only if its definition is in the same piece.
  const labels = [...text.matchAll(/\[([^[\]\n]{1,200})\]/g)].map(([, label = '']) => labelOf(label))
  const borrowed = [...new Set(labels)].filter((label) => urls.has(label)).map((label) => `\n\n[${label}]: #`)
  const blocks = parser.parse(text + borrowed.join('')).children.filter((node) => startOf(node) < text.length)
  for (const node of blocks.flatMap(nodesIn))
    for (const point of node.position ? [node.position.start, node.position.end] : []) {
      point.offset = offset + Math.min(point.offset ?? 0, text.length)
      point.line += line - 1
    }
  return blocks
}

function outline(blocks: readonly RootContent[]): Section {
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

/** A node and all nodes within it, in the order of the text. */
export function nodesIn(node: Nodes): Nodes[] {
  return 'children' in node ? [node, ...node.children.flatMap(nodesIn)] : [node]
}

/** A section and all sections below it. */
export function sectionsIn(section: Section): Section[] {
  return [section, ...section.children.flatMap(sectionsIn)]
}

/** Everything below a section's heading. */
export function blocksIn({ blocks, children }: Section): RootContent[] {
  return [...blocks, ...children.flatMap((child) => [...(child.heading ? [child.heading] : []), ...blocksIn(child)])]
}

/** The words of a node, without markup and pictures. */
export function textOf(node: Nodes): string {
  if (node.type === 'html') return /^<br/i.test(node.value) ? ' ' : ''
  if (node.type === 'break') return '\n'
  if ('value' in node) return node.value
  const between = /^(?:list|listItem|blockquote|table)$/.test(node.type) ? '\n' : node.type === 'tableRow' ? ' | ' : ''
  return 'children' in node ? node.children.map(textOf).join(between) : ''
}

/** Where a link or picture leads; undefined for other nodes. */
export function targetOf(node: Nodes, { urls }: Document): string | undefined {
  if (node.type === 'link' || node.type === 'image') return node.url
  return node.type === 'linkReference' || node.type === 'imageReference'
    ? urls.get(labelOf(node.identifier))
    : undefined
}

export const lineOf = (node: Nodes): number => node.position?.start.line ?? 1
export const startOf = (node: Nodes): number => node.position?.start.offset ?? 0
export const endOf = (node: Nodes): number => node.position?.end.offset ?? 0

/** A file's name without its folders and its ending. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1).replace(/\.[a-z]+$/i, '')
}
