import { withoutListOrHeadingMarker } from '#lib/text/find-in-markdown'
import { kindOfLabel, linePrefix, prefixOf, togetherWithPrefix, votesSuffix } from './rules-headings.ts'
import { factsLineOf, isStandardSection, sectionsIn } from './rules-sections.ts'

// The parts of the notes that can have come from a board's item.

/** A line without its marker, or one of several titles in a line "Together with". */
export type Passage = {
  /** The index of its line. */
  at: number
  written: string
  isMergedTitle: boolean
  /** The ways to read it, longest first: as written, and without the label, votes, owner or date that the site adds. */
  readings: string[]
  /** It is also read without other closing brackets, but such a reading is only similar: "Kafka (the writer)". */
  looseReadings: string[]
}

export const wordsOfLine = (line: string): string => withoutListOrHeadingMarker(line.replace(/^[\s>]+/, '')).trim()

export const mergedTitlesIn = (words: string): string[] =>
  togetherWithPrefix.test(words) ? words.replace(togetherWithPrefix, '').split('; ') : []

/** Leaves out the site's own headings, and a topic's votes and time. */
export function passagesOf(lines: readonly string[]): Passage[] {
  const sections = sectionsIn(lines)
  const ours = new Set([
    ...sections.filter((section) => isStandardSection(lines, section)).map(({ from }) => from),
    ...sections.filter(({ isBoardTopic }) => isBoardTopic).map((section) => factsLineOf(lines, section)),
  ])
  const actionLists = sections.filter(({ title }) => kindOfLabel(title.trim()) === 'actions')

  return lines.flatMap((line, at) => {
    if (ours.has(at) || line.trim() === '') return []

    const isAction = /^\s*\S+ \[[ x]\] /i.test(line) || actionLists.some(({ from, next }) => from < at && at < next)
    return passagesOfLine(wordsOfLine(line), at, isAction)
  })
}

function passagesOfLine(written: string, at: number, isAction: boolean): Passage[] {
  const unlabeled = kindOfLabel(prefixOf(written)) ? written.replace(linePrefix, '') : written
  const brackets = written.endsWith(')') ? [...unlabeled.matchAll(/ \(/g)].slice(-4).toReversed() : []
  const withoutBrackets = brackets.map(({ index }) => unlabeled.slice(0, index))
  const plain = [written, unlabeled, written.replace(votesSuffix, ''), written.replace(togetherWithPrefix, '')]

  const readings = [...new Set(isAction ? [...plain, ...withoutBrackets] : plain)]
  const whole = { at, written, isMergedTitle: false, readings, looseReadings: isAction ? [] : withoutBrackets }

  const titles = mergedTitlesIn(written)
  const toPassage = (title: string) => ({
    at,
    written: title,
    isMergedTitle: true,
    readings: [title],
    looseReadings: [],
  })
  return titles.length > 1 ? [whole, ...titles.map(toPassage)] : [whole]
}
