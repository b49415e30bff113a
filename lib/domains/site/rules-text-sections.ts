import { diffComm } from 'node-diff3'
import { parseStoredMarkdown } from '#lib/markdown/render'
import { linesOf } from './rules-text-versions.ts'

// Finds the sections of a text again in two edits of it.

export type Versions<T> = { base: T; saved: T; mine: T }

/** A line, or a heading with its underline. `level` is infinite for a line. */
export type Row = { text: string; level: number }
export type Section = { heading: string; body: Row[] }

export const mapVersions = <T, U>({ base, saved, mine }: Versions<T>, change: (one: T) => U): Versions<U> => ({
  base: change(base),
  saved: change(saved),
  mine: change(mine),
})

/** Blank lines, rules and the fences of code only give a text its shape. */
export const hasWords = (line: string): boolean => /[\p{L}\p{N}]/u.test(line) && !/^\s*(?:```|~~~)/.test(line)

export const isHeadingRow = ({ level }: Row): boolean => Number.isFinite(level)

export const plainRow = (text: string): Row => ({ text, level: Number.POSITIVE_INFINITY })

export const linesOfRows = (rows: readonly Row[]): string[] => rows.flatMap(({ text }) => text.split('\n'))

/** A `# Title` above the sections counts as a line, so that adding or cutting it moves nothing. */
export function rowsOfVersions(texts: Versions<string>): Versions<Row[]> {
  const all = mapVersions(texts, rowsOf)
  const hasSections = (rows: Row[]) => /^1?2[2-6]*$/.test(levelsOf(rows).join(''))
  if (!Object.values(all).every(hasSections)) return all

  return mapVersions(all, (rows) => rows.map((row) => (row.level === 1 ? plainRow(row.text) : row)))
}

const levelsOf = (rows: readonly Row[]) => rows.filter(isHeadingRow).map(({ level }) => level)

function rowsOf(text: string): Row[] {
  const rows = linesOf(text).map(plainRow)

  for (const node of parseStoredMarkdown(text).children.toReversed()) {
    if (node.type !== 'heading' || !node.position) continue

    const from = node.position.start.line - 1
    const lines = linesOfRows(rows.slice(from, node.position.end.line))
    rows.splice(from, lines.length, { text: lines.join('\n'), level: node.depth })
  }
  return rows
}

/** Splits the versions at their highest headings, and lines up the sections in merged order. Null without headings. */
export function splitVersions(
  all: Versions<Row[]>,
): { intro: Versions<Row[]>; sections: Versions<Section | undefined>[] } | null {
  const level = Math.min(...Object.values(all).flatMap(levelsOf))
  if (!Number.isFinite(level)) return null

  const split = mapVersions(all, (rows) => splitAt(level, rows))
  const keyed = mapVersions(split, ({ sections }) => byKey(sections, split.base.sections))
  const order = mergeOrder(mapVersions(keyed, (sections) => [...sections.keys()]))

  return {
    intro: mapVersions(split, ({ intro }) => intro),
    sections: order.map((key) => mapVersions(keyed, (sections) => sections.get(key))),
  }
}

function splitAt(level: number, rows: readonly Row[]): { intro: Row[]; sections: Section[] } {
  const intro: Row[] = []
  const sections: Section[] = []

  for (const row of rows) {
    if (row.level === level) sections.push({ heading: row.text, body: [] })
    else (sections.at(-1)?.body ?? intro).push(row)
  }
  return { intro, sections }
}

/** A section of the base has its index there as its key. A new one has its heading, so that both editors can add it. */
type Key = number | string

function byKey(sections: readonly Section[], base: readonly Section[]): Map<Key, Section> {
  const origins = findOrigins(sections, base)
  const keyed = new Map<Key, Section>()

  for (const [at, section] of sections.entries()) {
    const key = origins.get(at) ?? section.heading
    keyed.set(keyed.has(key) ? `${at}\n${key}` : key, section)
  }
  return keyed
}

type Traits = { heading: string; text: string; lines: Set<string> }

/** The signs that two sections are one, surest first. Under another heading, it takes most of the old one's lines. */
const signs: ((old: Traits, one: Traits) => boolean)[] = [
  (old, one) => old.heading === one.heading && old.text === one.text,
  (old, one) => old.heading === one.heading && !old.lines.isDisjointFrom(one.lines),
  (old, one) => old.heading === one.heading,
  (old, one) => old.lines.intersection(one.lines).size * 2 > old.lines.size,
]

/** For the index of each section, that of the section of the base that it continues. */
function findOrigins(sections: readonly Section[], base: readonly Section[]): Map<number, number> {
  const telling = linesThatStandOnce(linesOfRows(base.flatMap(({ body }) => body.filter((row) => !isHeadingRow(row)))))
  const traitsOf = ({ heading, body }: Section): Traits => {
    const lines = linesOfRows(body)
    return { heading, text: lines.join('\n').trim(), lines: telling.intersection(new Set(lines)) }
  }
  const unmatched = new Map(base.map(traitsOf).entries())
  const all = sections.map(traitsOf)
  const origins = new Map<number, number>()

  for (const isSame of signs)
    for (const [origin, old] of unmatched) {
      const at = all.findIndex((one, index) => !origins.has(index) && isSame(old, one))
      if (at < 0) continue

      origins.set(at, origin)
      unmatched.delete(origin)
    }
  return origins
}

export function linesThatStandOnce(lines: readonly string[]): Set<string> {
  const copies = Map.groupBy(lines.filter(hasWords), (line) => line)
  return new Set(copies.keys().filter((line) => copies.get(line)?.length === 1))
}

/** The saved order. What I have moved, or what only I have, follows the section that it follows in my text. */
function mergeOrder({ base, saved, mine }: Versions<Key[]>): Key[] {
  const moved = new Set(diffComm(base, mine).flatMap(({ buffer2 = [] }) => buffer2.filter((key) => base.includes(key))))
  const order = saved.filter((key) => !moved.has(key))
  const addedByThem = new Set<Key | undefined>(saved).difference(new Set([...base, ...mine]))
  let at = 0

  for (const key of mine) {
    if (!order.includes(key)) {
      while (addedByThem.has(order[at])) at++
      order.splice(at, 0, key)
    }
    at = order.indexOf(key) + 1
  }
  return order
}
