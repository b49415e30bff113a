import type { BoardNotes, DraftLine, DraftTopic } from './rules.ts'
import { isUntitled } from './rules-headings.ts'
import { findItemLines } from './rules-item-lines.ts'
import { wordsOfLine } from './rules-passages.ts'
import { findTopLevelSection, isStandardSection, sectionsIn } from './rules-sections.ts'

// Finds a board's topics and lines in notes that people have edited.

/** The line indexes of a topic's section, or of its item under "Not reached". */
export type TopicPlace = { from: number; to: number }

/** `isUntitled`: its first line stands in for a title that was hidden. */
export type FoundTopic = TopicPlace & { isUntitled: boolean }

export type BoardInNotes = {
  has: (item: DraftTopic | DraftLine) => boolean
  /** A topic is where its title is. Otherwise it is where one of its lines is, unless that is another topic's place. */
  placeOf: (topic: DraftTopic) => FoundTopic | undefined
}

/** `item` is null for a topic's details and merged titles, which only keep other items from claiming their lines. */
type SoughtText = { text: string; topic: DraftTopic | null; item: DraftTopic | DraftLine | null }

function textsOf({ topics, closing }: BoardNotes): SoughtText[] {
  const textsOfTopic = (topic: DraftTopic): SoughtText[] => {
    const details = (topic.questions ?? []).flatMap((question) => question.split('\n')).map(wordsOfLine)
    return [
      ...(topic.hasNoTitle ? [] : [{ text: topic.title, topic, item: topic }]),
      ...[...(topic.merged ?? []), ...details].map((text) => ({ text, topic, item: null })),
      ...topic.lines.map((line) => ({ text: line.text, topic, item: line })),
    ]
  }
  return [...topics.flatMap(textsOfTopic), ...closing.map((line) => ({ text: line.text, topic: null, item: line }))]
}

export function findBoardInNotes(lines: readonly string[], board: BoardNotes): BoardInNotes {
  const found = findItemLines(lines, textsOf(board))
  const present = new Set(found.flatMap(({ items }) => items.map(({ item }) => item)))
  const places = placesIn(lines)
  const titles = found.filter(({ items }) => items.some(({ item, topic }) => item === topic))

  function placeOf(topic: DraftTopic): FoundTopic | undefined {
    const own = titles.filter(({ items }) => items.some(({ item }) => item === topic))
    const titled = places.find(({ from, isStandard }) => !isStandard && own.some(({ at }) => at === from))
    if (titled) return titled

    // A text that two topics have, such as "Agreed", shows the place of neither.
    return found
      .filter(({ items }) => items.every((one) => one.topic === topic))
      .map(({ at }) => places.findLast(({ from, to }) => from < at && at < to))
      .find((place) => place && !place.isStandard && !titles.some(({ at }) => at === place.from))
  }

  return { has: (item) => present.has(item), placeOf }
}

/** The sections that aren't a standard part of another, and the items under "Not reached". Inner ones come later. */
function placesIn(lines: readonly string[]): (FoundTopic & { isStandard: boolean })[] {
  const placeAt = ({ from, to }: TopicPlace, isStandard: boolean) => {
    const hasNoTitle = isUntitled(wordsOfLine(lines[from] ?? ''))
    return { from, to, isUntitled: hasNoTitle, isStandard: isStandard && !hasNoTitle }
  }

  // "## Takeaways" is the closing round, even below a title.
  const sections = sectionsIn(lines).flatMap((section) => {
    const place = placeAt(section, isStandardSection(lines, section))
    return section.level <= 2 || !place.isStandard ? [place] : []
  })
  return [...sections, ...notReachedItemsIn(lines).map((item) => placeAt(item, false))]
}

function notReachedItemsIn(lines: readonly string[]): TopicPlace[] {
  const { from = 0, to = 0 } = findTopLevelSection(lines, 'notReached') ?? {}
  const items = []
  for (let at = from; at < to; at++) {
    if (!lines[at]?.startsWith('- ')) continue

    let end = at + 1
    while (lines[end]?.startsWith('  ')) end++
    items.push({ from: at, to: end })
  }
  return items
}
