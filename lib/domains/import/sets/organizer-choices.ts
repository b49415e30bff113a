import type { Fact, FactLine, FileDecision, TextKind } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import type { Outline } from './file-outline.ts'
import { dayLineOf } from './own-days.ts'
import { timesIn } from './rank-sources.ts'

// What the options `as` and `from` choose for a file or its set.

/** Whether `path` names this file, its set, or a folder around either. An empty `path` names every file. */
export const isWithinPath = (file: string, path: string, set = file): boolean =>
  path === '' || [file, set].some((own) => `${own}/`.startsWith(`${path.replace(/^\.\/|\/$/g, '')}/`))

export const chosenKindOf = (file: string, { as }: ImportOptions, set?: string): TextKind | undefined =>
  as?.findLast(({ path }) => isWithinPath(file, path, set))?.kind

/** The line of a source that the organizer chose. The source `none` gives an empty line. */
export function chosenLineOf(outline: Outline, fact: Fact, source: string): FactLine | undefined {
  if (fact === 'day') return dayLineOf(outline, source)

  const line =
    source === 'none' ? { source, text: '', line: null, written: null, day: '' } : outline.sources.get(source)
  const lacksFact = fact === 'time' && line?.text && !timesIn(line.text)
  return lacksFact ? undefined : line
}

/** The facts that the option `from` decides. A choice for the file itself wins. */
export function chosenFactsOf(outline: Outline, { from = [] }: ImportOptions, set?: string): FileDecision {
  const around = from.filter(({ path }) => isWithinPath(outline.file, path, set))
  const own = [...around, ...around.filter(({ path }) => path === outline.file)]
  return Object.fromEntries(
    own.map(({ fact, source }) => [fact, chosenLineOf(outline, fact, source)]).filter(([, line]) => line),
  )
}
