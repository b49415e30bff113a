import { normalizeForMatching, withoutListOrHeadingMarker } from '#lib/text/find-in-markdown'
import {
  type HeadingKind,
  isBoardFactsLine,
  kindOfLabel,
  structuralHeading,
  writtenHeadingsOf,
} from './rules-headings.ts'

// The headings of notes, and the lines below each.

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
    return level > 0 ? [{ title: normalizeForMatching(withoutListOrHeadingMarker(line)), level, from }] : []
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

export function isStandardSection(lines: readonly string[], { from, isBoardTopic }: Section): boolean {
  const words = (lines[from] ?? '').replace(/[#*_]/g, '').trim()
  return !isBoardTopic && (kindOfLabel(words) !== undefined || structuralHeading.test(words))
}

/** The index of the line with a board topic's votes and time. */
export const factsLineOf = (lines: readonly string[], { from }: Section): number =>
  lines[from + 1]?.trim() ? from + 1 : from + 2
