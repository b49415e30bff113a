import type { StatusDecision } from '#domains/import/view'
import { isGuessedHeading } from './rules-guessed-headings.ts'
import { headingsByLine, isHeading, isJustStatus, type ListLine, type Place } from './rules-headings.ts'
import { mailLabel, type PastedLine } from './rules-pasted-lines.ts'
import { isOrMaySayNo, statusInWords } from './rules-status-in-words.ts'
import { yesOrNoIn } from './rules-status-keywords.ts'
import { normalizeCellValue } from './rules-statuses.ts'
import { aroundUnmarkedNo, belowEndOfNo, inParagraphOfNo, type UnclearLine } from './rules-unclear-lines.ts'
import { rememberingResults, trimPunctuation } from './rules-words.ts'

/** What other lines say about a person. With `isUnsure`, the words in `heading` may be no heading, so the person waits. */
export type WordsAbove = { heading?: string; isUnsure?: boolean; unclearLine?: UnclearLine }

/** `byLine` has every line that isn't among the `headings`. */
export type ReadHeadings = { byLine: Map<number, WordsAbove>; headings: PastedLine[] }

type List = {
  lines: readonly ListLine[]
  /** The heading of each line that is none. */
  headingAbove: ReadonlyMap<number, string>
  /** The words that may say no at the top of a line's paragraph. */
  paragraphs: ReadonlyMap<number, string>
  /** As `headingAbove`, but as it is guessed for programs, and with the lines that `meanings` names as headings. */
  guessed: ReadonlyMap<number, string>
  decisions: readonly StatusDecision[]
}

/** @param decisions - the `meanings` for the column of headings */
export function readHeadings(
  lines: readonly ListLine[],
  decisions: readonly StatusDecision[],
  askAboutWords = false,
): ReadHeadings {
  // Programs have always got the person in `Crew (ask ana@example.org):`.
  const isPersonForPrograms = (one: ListLine, place: Place) => one.hasAddress && !isGuessedHeading(one, place)
  const headingAbove = headingsByLine(
    lines,
    (one, place) => isHeading(one) && (askAboutWords || !isPersonForPrograms(one, place)),
  )
  const paragraphs = inParagraphOfNo(lines, headingAbove)

  const mayLeaveOut = !askAboutWords && (headingAbove.size < lines.length || paragraphs.size > 0)
  const guessed = mayLeaveOut || decisions.length > 0 ? guessHeadings(lines, decisions) : new Map<number, string>()
  const list = { lines, headingAbove, paragraphs, guessed, decisions }
  const wordsAboveOf = askAboutWords ? readerForForm(list) : readerForPrograms(list)

  return {
    byLine: new Map(headingAbove.keys().map((line) => [line, wordsAboveOf(line)])),
    headings: lines.filter(({ line }) => !headingAbove.has(line)),
  }
}

function guessHeadings(lines: readonly ListLine[], decisions: readonly StatusDecision[]): Map<number, string> {
  const named = new Set(decisions.flatMap(({ value }) => normalizeCellValue(value ?? '') || []))
  const isNamed = ({ text, hasAddress }: ListLine) =>
    !hasAddress && named.has(normalizeCellValue(trimPunctuation(text)))

  return headingsByLine(lines, (one, place) => isNamed(one) || isGuessedHeading(one, place))
}

/** Words count as a heading if an answer names them, or if it leaves out everyone under an unknown heading. */
function isAnswered(text: string, decisions: readonly StatusDecision[]): boolean {
  const isAbout = ({ value, means }: StatusDecision) =>
    value === undefined ? means !== 'yes' : normalizeCellValue(value) === normalizeCellValue(text)

  return text !== '' && decisions.some(isAbout)
}

function readerForForm({ lines, headingAbove, paragraphs, guessed, decisions }: List): (line: number) => WordsAbove {
  const unclearLines = new Map([...belowEndOfNo(lines, headingAbove), ...aroundUnmarkedNo(lines, headingAbove)])
  // The form's answer about a paragraph holds for that paragraph alone.
  const ofParagraphs = new Set(paragraphs.values())
  const isHeadingByAnswer = rememberingResults((text) => !ofParagraphs.has(text) && isAnswered(text, decisions))

  return (line) => {
    const paragraph = paragraphs.get(line)
    if (paragraph) return { heading: paragraph, isUnsure: true }

    const unclearLine = unclearLines.get(line)
    if (unclearLine && !isHeadingByAnswer(unclearLine.text)) return { unclearLine }

    const earlier = guessed.get(line) ?? ''
    return { heading: isHeadingByAnswer(earlier) ? earlier : (headingAbove.get(line) ?? '') }
  }
}

/** A program loses no one whom the guessed headings let in, and no one to a title in free words. */
function readerForPrograms({
  lines,
  headingAbove,
  paragraphs,
  guessed,
  decisions,
}: List): (line: number) => WordsAbove {
  const answersUnknown = decisions.some(({ value }) => value === undefined)
  const isHeadingByAnswer = rememberingResults(
    (text) => isAnswered(text, decisions) || (answersUnknown && statusInWords(text)?.[0] === 'unknown'),
  )
  const saysNo = rememberingResults(isOrMaySayNo)
  const hasFreeTitle = isOnlyHeadingAFreeTitle(lines, headingAbove)

  return (line) => {
    const earlier = guessed.get(line) ?? ''
    if (isHeadingByAnswer(earlier)) return { heading: earlier }
    if (!saysNo(earlier)) return {}

    const paragraph = paragraphs.get(line)
    if (paragraph) return { heading: paragraph, isUnsure: true }

    return hasFreeTitle ? {} : { heading: headingAbove.get(line) ?? '' }
  }
}

/** Whether the only heading with people below it stands above everyone, and is more than a status. */
function isOnlyHeadingAFreeTitle(lines: readonly ListLine[], headingAbove: ReadonlyMap<number, string>): boolean {
  const people = lines.filter(({ line, hasAddress }) => hasAddress && headingAbove.has(line)).map(({ line }) => line)
  const [first = 0, last = 0] = [people[0], people.at(-1)]
  const [title, other] = lines.filter(
    ({ line, text }) => line < last && !headingAbove.has(line) && !mailLabel.test(text),
  )
  if (!title || other || title.line > first) return false

  return !isJustStatus(title.text) && yesOrNoIn(title.text) === undefined
}
