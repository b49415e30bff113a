import { draftWords } from './rules-headings.ts'
import { mergedTitlesIn, type Passage, wordsOfLine } from './rules-passages.ts'
import { factsLineOf, isStandardSection, type Section, sectionsIn } from './rules-sections.ts'

// Removes items and headings from notes, and leaves the rest in order.

/** A line of the notes. Null once it is removed. */
type Line = string | null

export const hasContent = (line: Line): boolean => /[^\s\p{P}`|>~=]/u.test(line ?? '')
const isQuote = (line = '') => /^\s*>/.test(line)
const indentOf = (line: string) => line.search(/\S|$/)

/** The end of the lines from `from` on that pass the test. */
function endOfRun(lines: readonly string[], from: number, belongs: (line: string) => boolean): number {
  const end = lines.findIndex((line, at) => at >= from && !belongs(line))
  return end < 0 ? lines.length : end
}

class ItemRemover {
  readonly #source: readonly string[]
  readonly #lines: Line[]

  constructor(source: readonly string[]) {
    this.#source = source
    this.#lines = [...source]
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

  /** What is below it stays. */
  removeHeading(section: Section): void {
    const { from, to, isBoardTopic } = section
    if (isBoardTopic) this.#lines.fill(null, from + 1, factsLineOf(this.#source, section) + 1)

    if (this.#isEmpty(from + 1, to)) this.#lines.fill(null, from, to)
    else this.#lines[from] = `${'#'.repeat(section.level)} ${draftWords().untitled}`
  }

  /** A heading of ours goes with its last item. */
  removeSectionIfEmptied({ from, to }: Section): void {
    if (this.#lines.slice(from, to).includes(null) && this.#isEmpty(from + 1, to)) this.#lines.fill(null, from, to)
  }

  removeItem(at: number): void {
    this.#lines[at] = null
    if (isQuote(this.#source[at])) this.#removeQuoteIfEmpty(at)
    else this.#keepNestedItems(at)
  }

  removeMergedTitles(at: number, gone: readonly string[]): void {
    const line = (this.#source[at] ?? '').trimEnd()
    const all = mergedTitlesIn(wordsOfLine(line))
    const kept = all.filter((title) => !gone.includes(title))

    this.#lines[at] = kept.length > 0 ? line.slice(0, -all.join('; ').length) + kept.join('; ') : null
  }

  #isEmpty(from: number, to: number): boolean {
    return !this.#lines.slice(from, to).some(hasContent)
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

export function withoutPassages(
  markdown: string,
  gone: readonly Pick<Passage, 'at' | 'written' | 'isMergedTitle'>[],
): string {
  if (gone.length === 0) return markdown

  const source = markdown.split('\n')
  const sections = new Map(sectionsIn(source).map((section) => [section.from, section]))
  const remover = new ItemRemover(source)

  // From the end, since a heading or item stays only for what is left below it.
  for (let at = source.length - 1; at >= 0; at--) {
    const section = sections.get(at)
    const here = gone.filter((one) => one.at === at)
    const isWhole = here.some(({ isMergedTitle }) => !isMergedTitle)
    const titles = here.map(({ written }) => written)

    if (isWhole && section) remover.removeHeading(section)
    else if (isWhole) remover.removeItem(at)
    else if (titles.length > 0) remover.removeMergedTitles(at, titles)
    else if (section && isStandardSection(source, section)) remover.removeSectionIfEmptied(section)
  }
  return remover.markdown
}
