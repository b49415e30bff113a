import type { Element, ElementContent, RootContent } from 'hast'
import { textOf } from '#lib/markdown/excerpt'
import { isHeading } from '#lib/markdown/headings'
import {
  actionsHeading,
  attendanceLabel,
  decisionsHeading,
  isNotReachedHeading,
  linksHeading,
  takeawaysHeading,
} from '#lib/notes/text/rules-headings'

/**
 * A run of blocks of one kind. If `isTitled` is set, the first block is its title, such as "Decisions". `closing` is
 * the takeaways of the whole event, below its topics.
 */
export type NotesPart = {
  kind: 'text' | 'question' | 'takeaways' | 'decisions' | 'actions' | 'links' | 'closing' | 'unreached'
  blocks: Element[]
  isTitled?: true
}

const labels = [
  ['takeaways', takeawaysHeading],
  ['decisions', decisionsHeading],
  ['actions', actionsHeading],
] as const

/** The kind of part that a label such as "Key takeaways:" introduces, if any. */
export const partKindOfLabel = (words: string): NotesPart['kind'] | undefined =>
  labels.find(([, label]) => label.test(words))?.[0]

/** A heading such as "Key takeaways" is stored as a topic, but readers don't take it for one. */
export const isShownAsTopic = ({ title }: { title: string }): boolean => !partKindOfLabel(title)

export const isElement = (node: RootContent): node is Element => node.type === 'element'
export const isList = (node: RootContent | undefined): boolean =>
  node?.type === 'element' && /^[ou]l$/.test(node.tagName)

function textWithoutFootnotes(node: ElementContent): string {
  if (node.type !== 'element') return textOf(node)
  return 'dataFootnoteRef' in node.properties ? '' : node.children.map(textWithoutFootnotes).join('')
}

export function blockTextOf(block: Element): string {
  return textWithoutFootnotes(block).replace(/\s+/g, ' ').trim()
}

/** Groups blocks into parts by their labels: a heading or line such as "Decisions", or a prefix such as "Decision:". */
export function groupBlocksByLabel(nodes: readonly RootContent[]): NotesPart[] {
  const blocks = nodes.filter(isElement)
  const parts: NotesPart[] = []
  let end = 0
  for (const [at, block] of blocks.entries()) {
    if (at < end) continue
    const kind = partKindOfTitle(block, blocks[at + 1])
    if (kind) {
      end = endOfPart(blocks, at)
      parts.push({ kind, blocks: blocks.slice(at, end), isTitled: true })
    } else if (isList(block) && attendanceLabel.test(blockTextOf(blocks[at - 1] ?? block)))
      parts.push({ kind: 'text', blocks: [block] })
    else
      for (const [marked, run] of groupLinesBy(block, partKindOfLinePrefix)) {
        const [kind, last] = [marked ?? 'text', parts.at(-1)]
        if (last?.kind === kind && !last.isTitled) last.blocks.push(run)
        else parts.push({ kind, blocks: [run] })
      }
  }
  return parts
}

function partKindOfTitle(block: Element, next: Element | undefined): NotesPart['kind'] | undefined {
  const isParagraph = block.tagName === 'p'
  if (isParagraph ? !isList(next) : !isHeading(block)) return undefined

  const words = blockTextOf(block)
  if (linksHeading.test(words)) return 'links'
  return !isParagraph && isNotReachedHeading(words) ? 'unreached' : partKindOfLabel(words)
}

/** Where the part titled by block `at` ends: after its last list, or if it has none, where its section ends. */
function endOfPart(blocks: readonly Element[], at: number): number {
  const { tagName: title = 'p' } = blocks[at] ?? {}
  if (title === 'p') return at + 2
  const stops = (block: Element) =>
    /^(?:hr|section)$/.test(block.tagName) || (isHeading(block) && block.tagName <= title)
  const next = blocks.findIndex((block, other) => other > at && stops(block))
  const below = blocks.slice(at + 1, next < 0 ? undefined : next)
  return at + 1 + (below.findLastIndex(isList) + 1 || below.length)
}

const label = /^([\p{L} -]{4,30}):\s+/u

const partKindOfPrefix = (words: string) => partKindOfLabel(label.exec(words)?.[1] ?? '')

function partKindOfLinePrefix(line: Element): NotesPart['kind'] | undefined {
  const words = blockTextOf(line)
  return /^[☐☑] /.test(words) ? 'actions' : partKindOfPrefix(words)
}

/** A line's words without a label such as "Decision:", or a checkbox. */
export function withoutLabel(words: string): string {
  return words.replace(partKindOfPrefix(words) ? label : /^[☐☑] /, '')
}

/** Whether a line starts with a label, such as "Decision:". */
export const hasLabelPrefix = (line: Element): boolean => partKindOfPrefix(blockTextOf(line)) !== undefined

/** The items of a bulleted list, or the lines of a paragraph. Other blocks have none. */
export function linesOf(block: Element): Element[] {
  if (block.tagName === 'ul') return block.children.filter(isElement)
  if (block.tagName !== 'p') return []
  const lines: ElementContent[][] = [[]]
  for (const node of block.children) {
    if (isElement(node) && node.tagName === 'br') lines.push([])
    else lines.at(-1)?.push(node)
  }
  return lines.map((children) => ({ ...block, children }))
}

const newline = { type: 'text', value: '\n' } as const
const lineBreak: Element = { type: 'element', tagName: 'br', properties: {}, children: [] }

/** Splits a bulleted list or a paragraph into runs of consecutive lines that have the same key. */
function groupLinesBy<Key>(block: Element, keyOf: (line: Element) => Key | undefined): [Key | undefined, Element][] {
  const runs: [Key | undefined, Element][] = []
  for (const line of linesOf(block)) {
    const [key, last] = [keyOf(line), runs.at(-1)]
    const [between, children] = block.tagName === 'p' ? [lineBreak, line.children] : [newline, [line]]
    if (last && last[0] === key) last[1].children.push(between, ...children)
    else runs.push([key, { ...block, children: [...children] }])
  }
  return runs.length > 0 ? runs : [[undefined, block]]
}

/** The takeaways of a part as plain text: its list items, or else its paragraphs. */
export function takeawaysIn({ kind, blocks, isTitled }: NotesPart): string[] {
  if (kind !== 'takeaways' && kind !== 'closing') return []
  if (!isTitled) return blocks.flatMap(linesOf).map((line) => blockTextOf(line).replace(label, ''))
  const items = blocks.filter(isList).flatMap(({ children }) => children.filter(isElement))
  return (items.length > 0 ? items : blocks.filter(({ tagName }) => tagName === 'p')).map(blockTextOf).filter(Boolean)
}
