import type { StatusDecision } from '#domains/import/view'
import { isGuessedHeading } from './rules-guessed-headings.ts'
import { headingsByLine, isHeading, isJustStatus, type ListLine, type Place } from './rules-headings.ts'
import type { PastedLine } from './rules-pasted-lines.ts'
import { isOrMaySayNo, statusInWords } from './rules-status-in-words.ts'
import { yesOrNoIn } from './rules-status-keywords.ts'
import { normalizeCellValue } from './rules-statuses.ts'
import { aroundBareNo, belowEndOfNo, firstPersonIn, inParagraphOfNo, type UnclearLine } from './rules-unclear-lines.ts'
import { trimPunctuation } from './rules-words.ts'

/** What other lines say about a person. With `isUnsure`, the words in `heading` may be no heading, so the person waits. */
export type WordsAbove = { heading?: string; isUnsure?: boolean; unclearLine?: UnclearLine }

/** `byLine` has every line that isn't among the `headings`. */
export type ReadHeadings = { byLine: Map<number, WordsAbove>; headings: PastedLine[] }

type List = {
  lines: readonly ListLine[]
  headings: ReadonlyMap<number, string>
  paragraphs: ReadonlyMap<number, string>
  /** The headings as release 0.14.0 read them. */
  guessed: ReadonlyMap<number, string>
  /** Whether `meanings` has an answer for these words, which makes them a heading. */
  isAnswered: (text: string) => boolean
  /** Whether `meanings` has an answer for all unknown headings. */
  answersUnknown: boolean
}

/** @param decisions - the `meanings` for the column of headings */
export function readHeadings(
  lines: readonly ListLine[],
  decisions: readonly StatusDecision[],
  askAboutWords = false,
): ReadHeadings {
  const named = new Set(decisions.flatMap(({ value }) => normalizeCellValue(value ?? '') || []))
  const isNamed = (text: string) => named.has(normalizeCellValue(trimPunctuation(text)))
  const leavesOutOthers = decisions.some(({ value, means }) => value === undefined && means !== 'yes')

  // Programs have always got the person in `Ana (ana@example.org):`.
  const isPersonForPrograms = (one: ListLine, place: Place) => one.hasAddress && !isGuessedHeading(one, place)
  const headings = headingsByLine(
    lines,
    (one, place) => isHeading(one.text) && (askAboutWords || !isPersonForPrograms(one, place)),
  )
  const list: List = {
    lines,
    headings,
    paragraphs: inParagraphOfNo(lines, headings),
    guessed: headingsByLine(
      lines,
      (one, place) => (!one.hasAddress && isNamed(one.text)) || isGuessedHeading(one, place),
    ),
    answersUnknown: decisions.some(({ value }) => value === undefined),
    isAnswered: (text) => text !== '' && (leavesOutOthers || isNamed(text)),
  }

  const wordsAboveOf = askAboutWords ? readerForForm(list) : readerForPrograms(list)
  return {
    byLine: new Map(headings.keys().map((line) => [line, wordsAboveOf(line)])),
    headings: lines.filter(({ line }) => !headings.has(line)),
  }
}

function readerForForm({ lines, headings, paragraphs, guessed, isAnswered }: List): (line: number) => WordsAbove {
  const unclearLines = new Map([...belowEndOfNo(lines, headings), ...aroundBareNo(lines, headings)])

  return (line) => {
    const paragraph = paragraphs.get(line)
    if (paragraph) return { heading: paragraph, isUnsure: true }

    const unclearLine = unclearLines.get(line)
    if (unclearLine && !isAnswered(unclearLine.text)) return { unclearLine }

    const answered = guessed.get(line) ?? ''
    return { heading: isAnswered(answered) ? answered : (headings.get(line) ?? '') }
  }
}

/** A program loses no one whom release 0.14.0 imported, and no one to a title in free words. */
function readerForPrograms(list: List): (line: number) => WordsAbove {
  const { lines, headings, paragraphs, guessed, isAnswered, answersUnknown } = list
  const hasOnlyTitle = lines.slice(firstPersonIn(lines, headings)).every(({ line }) => headings.has(line))
  const isFreeTitle = (text: string) => hasOnlyTitle && !isJustStatus(text) && yesOrNoIn(text) === undefined

  return (line) => {
    const earlier = guessed.get(line) ?? ''
    if (isAnswered(earlier) || (answersUnknown && statusInWords(earlier)?.[0] === 'unknown'))
      return { heading: earlier }
    if (!earlier || !isOrMaySayNo(earlier)) return {}

    const paragraph = paragraphs.get(line)
    if (paragraph) return { heading: paragraph, isUnsure: true }

    const heading = headings.get(line) ?? ''
    return isFreeTitle(heading) ? {} : { heading }
  }
}
