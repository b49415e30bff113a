import { diff3Merge, diffPatch, type IPatchRes, patch } from 'node-diff3'
import { linesOf } from './rules-text-versions.ts'

/** Lines that two people changed. The merged text has the `saved` ones, from its line `at` on. */
export type Overlap = { at: number; saved: string[]; mine: string[] }

export type MergedText = { text: string; overlaps: Overlap[] }

// Comparing 20,000 short lines that repeat would hold up the site for over ten seconds.
const maxLines = 4_000

/** For texts that can't be merged: the saved one stays, and all of mine stands beside it. */
export function keepApart(saved: string, mine: string): MergedText {
  return { text: saved, overlaps: [{ at: 0, saved: linesOf(saved), mine: linesOf(mine) }] }
}

/**
 * Merges two edits of `base` line by line. Where both changed the same lines, the saved ones stay.
 * @param between - the texts that were saved after `base`. What was cut from those stays cut too.
 */
export function mergeTexts(base: string, saved: string, mine: string, between: readonly string[] = []): MergedText {
  if (saved === base && between.length === 0) return { text: mine, overlaps: [] }
  if ([base, saved, mine].some((text) => linesOf(text).length > maxLines)) return keepApart(saved, mine)

  const cut = new Set([base, ...between].flatMap(linesOf).filter(hasWords)).difference(new Set(linesOf(saved)))
  const lines: string[] = []
  const overlaps: Overlap[] = []

  for (const { ok, conflict } of diff3Merge(linesOf(saved), linesOf(base), linesOf(mine))) {
    const joined = conflict ? joinNeighboringEdits(conflict.o, conflict.a, conflict.b) : ok
    if (conflict && !joined) {
      overlaps.push({ at: lines.length, saved: conflict.a, mine: conflict.b })
      lines.push(...conflict.a)
    }

    // To a diff, a cut line that I have moved is a new one.
    for (const line of joined ?? []) {
      const last = overlaps.at(-1)
      if (!cut.has(line)) lines.push(line)
      else if (last?.at === lines.length) last.mine.push(line)
      else overlaps.push({ at: lines.length, saved: [], mine: [line] })
    }
  }

  return { text: lines.join('\n'), overlaps }
}

const hasWords = (line: string): boolean => /[\p{L}\p{N}]/u.test(line)

/** diff3 also reports edits that only touch, such as two additions at one place. Null if they really overlap. */
function joinNeighboringEdits(base: string[], saved: string[], mine: string[]): string[] | null {
  const savedEdits = diffPatch(base, saved)
  const myEdits = diffPatch(base, mine).filter((edit) => !savedEdits.some((other) => includesEdit(other, edit)))
  const theirEdits = savedEdits.filter((edit) => !myEdits.some((other) => includesEdit(other, edit)))
  if (myEdits.some((edit) => theirEdits.some((other) => startsBefore(edit, other) && startsBefore(other, edit))))
    return null

  const edits = [...theirEdits, ...myEdits]
  return patch(
    base,
    edits.toSorted((one, other) => one.buffer1.offset - other.buffer1.offset || endOf(one) - endOf(other)),
  )
}

type Edit = IPatchRes<string>

const endOf = ({ buffer1 }: Edit): number => buffer1.offset + buffer1.length

/** Whether `edit` starts before `other` ends. */
const startsBefore = (edit: Edit, other: Edit): boolean => edit.buffer1.offset < endOf(other)

/** Whether both add lines at one place, and `all` has those of `part`. */
function includesEdit(all: Edit, part: Edit): boolean {
  const isSamePlace = all.buffer1.offset === endOf(part) && part.buffer1.offset === endOf(all)
  return isSamePlace && `\n${all.buffer2.chunk.join('\n')}\n`.includes(`\n${part.buffer2.chunk.join('\n')}\n`)
}

/** The merged text with my lines in place of the saved ones of an overlap. */
export function withMyLines(text: string, { at, saved, mine }: Overlap): string {
  const lines = linesOf(text)
  return [...lines.slice(0, at), ...mine, ...lines.slice(at + saved.length)].join('\n')
}

type Fields = Record<string, string>

/** The names of the form fields that hold a list, with one item per line. */
const lists = ['photos', 'ideas', 'sources']

/** Merges two people's edits of a form's list fields. */
export function mergeListFields(opened: Fields, saved: Fields, mine: Fields): Record<string, MergedText> {
  const merged = lists.flatMap((name) => {
    const base = opened[name]
    if (base === undefined) return []
    return [[name, mergeTexts(base, saved[name] ?? base, mine[name]?.replaceAll('\r\n', '\n') ?? base)]]
  })
  return Object.fromEntries(merged)
}
