import type { Element, RootContent } from 'hast'
import { lineMarkdown } from '#domains/notes/text/rules'
import { draftHeadingOf } from '#domains/notes/text/rules-headings'
import { isHeading } from '#lib/markdown/headings'
import { parseStoredMarkdown, renderWithPositions } from '#lib/markdown/render'
import { topicRangesOf } from './rules.ts'
import { isShownAsTopic, takeawaysIn } from './view-group-blocks-by-label.ts'
import { topicBodyOf } from './view-outline.ts'

/** A topic's part of the Markdown, which starts at the offset `from`. `level` is that of its heading. */
export type TopicText = { title: string; level: number; from: number; text: string; hasTakeaway: boolean }

const treeOf = (markdown: string) => renderWithPositions(parseStoredMarkdown(markdown), markdown)

const countTakeaways = (body: readonly RootContent[]) => topicBodyOf(body).parts.flatMap(takeawaysIn).length

/** The topics that readers see. They are found in the rendered notes, so a heading in a code block is none. */
export function topicTextsOf(markdown: string): TopicText[] {
  const tree = treeOf(markdown)

  return topicRangesOf(tree)
    .filter((topic) => isShownAsTopic(topic, tree))
    .map(({ title, firstBlock, lastBlock }) => {
      const heading = tree.children[firstBlock] as Element
      const from = heading.position?.start.offset ?? 0
      const to = tree.children.slice(lastBlock + 1).find((node) => isHeading(node))?.position?.start.offset
      const hasTakeaway = countTakeaways(tree.children.slice(firstBlock + 1, lastBlock + 1)) > 0

      return { title, level: Number(heading.tagName[1]), from, text: markdown.slice(from, to).trimEnd(), hasTakeaway }
    })
}

/** What finds a topic again in later notes. Topics with one title go by their text, since their order may change. */
export function identityOf(topic: TopicText, all: readonly TopicText[]): string {
  const namesakes = all.filter(({ title }) => title === topic.title)
  if (namesakes.length === 1) return topic.title

  const copies = namesakes.filter(({ text }) => text === topic.text)
  return `${copies.indexOf(topic)}/${copies.length}\n${topic.text}`
}

export function withTopicText(markdown: string, { from, text }: TopicText, newText: string): string {
  return markdown.slice(0, from) + newText + markdown.slice(from + text.length)
}

/** False if the new text spills over, as an open code block or a missing heading does. */
export function keepsOtherParts(before: string, topic: TopicText, after: string): boolean {
  const texts = new Set(topicTextsOf(after).map(({ text }) => text))
  if (topicTextsOf(before).some(({ from, text }) => from !== topic.from && !texts.has(text))) return false

  const rest = before.slice(topic.from + topic.text.length).trimStart()
  const starts = parseStoredMarkdown(after).children.map(({ position }) => position?.start.offset)
  return rest === '' || starts.includes(after.length - rest.length)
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
