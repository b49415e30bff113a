import type { Element, ElementContent, Root, RootContent } from 'hast'
import { textOf } from '#lib/markdown/excerpt'
import { linksIn } from '#lib/markdown/wiki'
import { factsLine, togetherWithPrefix, votesSuffix } from '#lib/notes/text/rules-headings'
import type { LibraryItem } from '#lib/resources/library/view-library'
import { bareUrlOf } from '#lib/resources/mentions/view-link-targets'
import { topicSectionsOf } from './rules.ts'
import { takeawaysOf } from './view.ts'
import {
  blockTextOf,
  groupBlocksByLabel,
  groupLinesBy,
  isElement,
  isList,
  type NotesPart,
  partKindOfLabel,
  takeawaysIn,
} from './view-group-blocks-by-label.ts'

export type LibraryItemsByHref = ReadonlyMap<string, LibraryItem>

/** A link to a library item. `said` is any text on the link's line besides the item's title. */
export type LinkedLibraryItem = { item: LibraryItem; href: string; said: string }

export type ShownPart = NotesPart | { kind: 'entries'; entries: LinkedLibraryItem[] }

/** The content of a topic. `facts` is a line with its votes, time and table, and may be empty. */
export type TopicBody = { votes: number | null; facts: string; parts: ShownPart[] }

/** A section of the notes page: one topic, or the text between topics (`topic` is null). */
export type Chapter = {
  topic: ({ title: string; heading: Element } & Omit<TopicBody, 'parts'>) | null
  parts: ShownPart[]
}

/**
 * The structure of a notes page. `lead` has the takeaways of the whole event. If there are none, `digest` collects the
 * takeaways of the topics instead.
 */
export type Outline = { lead: Element[]; digest: { text: string; anchor: string | null }[]; chapters: Chapter[] }

/** Derives the page structure from the notes' tree. Keeps every word and id, except for "(0 votes)". */
export function notesOutlineOf(tree: Root, known: LibraryItemsByHref): Outline {
  const lead: Element[] = []
  const chapters: Chapter[] = []
  const addTextBetweenTopics = (nodes: RootContent[]) => {
    const parts = groupBlocksByLabel(nodes)
    const leads = (part: NotesPart) => part.kind === 'takeaways' && part.isTitled
    lead.push(...parts.filter(leads).flatMap(({ blocks }) => blocks))
    const rest = parts.filter((part) => !leads(part))
    if (rest.length > 0) chapters.push({ topic: null, parts: prepareTopicPartsForDisplay(rest, known) })
  }
  let from = 0
  for (const { title, firstBlock, lastBlock } of topicSectionsOf(tree)) {
    // Skip headings such as "Key takeaways": they are stored as topics, but the notes page shows them at the top.
    if (partKindOfLabel(title)) continue
    addTextBetweenTopics(tree.children.slice(from, firstBlock))
    from = lastBlock + 1
    const { parts, ...facts } = topicBodyOf(tree.children.slice(firstBlock + 1, from), known)
    chapters.push({ topic: { title, heading: tree.children[firstBlock] as Element, ...facts }, parts })
  }
  addTextBetweenTopics(tree.children.slice(from))
  return { lead, digest: lead.length > 0 ? [] : chapters.flatMap(takeawayDigestOf), chapters }
}

/** `topic` is null for a takeaway of the whole event. */
export type TakeawayWithTopic = { text: string; topic: string | null }

/** Up to `most` takeaways: the first of each topic, then the second of each, and so on, then the whole event's. */
export function takeawaysWithTopicsOf(tree: Root, most: number): TakeawayWithTopic[] {
  const ofTopics = notesOutlineOf(tree, new Map())
    .chapters.flatMap((chapter) =>
      takeawayDigestOf(chapter).map(({ text }, rank) => ({ text, topic: chapter.topic?.title ?? null, rank })),
    )
    .toSorted((one, other) => one.rank - other.rank)
  const topics = new Map(ofTopics.map(({ text, topic }) => [text, topic]))
  const texts = new Set([...topics.keys(), ...takeawaysOf(tree)])
  return [...texts].slice(0, most).map((text) => ({ text, topic: topics.get(text) ?? null }))
}

function takeawayDigestOf({ topic, parts }: Chapter): Outline['digest'] {
  const id = topic?.heading.properties.id
  const texts = parts.flatMap((part) => (part.kind === 'entries' ? [] : takeawaysIn(part)))
  return texts.map((text) => ({ text, anchor: id ? String(id) : null }))
}

/**
 * Splits a topic's blocks into its votes, facts and parts. In generated drafts, a topic starts with an optional line of
 * votes, time and table, followed by its optional details.
 */
export function topicBodyOf(nodes: readonly RootContent[], known: LibraryItemsByHref): TopicBody {
  const blocks = nodes.filter(isElement)
  const [first] = blocks
  const line = first?.tagName === 'p' && isPlain(first) ? factsLine.exec(blockTextOf(first)) : null
  const below = line ? blocks.slice(1) : blocks
  const isQuestionBlock = (block: Element) =>
    block.tagName === 'blockquote' || togetherWithPrefix.test(blockTextOf(block))
  const end = below.findIndex((block) => !isQuestionBlock(block))
  const question = end < 0 ? below : below.slice(0, end)
  const parts = groupBlocksByLabel(below.slice(question.length))
  return {
    votes: line?.[1] ? Number(line[1].replace(/\D/g, '')) : null,
    // A table's name, in parentheses, keeps its commas.
    facts: line?.[0].replace(/^[^(]+/, (counts) => counts.replaceAll(', ', ' · ')) ?? '',
    parts: prepareTopicPartsForDisplay(
      question.length > 0 ? [{ kind: 'question', blocks: question }, ...parts] : parts,
      known,
    ),
  }
}

/** Whether a node has only text and emphasis, so that it can be shown as plain text. */
const isPlain = (node: ElementContent): boolean =>
  !isElement(node) || (/^(?:p|em|strong)$/.test(node.tagName) && node.children.every(isPlain))

/**
 * Styles a topic's parts, and shows the library items that they link to. A link on a line of its own is replaced by its
 * item. A link within a sentence stays, and its item is added at the end.
 */
function prepareTopicPartsForDisplay(parts: readonly NotesPart[], known: LibraryItemsByHref): ShownPart[] {
  const all: ShownPart[] = []
  const listed = new Set<string>()
  const addEntry = (entry: LinkedLibraryItem) => {
    const last = all.at(-1)
    listed.add(entry.item.id)
    if (last?.kind === 'entries') last.entries.push(entry)
    else all.push({ kind: 'entries', entries: [entry] })
  }
  for (const part of parts) {
    if (part.kind !== 'text') {
      all.push({ ...part, blocks: part.blocks.map(part.kind === 'unreached' ? withStyledVotes : withStyledCheckboxes) })
      continue
    }
    const blocks = part.blocks.map((block, at) => withParagraphAsListLabel(block, part.blocks[at + 1]))
    for (const [entry, run] of blocks.flatMap((block) =>
      groupLinesBy(block, (line) => findLoneLinkedLibraryItem(line, known)),
    )) {
      const last = all.at(-1)
      if (entry) addEntry(entry)
      else if (last?.kind === 'text') last.blocks.push(run)
      else all.push({ kind: 'text', blocks: [run] })
    }
  }
  for (const link of parts.flatMap(({ kind, blocks }) => (kind === 'unreached' ? [] : blocks.flatMap(linksIn)))) {
    const href = String(link.properties.href)
    const item = known.get(href)
    if (item && !listed.has(item.id)) addEntry({ item, href, said: '' })
  }
  return all
}

/** Styles a short paragraph above a list as its label, because notes without headings use such lines as headings. */
function withParagraphAsListLabel(block: Element, next: Element | undefined): Element {
  const leadsIn = block.tagName === 'p' && isList(next) && /^.{0,59}[^.!]$/.test(blockTextOf(block))
  return leadsIn ? { ...block, properties: { className: ['notes-lead-in'] } } : block
}

const contentOf = ({ children }: Element) => children.filter((node) => isElement(node) || textOf(node).trim() !== '')

/** The linked library item, if the line is only a link to one, optionally followed by a dash or colon and a remark. */
function findLoneLinkedLibraryItem(line: Element, known: LibraryItemsByHref): LinkedLibraryItem | undefined {
  const [link, ...rest] = contentOf(line)
  if (!link || !isElement(link)) return undefined
  if (link.tagName === 'p') return rest.length === 0 ? findLoneLinkedLibraryItem(link, known) : undefined
  const href = String(link.properties.href)
  const [item, remark] = [known.get(href), rest.map(textOf).join('').trimEnd()]
  if (!item || ![...link.children, ...rest].every(isPlain) || !/^$|^(?::| [-–—]) /.test(remark)) return undefined
  const isTitle = bareUrlOf(link) !== null || blockTextOf(link).toLowerCase() === item.title.toLowerCase()
  return { item, href, said: isTitle ? remark.slice(2).trim() : blockTextOf(link) + remark }
}

const text = (value: string): ElementContent => ({ type: 'text', value })
const span = (className: string, value: string): Element => ({
  type: 'element',
  tagName: 'span',
  properties: { className: [className] },
  children: [text(value)],
})

/** Applies `replace` to the text on the first line of each list item. */
function replaceListItemTexts(list: Element, replace: (value: string) => ElementContent[]): Element {
  const edit = (parent: Element): Element => {
    const [first] = contentOf(parent)
    const children = parent.children.flatMap((node) => {
      if (node.type === 'text') return replace(node.value)
      return node === first && isElement(node) && node.tagName === 'p' ? edit(node) : node
    })
    return { ...parent, children }
  }
  return isList(list) ? { ...list, children: list.children.map((item) => (isElement(item) ? edit(item) : item)) } : list
}

/** Wraps the vote counts of unreached topics in a span for styling, and removes "(0 votes)". */
const withStyledVotes = (block: Element) =>
  replaceListItemTexts(block, (value) => {
    const found = votesSuffix.exec(value)
    if (!found) return [text(value)]
    const votes = found[2] === '0' ? [] : [text(' '), span('notes-votes', found[1] ?? '')]
    return [text(value.slice(0, found.index)), ...votes, text('\n')]
  })

/** Wraps an action's ☐ or ☑ character in a span, so that the page can style it as a checkbox. */
const withStyledCheckboxes = (block: Element) =>
  replaceListItemTexts(block, (value) =>
    /^[☐☑] /.test(value)
      ? [span(value.startsWith('☑') ? 'notes-done' : 'notes-open', value.slice(0, 2)), text(value.slice(2))]
      : [text(value)],
  )
