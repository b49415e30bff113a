import type { Element, ElementContent, Root, RootContent } from 'hast'
import { factsLine, togetherWithPrefix } from '#domains/notes/text/rules-headings'
import { isFootnotes } from '#lib/markdown/footnotes'
import { isHeading } from '#lib/markdown/headings'
import { topicRangesOf } from './rules.ts'
import { takeawaysOf } from './view.ts'
import {
  blockTextOf,
  firstParagraphOf,
  isBoldOrEndsWithColon,
  isElement,
  isList,
  linesOf,
  withoutStruckWords,
} from './view-blocks.ts'
import { groupBlocksByLabel, isShownAsTopic, type NotesPart, takeawaysIn } from './view-group-blocks-by-label.ts'

/** What the line "5 votes, 10 minutes, table 2" below a topic's heading says. The texts are as written; "0 votes" is left out. */
export type TopicFacts = {
  votes: { count: number; text: string } | null
  /** `minutes` is 0 for less than a minute. */
  time: { minutes: number; text: string } | null
  table: string | null
}

/** The content of a topic, with its parts in reading order. */
export type TopicBody = { facts: TopicFacts; parts: NotesPart[] }

type OutlineTopic = { title: string; heading: Element; facts: TopicFacts }

/** A section of the notes page: one topic, or the text between topics (`topic` is null). */
export type Chapter = { topic: OutlineTopic | null; parts: NotesPart[] }

/** Splits notes into chapters, in reading order. Keeps every word and id. */
export function notesOutlineOf(tree: Root): Chapter[] {
  const chapters: Chapter[] = []
  const closing: NotesPart[] = []
  let from = 0

  // Takeaways of the whole event stay where they are above the first topic. Below it, they close the notes.
  const partsUpTo = (end: number) => {
    const parts = groupBlocksByLabel(tree.children.slice(from, end))
    if (from === 0) return parts

    const marked = parts.map(
      (part, at): NotesPart => (isOfWholeEvent(part, parts.slice(0, at)) ? { ...part, kind: 'closing' } : part),
    )
    const moved = marked.filter(({ kind }, at) => kind === 'closing' && !continuesSection(marked[at + 1]))

    closing.push(...moved)
    return marked.filter((part) => !moved.includes(part))
  }

  for (const { title, firstBlock, lastBlock } of topicRangesOf(tree).filter((topic) => isShownAsTopic(topic, tree))) {
    chapters.push({ topic: null, parts: partsUpTo(firstBlock) })
    from = lastBlock + 1

    const { facts, parts } = topicBodyOf(tree.children.slice(firstBlock + 1, from))
    chapters.push({ topic: { title, heading: tree.children[firstBlock] as Element, facts }, parts })
  }

  const rest = partsUpTo(tree.children.length)
  const appendixAt = rest.findIndex(({ kind, blocks }) => kind === 'unreached' || blocks.some(isFootnotes))
  chapters.push({ topic: null, parts: rest.toSpliced(appendixAt < 0 ? rest.length : appendixAt, 0, ...closing) })

  return chapters.filter(({ topic, parts }) => topic || parts.length > 0)
}

/** Whether a part between topics is takeaways that stand below no other heading. */
function isOfWholeEvent({ kind, isTitled, blocks: [title] }: NotesPart, above: readonly NotesPart[]): boolean {
  if (kind !== 'takeaways' || !isTitled || !title) return false

  return !above.some(({ blocks }) => blocks.some((block) => isHeading(block) && block.tagName < title.tagName))
}

/** Whether a part still stands under the title of the part before it. */
function continuesSection(part: NotesPart | undefined): boolean {
  const first = part?.blocks[0]
  return first !== undefined && !part?.isTitled && !/^(?:h[1-6r]|section)$/.test(first.tagName)
}

/** `topic` is null for a takeaway of the whole event. */
export type TakeawayWithTopic = { text: string; topic: string | null }

/** Up to `most` takeaways: the first of each topic, then the second of each, and so on, then the whole event's. */
export function takeawaysWithTopicsOf(notes: Root, most: number): TakeawayWithTopic[] {
  // Headings stay whole, since they decide where a topic begins.
  const children = notes.children.map((node) => (!isHeading(node) && isElement(node) ? withoutStruckWords(node) : node))
  const tree = { ...notes, children }

  const ofTopics = notesOutlineOf(tree)
    .flatMap(({ topic, parts }) =>
      topic ? parts.flatMap(takeawaysIn).map((text, rank) => ({ text, topic: topic.title, rank })) : [],
    )
    .toSorted((one, other) => one.rank - other.rank)

  const topics = new Map(ofTopics.map(({ text, topic }) => [text, topic]))
  const texts = new Set([...topics.keys(), ...takeawaysOf(tree)])
  return [...texts].slice(0, most).map((text) => ({ text, topic: topics.get(text) ?? null }))
}

/**
 * Splits a topic's blocks into its facts and parts. In generated drafts, a topic starts with an optional line of votes,
 * time and table, followed by its optional details.
 */
export function topicBodyOf(nodes: readonly RootContent[]): TopicBody {
  const blocks = nodes.filter(isElement)
  const [first] = blocks
  const line = first?.tagName === 'p' && isPlain(first) ? factsLine.exec(blockTextOf(first)) : null
  const below = line?.[0] ? blocks.slice(1) : blocks

  const end = below.findIndex((block) => !isQuestion(block))
  const question = end < 0 ? below : below.slice(0, end)
  const parts = inReadingOrder(groupBlocksByLabel(below.slice(question.length)))

  return {
    facts: factsOf(line?.groups ?? {}),
    parts: question.length > 0 ? [{ kind: 'question', blocks: question }, ...parts] : parts,
  }
}

function factsOf({ votes, time, minutes = '0', table }: Record<string, string | undefined>): TopicFacts {
  const numberIn = (text: string) => Number(text.replace(/\D/g, ''))

  return {
    votes: votes && numberIn(votes) > 0 ? { count: numberIn(votes), text: votes } : null,
    time: time ? { minutes: numberIn(minutes), text: time } : null,
    table: table ?? null,
  }
}

/** A topic's facts in one line, such as "5 votes · 10 minutes". Empty if it has none. */
export function factsTextOf({ votes, time, table }: TopicFacts): string {
  return [votes?.text, time?.text, table].filter(Boolean).join(' · ')
}

const isQuestion = (block: Element) => block.tagName === 'blockquote' || togetherWithPrefix.test(blockTextOf(block))

/** Whether a node has only text and emphasis, so that it can be shown as plain text. */
const isPlain = (node: ElementContent): boolean =>
  !isElement(node) || (/^(?:p|em|strong)$/.test(node.tagName) && node.children.every(isPlain))

/** Whether a block is a short line above a list. Notes without headings use such lines as headings. */
export function isShortLineAboveList(block: Element, next: Element | undefined): boolean {
  return block.tagName === 'p' && isList(next) && /^.{0,59}[^.!]$/.test(blockTextOf(block))
}

const readingOrder: NotesPart['kind'][] = ['takeaways', 'text', 'decisions', 'actions', 'links', 'unreached']

/** Sorts a topic's parts by their kind, unless that could take a line away from what it belongs to. */
function inReadingOrder(parts: NotesPart[]): NotesPart[] {
  if (parts.some((part, at) => hasWritersOrder(part, parts[at + 1]))) return parts

  return parts.toSorted((one, other) => readingOrder.indexOf(one.kind) - readingOrder.indexOf(other.kind))
}

function hasWritersOrder({ kind, blocks, isTitled }: NotesPart, next: NotesPart | undefined): boolean {
  if (isTitled) return continuesSection(next)

  return kind === 'text' && blocks.some((block, at) => mustStayAboveNext(block, blocks[at + 1] ?? next?.blocks[0]))
}

/** Whether the lines after a block may depend on it: a subheading, a lead-in, or the start of a numbered list. */
function mustStayAboveNext(block: Element, next: Element | undefined): boolean {
  if (/^h[1-6]$/.test(block.tagName)) return true
  if (!next || /^h[1-6]$/.test(next.tagName)) return false

  const lines = linesOf(block).map(firstParagraphOf)
  if (block.tagName === 'ol' || lines.some(isBoldOrEndsWithColon)) return true

  const isSentence = (line: Element) => /[.!。]["”’»)]?$/.test(blockTextOf(line))
  return block.tagName === 'p' && (isList(next) || !lines.every(isSentence))
}
