import {
  type BoardNotes,
  carriedOver,
  type DraftLine,
  type DraftTopic,
  draftMarkdown,
  groups,
  lineMarkdown,
} from './rules.ts'
import { normalized } from './rules-quotes.ts'

/** Something of a board that an editor can add to the notes: a topic, one of its entries, or a takeaway of the closing round. */
export type MissingItem = { topic: DraftTopic; line: DraftLine | null } | { topic: null; line: DraftLine }

/** An offer's own words. */
export const textOfOffer = ({ topic, line }: MissingItem): string => line?.text ?? topic?.title ?? ''

/** A normalized line without the marks of a heading or a list item. */
const bare = (line: string) => normalized(line.replace(/^\s*(?:(?:#{1,6}|[*+-]|\d+[.)]|\[[ x]\]) +)*/i, ''))

const isWord = (token = '') => /[\p{L}\p{N}]/u.test(token)

/**
 * Returns a test of whether notes have an item. Its words must stand alone, between signs or the ends of a line: "Ship on Fridays"
 * is not in "We don't ship on Fridays". One or two words turn up by chance, so they must also start the line.
 */
export function isInNotes(markdown: string): (offer: MissingItem) => boolean {
  const lines = `\n${markdown
    .split('\n')
    .flatMap((line) => [bare(line), normalized(line)])
    .join('\n')}\n`
  return (offer) => {
    const words = normalized(textOfOffer(offer))
    const isShort = words.trim().split(' ').length <= 2
    for (let at = lines.indexOf(words); at >= 0; at = lines.indexOf(words, at + 1)) {
      const [before, after] = [lines[at - 1], lines[at + words.length]]
      if ((isShort ? before === '\n' : !isWord(before)) && !isWord(after)) return true
    }
    return false
  }
}

/** What a board has and notes lack, in the order of its draft. */
export function missingFrom(markdown: string, { topics, closing }: BoardNotes): MissingItem[] {
  const offersOf = ({ lines, ...rest }: DraftTopic): MissingItem[] => {
    const topic = { ...rest, lines: [] }
    return [null, ...lines].map((line) => ({ topic, line }))
  }
  const discussed = topics.filter(({ discussedOrder }) => discussedOrder !== null)
  const left = topics.filter(({ discussedOrder }) => discussedOrder === null)
  const has = isInNotes(markdown)
  return [
    ...discussed.toSorted((a, b) => (a.discussedOrder ?? 0) - (b.discussedOrder ?? 0)).flatMap(offersOf),
    ...closing.map((text): MissingItem => ({ topic: null, line: { kind: 'takeaway', text } })),
    ...left.toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0)).flatMap(offersOf),
  ].filter((offer) => !has(offer))
}

/** A heading at the line `from`. Its own text ends before `next`, and its subheadings before `to`. */
type Section = { title: string; level: number; from: number; next: number; to: number }

function sectionsIn(lines: readonly string[]): Section[] {
  let isCode = false
  const headings = lines.flatMap((line, from) => {
    if (/^ {0,3}(?:```|~~~)/.test(line)) isCode = !isCode
    const level = isCode ? 0 : (/^(#{1,6}) /.exec(line)?.[1]?.length ?? 0)
    return level > 0 ? [{ title: bare(line), level, from }] : []
  })
  return headings.map((heading, at) => ({
    ...heading,
    next: headings[at + 1]?.from ?? lines.length,
    to: headings.find(({ level }, other) => other > at && level <= heading.level)?.from ?? lines.length,
  }))
}

/** Puts a block after the last text before a line. A list item joins the list that ends there. */
function inserted(lines: readonly string[], at: number, block: string): string[] {
  const end = lines.slice(0, at).findLastIndex((line) => line.trim() !== '') + 1
  const joins = end === 0 || (/^ *- /.test(block) && /^(?:- | {2})/.test(lines[end - 1] ?? ''))
  const isTight = lines[end]?.trim() && !block.startsWith(' ')
  return lines.toSpliced(end, 0, ...(joins ? [] : ['']), ...block.split('\n'), ...(isTight ? [''] : []))
}

const mainSection = (lines: readonly string[], title: string) =>
  sectionsIn(lines).find((one) => one.level <= 2 && one.title === normalized(title))

const sectionOf = (lines: readonly string[], { title }: DraftTopic) =>
  sectionsIn(lines).find((one) => one.title === normalized(title))

/** The line of a topic in the list of those that were not reached; -1 if it has none. */
function itemOf(lines: readonly string[], { title }: DraftTopic): number {
  const { from = 0, to = 0 } = mainSection(lines, carriedOver) ?? {}
  const [plain, withVotes] = [normalized(title), `${normalized(title)}( `]
  const isItem = (line: string) => line.startsWith('- ') && (bare(line) === plain || bare(line).startsWith(withVotes))
  return lines.findIndex((line, at) => at > from && at < to && isItem(line))
}

function withTopic(lines: string[], topic: DraftTopic): string[] {
  if (sectionOf(lines, topic) || itemOf(lines, topic) >= 0) return lines
  const [draft, left] = [draftMarkdown([topic]).trim(), mainSection(lines, carriedOver)]
  if (topic.discussedOrder !== null)
    return inserted(lines, (mainSection(lines, 'Takeaways') ?? left)?.from ?? lines.length, draft)
  return left ? inserted(lines, left.next, draft.replace(/^.*\n\n/, '')) : inserted(lines, lines.length, draft)
}

function withLine(lines: string[], topic: DraftTopic, line: DraftLine): string[] {
  const [own, item] = [sectionOf(lines, topic), itemOf(lines, topic)]
  if (!own) {
    const end = lines.findIndex((text, at) => at > item && !text.startsWith('  '))
    return inserted(lines, item < 0 || end < 0 ? lines.length : end, lineMarkdown(line, item < 0 ? '' : '  '))
  }
  const heading = groups.find(({ kind }) => kind === line.kind)?.heading
  if (!heading) return inserted(lines, own.next, lineMarkdown(line))
  const group = sectionsIn(lines).find(
    ({ title, from }) => title === normalized(heading) && from > own.from && from < own.to,
  )
  if (group) return inserted(lines, group.next, lineMarkdown(line))
  return inserted(lines, own.to, `${'#'.repeat(Math.min(own.level + 1, 6))} ${heading}\n\n${lineMarkdown(line)}`)
}

function withTakeaway(lines: string[], line: DraftLine): string[] {
  const takeaways = mainSection(lines, 'Takeaways')
  if (takeaways) return inserted(lines, takeaways.next, lineMarkdown(line))
  return inserted(lines, mainSection(lines, carriedOver)?.from ?? lines.length, `## Takeaways\n\n${lineMarkdown(line)}`)
}

/** Adds offers to notes, each where the draft would have it. An entry brings its topic along. Changes no other line. */
export function withOffers(markdown: string, offers: readonly MissingItem[]): string {
  let lines = markdown.trim() === '' ? [] : markdown.split('\n')
  for (const { topic, line } of offers) {
    if (topic) lines = withTopic(lines, topic)
    if (line) lines = topic ? withLine(lines, topic, line) : withTakeaway(lines, line)
  }
  return lines.join('\n')
}
