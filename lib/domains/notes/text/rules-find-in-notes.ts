import {
  makeTextInNotesTest,
  normalizeForMatching,
  withoutListOrHeadingMarker,
  withoutMarker,
} from '#lib/text/find-in-markdown'
import type { DraftTopic } from './rules.ts'
import {
  type HeadingKind,
  isBoardFactsLine,
  isUntitled,
  kindOfLabel,
  structuralHeading,
  writtenHeadingsOf,
} from './rules-headings.ts'

// Finds a board's texts and topics in notes that people have edited.

/** A section's line indexes: `from` is its heading, `next` the next heading, `to` the end of its subsections. */
export type Section = { title: string; level: number; from: number; next: number; to: number; isBoardTopic: boolean }

function hasBoardFactsBelow(lines: readonly string[], heading: number): boolean {
  const below =
    lines
      .slice(heading + 1, heading + 3)
      .find((line) => line.trim())
      ?.trim() ?? ''
  const italic = /^[*_](.+)[*_]$/.exec(below)?.[1]
  return isBoardFactsLine(italic ?? below, italic !== undefined)
}

export function sectionsIn(lines: readonly string[]): Section[] {
  let isCode = false
  const headings = lines.flatMap((line, from) => {
    if (/^ {0,3}(?:```|~~~)/.test(line)) isCode = !isCode
    const level = isCode ? 0 : (/^(#{1,6}) /.exec(line)?.[1]?.length ?? 0)
    return level > 0 ? [{ title: withoutMarker(line), level, from }] : []
  })
  return headings.map((heading, at) => ({
    ...heading,
    isBoardTopic: heading.level === 2 && hasBoardFactsBelow(lines, heading.from),
    next: headings[at + 1]?.from ?? lines.length,
    to: headings.find(({ level }, other) => other > at && level <= heading.level)?.from ?? lines.length,
  }))
}

export const hasHeading = ({ title, isBoardTopic }: Section, kind: HeadingKind) =>
  !isBoardTopic && writtenHeadingsOf(kind).some((heading) => normalizeForMatching(heading) === title)

export const findTopLevelSection = (lines: readonly string[], kind: HeadingKind) =>
  sectionsIn(lines).find((one) => one.level <= 2 && hasHeading(one, kind))

/**
 * `clues` find a topic whose heading was reworded: the texts of its items, and the normalized titles of all topics. A topic
 * that the notes haven't taken has `keptTexts` instead, which find the items that stayed while its title was hidden.
 */
export type SoughtTopic = DraftTopic & {
  clues?: { texts: readonly string[]; boardTitles: readonly string[] }
  keptTexts?: readonly string[]
}

/** The line indexes of a topic's section, or of its item under "Not reached". */
export type TopicPlace = { from: number; to: number }

export function isStandardSection(lines: readonly string[], { from, isBoardTopic }: Section): boolean {
  const words = (lines[from] ?? '').replace(/[#*_]/g, '').trim()
  return !isBoardTopic && (kindOfLabel(words) !== undefined || structuralHeading.test(words))
}

/** The sections whose heading isn't standard. The text of each includes its standard subsections, such as "Decisions". */
function customSectionsOf(lines: readonly string[], sections: readonly Section[]) {
  const texts = new Map<Section, string>()
  const standard = new Set(sections.filter((one) => isStandardSection(lines, one)))
  // "## Takeaways" is the closing round, even below a title.
  const owners = sections.filter((one) => one.level <= 2 || !standard.has(one))
  for (const { from, next } of sections) {
    const owner = owners.findLast((one) => one.from <= from && from < one.to)
    if (owner && !standard.has(owner)) texts.set(owner, [texts.get(owner), ...lines.slice(from + 1, next)].join('\n'))
  }
  return [...texts].map(([section, text]) => ({ ...section, has: makeTextInNotesTest(text) }))
}

function notReachedItemsIn(lines: readonly string[]): (TopicPlace & { words: string })[] {
  const { from = 0, to = 0 } = findTopLevelSection(lines, 'notReached') ?? {}
  const items = []
  for (let at = from; at < to; at++) {
    const line = lines[at]
    if (!line?.startsWith('- ')) continue

    let end = at + 1
    while (lines[end]?.startsWith('  ')) end++
    items.push({ words: withoutMarker(line), from: at, to: end })
  }
  return items
}

/**
 * Returns a function that finds a topic: by its heading, by its line under "Not reached", or by one of its items under a
 * heading that is neither standard nor another topic's.
 */
export function makeTopicFinder(lines: readonly string[]): (topic: SoughtTopic) => TopicPlace | undefined {
  const sections = sectionsIn(lines)
  const notReached = notReachedItemsIn(lines)
  let custom: ReturnType<typeof customSectionsOf> | undefined

  return ({ title, clues }) => {
    const sought = normalizeForMatching(title)
    const byTitle =
      sections.find((one) => one.title === sought && (one.isBoardTopic || !kindOfLabel(title))) ??
      notReached.find(({ words }) => words === sought || words.startsWith(`${sought}( `))
    if (byTitle || !clues) return byTitle

    custom ??= customSectionsOf(lines, sections)
    return custom.find((one) => !clues.boardTitles.includes(one.title) && clues.texts.some((text) => one.has(text)))
  }
}

/** The index of the line that stands in for this topic's title, which was hidden. */
export function findUntitledLine(lines: readonly string[], { keptTexts = [] }: SoughtTopic): number | undefined {
  const hasKeptText = ({ from, to }: TopicPlace) => {
    const has = makeTextInNotesTest(lines.slice(from + 1, to).join('\n'))
    return keptTexts.some((text) => has(text))
  }
  const places = [...sectionsIn(lines), ...notReachedItemsIn(lines)]

  return places.filter(({ from }) => isUntitled(withoutListOrHeadingMarker(lines[from] ?? ''))).find(hasKeptText)?.from
}
