import { type ArrayChange, diffArrays, diffWordsWithSpace } from 'diff'
import type { ZoneOffsets } from '#lib/time/local-time'

/** An entry in the list of a text's earlier versions. `isAutosave` marks text that the viewer typed but never saved. */
export type VersionItem = { id: string; savedAt: string; author: string | null; isAutosave: boolean }

/** What an editor form needs for autosaves and earlier versions. */
export type TextHistory = {
  /** A new id for the autosaves of this form. */
  formId: string
  /** The text's earlier versions, latest first. */
  versions: VersionItem[]
  /** The autosaved text that the editor opens with, if any, and the revision that it was based on. */
  resumed: { id: string; formId: string | null; markdown: string; revision: number; savedAt: string } | null
  /** The offsets of the site's time zone at the times of these versions. */
  offsets: ZoneOffsets
}

/** A block of lines. The `marked` pieces are the words that differ. A `gap` stands for omitted unchanged lines. */
export type DiffBlock = { kind: 'same' | 'removed' | 'added' | 'gap'; pieces: { text: string; marked: boolean }[] }

export const linesOf = (text: string): string[] => (text === '' ? [] : text.split('\n'))

/** A line that is a paragraph takes its blank line with it. */
export function withoutLines(lines: readonly string[], isGone: (line: string) => boolean): string[] {
  const endsGoneParagraph = (at: number) => lines[at] === '' && lines[at - 2] === '' && isGone(lines[at - 1] ?? '')
  return lines.filter((line, at) => !isGone(line) && !endsGoneParagraph(at))
}

/** An edit that replaces the lines from index `from` up to, but not including, `to` with `lines`. */
type Edit = { from: number; to: number; lines: string[] }

function diffLinesToEdits(before: string[], after: string[]): Edit[] {
  // Diffing takes quadratic time, so a text with over 1,000 changed lines counts as completely rewritten.
  const changes: ArrayChange<string>[] | undefined = diffArrays(before, after, { maxEditLength: 1_000 })
  if (!changes) return [{ from: 0, to: before.length, lines: after }]
  const edits: Edit[] = []
  let at = 0
  for (const { added, removed, value } of changes) {
    const from = at
    if (!added) at += value.length
    if (!added && !removed) continue
    const last = edits.at(-1)
    const started = last?.to === from ? edits.pop() : undefined
    edits.push({ from: started?.from ?? from, to: at, lines: [...(started?.lines ?? []), ...(added ? value : [])] })
  }
  return edits
}

/** How many unchanged lines are shown before and after a change. */
const context = 2

const block = (kind: DiffBlock['kind'], lines: string[]): DiffBlock[] =>
  lines.length > 0 ? [{ kind, pieces: [{ text: lines.join('\n'), marked: false }] }] : []

function diffBlocksOfUnchangedLines(lines: string[], lead: number, trail: number): DiffBlock[] {
  if (lines.length <= lead + trail + 1) return block('same', lines)
  const gap: DiffBlock = { kind: 'gap', pieces: [] }
  return [...block('same', lines.slice(0, lead)), gap, ...block('same', lines.slice(lines.length - trail))]
}

function diffBlocksOfChangedLines(removed: string[], added: string[]): DiffBlock[] {
  const isRewrite = removed.length > 0 && added.length > 0
  const words = isRewrite && diffWordsWithSpace(removed.join('\n'), added.join('\n'), { maxEditLength: 100 })
  if (!words) return [...block('removed', removed), ...block('added', added)]
  const side = (kind: 'removed' | 'added', other: 'removed' | 'added'): DiffBlock => ({
    kind,
    pieces: words.filter((word) => !word[other]).map((word) => ({ text: word.value, marked: word[kind] })),
  })
  return [side('removed', 'added'), side('added', 'removed')]
}

/** The differences between two texts, with a few lines of context. Empty if they are the same. */
export function compareTexts(before: string, after: string): DiffBlock[] {
  const lines = linesOf(before)
  const edits = diffLinesToEdits(lines, linesOf(after))
  const last = edits.at(-1)
  if (!last) return []
  const blocks = edits.flatMap((edit, index) => [
    ...diffBlocksOfUnchangedLines(lines.slice(edits[index - 1]?.to ?? 0, edit.from), index > 0 ? context : 0, context),
    ...diffBlocksOfChangedLines(lines.slice(edit.from, edit.to), edit.lines),
  ])
  return [...blocks, ...diffBlocksOfUnchangedLines(lines.slice(last.to), context, 0)]
}
