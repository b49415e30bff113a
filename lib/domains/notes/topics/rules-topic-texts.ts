import type { Element, RootContent } from 'hast'
import type { Root as Source } from 'mdast'
import { lineMarkdown } from '#domains/notes/text/rules'
import { draftHeadingOf } from '#domains/notes/text/rules-headings'
import { withoutLines } from '#domains/site/rules-text-versions'
import { findUsedDefinitions } from '#lib/markdown/as-typed'
import { isHeading } from '#lib/markdown/headings'
import { isTooSlowToParse } from '#lib/markdown/limits'
import { parseStoredMarkdown, renderWithPositions } from '#lib/markdown/render'
import { topicRangesOf } from './rules.ts'
import { isShownAsTopic, takeawaysIn } from './view-group-blocks-by-label.ts'
import { topicBodyOf } from './view-outline.ts'

type Range = { from: number; to: number }

/** A footnote, or the address of a link such as `[the study][1]`. Any topic may use it. */
type Definition = Range & { name: string; text: string }

/** A topic's part of the Markdown. `text` is that part without its `definitions`, and `level` is that of its heading. */
export type TopicText = Range & {
  title: string
  level: number
  text: string
  definitions: Definition[]
  hasTakeaway: boolean
}

const treeOf = (markdown: string) => renderWithPositions(parseStoredMarkdown(markdown), markdown)

const countTakeaways = (body: readonly RootContent[]) => topicBodyOf(body).parts.flatMap(takeawaysIn).length

/** The topics that readers see. They are found in the rendered notes, so a heading in a code block is none. */
export function topicTextsOf(markdown: string): TopicText[] {
  const source = parseStoredMarkdown(markdown)
  const tree = renderWithPositions(source, markdown)
  const allDefinitions = definitionsOf(markdown, source)

  return topicRangesOf(tree)
    .filter((topic) => isShownAsTopic(topic, tree))
    .map(({ title, firstBlock, lastBlock }) => {
      const heading = tree.children[firstBlock] as Element
      const from = heading.position?.start.offset ?? 0
      const next = tree.children.slice(lastBlock + 1).find((node) => isHeading(node))?.position?.start.offset
      const to = from + markdown.slice(from, next).trimEnd().length
      const definitions = allDefinitions.filter((one) => one.from > from && one.from < to)
      const text = sliceWithout(markdown, { from, to }, definitions).trimEnd()
      const hasTakeaway = countTakeaways(tree.children.slice(firstBlock + 1, lastBlock + 1)) > 0

      return { title, level: Number(heading.tagName[1]), from, to, text, definitions, hasTakeaway }
    })
}

/** Only those in use: readers see any other, such as "[Ana]: agreed", as a line of its topic. */
function definitionsOf(markdown: string, source: Source = parseStoredMarkdown(markdown)): Definition[] {
  return [...findUsedDefinitions(source, 'text')].map(([name, { position }]) => {
    const { offset: from = 0, column = 1 } = position?.start ?? {}
    const to = position?.end.offset ?? from
    // Inside a quote, each further line starts with its marks.
    const text = markdown.slice(from, to).replace(new RegExp(`(?<=\\n)[> ]{0,${column - 1}}`, 'g'), '')
    return { name, from, to, text }
  })
}

/** A part of the Markdown without these ranges, and without the lines that they leave empty. */
export function sliceWithout(markdown: string, part: Range, ranges: readonly Range[]): string {
  const inside = ranges.filter(({ from }) => from >= part.from && from < part.to)
  const starts = [part.from, ...inside.map(({ to }) => to)]
  // Users' text never contains NUL.
  const marked = starts.map((from, at) => markdown.slice(from, inside[at]?.from ?? part.to)).join('\0')

  return withoutLines(marked.replace(/^[> ]*\0(?:\s*\0)*[ \t]*$/gm, '\0').split('\n'), (line) => line === '\0')
    .join('\n')
    .replaceAll('\0', '')
}

/** What finds a topic again in later notes. Topics with one title go by their text, since their order may change. */
export function identityOf(topic: TopicText, all: readonly TopicText[]): string {
  const namesakes = all.filter(({ title }) => title === topic.title)
  if (namesakes.length === 1) return topic.title

  const copies = namesakes.filter(({ text }) => text === topic.text)
  return `${copies.indexOf(topic)}/${copies.length}\n${topic.text}`
}

/** The topic's definitions follow its new text. So do those that only its old text used, or another topic would show them. */
export function withTopicText(markdown: string, topic: TopicText, newText: string): string {
  if (newText === topic.text) return markdown

  const replaced = (brought: readonly Definition[]) =>
    sliceWithout(markdown, { from: 0, to: topic.from }, brought) +
    [newText, ...[...topic.definitions, ...brought].map(({ text }) => text)].join('\n\n') +
    sliceWithout(markdown, { from: topic.to, to: markdown.length }, brought)

  const after = replaced([])
  const outside = definitionsOf(markdown).filter(({ from }) => from < topic.from || from >= topic.to)
  if (outside.length === 0 || isTooSlowToParse(after)) return after

  const used = new Set(definitionsOf(after).map(({ name }) => name))
  return replaced(outside.filter(({ name }) => !used.has(name)))
}

/** False if the new text spills over, as an open code block or a missing heading does. */
export function keepsOtherParts(before: string, topic: TopicText, after: string): boolean {
  const texts = new Set(topicTextsOf(after).map(({ text }) => text))
  if (topicTextsOf(before).some(({ from, text }) => from !== topic.from && !texts.has(text))) return false

  const following = [...topic.definitions.map(({ text }) => text), before.slice(topic.to).trimStart()]
  const starts = parseStoredMarkdown(after).children.map(({ position }) => position?.start.offset ?? 0)
  const isBlock = (line: string) => starts.includes(after.lastIndexOf(line))
  return following.every((text) => text === '' || isBlock(text.split('\n')[0] ?? ''))
}

/** The topic's text with a takeaway, escaped as one from the board is. Idempotent. */
export function withTypedTakeaway({ text, level }: TopicText, takeaway: string): string {
  const item = lineMarkdown({ kind: 'takeaway', text: takeaway })
  const label = draftHeadingOf('takeaway')
  const labeled = `${label}: ${item.slice(2)}`
  const [heading, ...body] = treeOf(text).children
  const count = countTakeaways(body)
  if (count > 0 && text.split('\n').some((line) => line === item || line === labeled)) return text

  const atEnd = [`${text}\n${item}`, ...(level < 6 ? [`${text}\n\n${'#'.repeat(level + 1)} ${label}\n\n${item}`] : [])]
  const fitting = atEnd.find((one) => countTakeaways(treeOf(one).children.slice(1)) > count)
  if (fitting) return fitting

  // The end may be inside a code block.
  const at = heading?.position?.end.offset
  return `${text.slice(0, at)}\n\n${labeled}\n${text.slice(at)}`.trimEnd()
}
