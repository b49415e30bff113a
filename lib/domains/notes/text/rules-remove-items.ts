import { wholeItemKeyOf, withoutListOrHeadingMarker } from '#lib/text/find-in-markdown'
import { isStandardSection, type Section, sectionsIn } from './rules-find-in-notes.ts'
import { draftWords, kindOfLabel, linePrefix, prefixOf, togetherWithPrefix, votesSuffix } from './rules-headings.ts'

// Removes the whole items and headings that were hidden or withdrawn on the board.

/** What the board says of a text, by its `wholeItemKeyOf`. A text that is both gone and visible is visible. */
export type BoardStateOf = (key: string) => 'gone' | 'visible' | undefined

/** A line of the notes. Null once it is removed. */
type Line = string | null

const hasWords = (line: Line) => /[^\s\p{P}`|>~=]/u.test(line ?? '')
const isQuote = (line = '') => /^\s*>/.test(line)
const indentOf = (line: string) => line.search(/\S|$/)
const wordsOf = (line: string) => withoutListOrHeadingMarker(line.replace(/^[\s>]+/, '')).trim()

/** The ways to read an item, longest first: as it stands, and without the label, votes, owner or date around it. */
function readingsOf(words: string, isAction: boolean): string[] {
  const unlabeled = kindOfLabel(prefixOf(words)) ? words.replace(linePrefix, '') : words
  const brackets = isAction && words.endsWith(')') ? [...unlabeled.matchAll(/ \(/g)].slice(-4).toReversed() : []

  return [words, unlabeled, words.replace(votesSuffix, ''), ...brackets.map(({ index }) => unlabeled.slice(0, index))]
}

/** The end of the lines from `from` on that pass the test. */
function endOfRun(lines: readonly string[], from: number, belongs: (line: string) => boolean): number {
  const end = lines.findIndex((line, at) => at >= from && !belongs(line))
  return end < 0 ? lines.length : end
}

class ItemRemover {
  /** The removed texts, as the notes had them. */
  readonly removed: string[] = []
  readonly #source: readonly string[]
  readonly #lines: Line[]
  readonly #stateOf: BoardStateOf

  constructor(source: readonly string[], stateOf: BoardStateOf) {
    this.#source = source
    this.#lines = [...source]
    this.#stateOf = stateOf
  }

  /** The notes, without the empty lines that removed blocks would leave. */
  get markdown(): string {
    const kept: string[] = []
    for (const [at, line] of this.#lines.entries()) {
      const isLeftOver = line === '' && this.#lines[at - 1] === null && (kept.at(-1) ?? '') === ''
      if (line !== null && !isLeftOver) kept.push(line)
    }
    return kept.join('\n')
  }

  /** A heading that loses its words keeps what is below it, and one of ours goes with its last item. */
  removeHeadingIfGone(section: Section): void {
    const { from, to, isBoardTopic } = section
    const words = wordsOf(this.#source[from] ?? '')
    const isOurs = isStandardSection(this.#source, section)
    const isGone = !isOurs && this.#listIfGone([words])
    if (!isGone && !(isOurs && this.#lines.slice(from, to).includes(null))) return

    const facts = isBoardTopic ? endOfRun(this.#source, from + 1, (line) => line.trim() === '') : from
    if (isGone) this.#lines.fill(null, from + 1, facts + 1)

    if (this.#isEmpty(from + 1, to)) this.#lines.fill(null, from, to)
    else if (isGone) this.#lines[from] = `${'#'.repeat(section.level)} ${draftWords().untitled}`
  }

  removeItemIfGone(at: number, isAction: boolean): void {
    const line = this.#source[at] ?? ''
    const words = wordsOf(line)
    if (togetherWithPrefix.test(words)) this.#removeGoneMergedTitles(at, words.replace(togetherWithPrefix, ''))
    if (!this.#listIfGone(readingsOf(words, isAction))) return

    this.#lines[at] = null
    if (isQuote(line)) this.#removeQuoteIfEmpty(at)
    else this.#keepNestedItems(at)
  }

  /** Whether the first reading that the board knows is gone. If so, it is listed. */
  #listIfGone(readings: readonly string[]): boolean {
    const stateOf = (words: string) => (hasWords(words) ? this.#stateOf(wholeItemKeyOf(words)) : undefined)
    const known = readings.find(stateOf)
    if (known === undefined || stateOf(known) === 'visible') return false

    this.removed.unshift(known.replace(/\\(?=\p{P}|\p{S})/gu, ''))
    return true
  }

  #isEmpty(from: number, to: number): boolean {
    return !this.#lines.slice(from, to).some(hasWords)
  }

  #removeGoneMergedTitles(at: number, titles: string): void {
    const all = titles.split('; ')
    const kept = this.#listIfGone([titles]) ? [] : all.filter((title) => !this.#listIfGone([title]))
    if (kept.length === all.length) return

    const line = (this.#source[at] ?? '').trimEnd()
    this.#lines[at] = kept.length > 0 ? line.slice(0, -titles.length) + kept.join('; ') : null
  }

  #removeQuoteIfEmpty(at: number): void {
    const from = this.#source.findLastIndex((line, other) => other < at && !isQuote(line)) + 1
    const to = endOfRun(this.#source, at, isQuote)
    if (this.#isEmpty(from, to)) this.#lines.fill(null, from, to)
  }

  /** Without an item above them, they would belong to the one before. */
  #keepNestedItems(at: number): void {
    const line = this.#source[at] ?? ''
    const marker = /^\s*(?:[*+-]|\d+[.)]) /.exec(line)?.[0]
    const to = endOfRun(this.#source, at + 1, (below) => indentOf(below) > indentOf(line))
    if (marker && !this.#isEmpty(at + 1, to)) this.#lines[at] = marker + draftWords().untitled
  }
}

/** @param actionLines - the indexes of the lines that are actions, which can end in an owner and a date */
export function withoutGoneItems(
  markdown: string,
  stateOf: BoardStateOf,
  actionLines: ReadonlySet<number>,
): { markdown: string; removed: string[] } {
  const source = markdown.split('\n')
  const sections = new Map(sectionsIn(source).map((section) => [section.from, section]))
  const remover = new ItemRemover(source, stateOf)

  // From the end, since a heading or item stays only for what is left below it.
  for (let at = source.length - 1; at >= 0; at--) {
    const section = sections.get(at)
    if (section) remover.removeHeadingIfGone(section)
    else remover.removeItemIfGone(at, actionLines.has(at))
  }
  return { markdown: remover.markdown, removed: [...new Set(remover.removed)] }
}
