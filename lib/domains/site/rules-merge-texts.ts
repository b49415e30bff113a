import { diff3Merge, diffPatch, type IPatchRes, patch } from 'node-diff3'
import { isTooSlowToParse } from '#lib/markdown/limits'
import {
  hasWords,
  isHeadingRow,
  linesOfRows,
  linesThatStandOnce,
  mapVersions,
  plainRow,
  type Row,
  rowsOfVersions,
  type Section,
  splitVersions,
  type Versions,
} from './rules-text-sections.ts'
import { linesOf, withoutLines } from './rules-text-versions.ts'

/**
 * Lines that two people changed. The merged text has the `saved` ones, from its line `at` on. `moved` has those of `mine`
 * that it has in another place.
 */
export type Overlap = { at: number; saved: string[]; mine: string[]; moved?: string[] }

export type MergedText = { text: string; overlaps: Overlap[] }

// Comparing 20,000 short lines that repeat would hold up the site for over ten seconds.
const maxLines = 4_000

/** For texts that can't be merged: the saved one stays, and all of mine stands beside it. */
export function keepApart(saved: string, mine: string): MergedText {
  return { text: saved, overlaps: [{ at: 0, saved: linesOf(saved), mine: linesOf(mine) }] }
}

/**
 * Merges two edits of `base` section by section, so that a line stays under its heading. What either has cut stays cut.
 * Where both changed the same lines, the saved ones stay.
 * @param between - the texts that were saved after `base`. What was cut from those stays cut too.
 */
export function mergeTexts(base: string, saved: string, mine: string, between: readonly string[] = []): MergedText {
  const texts = { base, saved, mine }
  return mergeWithCuts(texts, findCuts(texts, between))
}

/** The lines that are gone from a whole text. To a diff, one that the other editor has moved is a new one. */
type Cuts = { byThem: Set<string>; byMe: Set<string> }

function findCuts(texts: Versions<string>, between: readonly string[]): Cuts {
  const copies = mapVersions(texts, (text) => Map.groupBy(linesOf(text).filter(hasWords), (line) => line))
  const earlier = new Set([texts.base, ...between].flatMap(linesOf).filter(hasWords))
  // A further copy of a line that I have cut is their own.
  const isCopied = (line: string) => Number(copies.saved.get(line)?.length) > Number(copies.base.get(line)?.length)

  return {
    byThem: earlier.difference(copies.saved),
    byMe: new Set(copies.base.keys().filter((line) => !copies.mine.has(line) && !isCopied(line))),
  }
}

/** Lines of the merged text. With `mine`, they are an overlap. `isPlacedByMe` marks a line that only I have here. */
type Piece = { lines: string[]; mine?: string[]; isPlacedByMe?: boolean }

function mergeWithCuts(texts: Versions<string>, cuts: Cuts): MergedText {
  const { base, saved, mine } = texts
  if (saved === base && cuts.byThem.size === 0) return { text: mine, overlaps: [] }
  if (Object.values(texts).some((text) => linesOf(text).length > maxLines || isTooSlowToParse(text)))
    return keepApart(saved, mine)

  const rows = rowsOfVersions(texts)
  const once = mapVersions(rows, (all) => linesThatStandOnce(linesOfRows(all)))
  const single = once.base.intersection(once.saved).intersection(once.mine)
  const merge = (all: Versions<Row[]>) => joinPieces(withoutDoubles(mergeRows(all, cuts, true), single), single)
  if (!Object.values(rows).flat().some(isHeadingRow)) return merge(rows)

  // The last section gets the blank line that the others end with, since it may not stay the last.
  return withoutLastBlank(merge(mapVersions(rows, (all) => (all.length > 0 ? [...all, blank] : all))))
}

const blank = plainRow('')

function mergeRows(rows: Versions<Row[]>, cuts: Cuts, isOutermost = false): Piece[] {
  const split = splitVersions(rows)
  if (!split) return mergeLines(mapVersions(rows, linesOfRows), cuts)

  return [...mergeRows(split.intro, cuts), ...split.sections.flatMap((one) => mergeSection(one, cuts, isOutermost))]
}

function mergeSection({ base, saved, mine }: Versions<Section | undefined>, cuts: Cuts, isOutermost: boolean): Piece[] {
  const merged = (heading: Piece, baseBody: Row[]) => [
    heading,
    ...mergeRows({ base: baseBody, saved: saved?.body ?? [], mine: mine?.body ?? [] }, cuts),
  ]

  if (saved && mine) return merged(mergeHeading(base, saved, mine, cuts), base?.body ?? [blank, blank])
  if (saved) return base ? keepTheirAdditions(base, saved, cuts) : merged({ lines: [saved.heading] }, [])
  if (!mine) return []

  const lines = linesOfSection(mine)
  const offered = [{ lines: [], mine: lines }]
  if (base) return new Set(lines.filter(hasWords)).isSubsetOf(new Set(linesOfSection(base))) ? [] : offered

  // A subheading such as "Takeaways" may have been cut from another section.
  const isCut = (line: string) => cuts.byThem.has(line)
  const body = linesOfRows(mine.body).filter(hasWords)
  const wasCut = linesOf(mine.heading).some(isCut) && (isOutermost || body.length === 0 || body.some(isCut))
  return wasCut ? offered : merged({ lines: [mine.heading] }, [])
}

const linesOfSection = ({ heading, body }: Section): string[] => [...heading.split('\n'), ...linesOfRows(body)]

function mergeHeading(base: Section | undefined, saved: Section, mine: Section, cuts: Cuts): Piece {
  if (mine.heading === base?.heading || mine.heading === saved.heading) return { lines: [saved.heading] }
  if (saved.heading === base?.heading && !cuts.byThem.has(mine.heading)) return { lines: [mine.heading] }

  return { lines: [saved.heading], mine: linesOf(mine.heading) }
}

/** Of a section that I have cut, only what they have added stays, as an overlap. */
function keepTheirAdditions(base: Section, saved: Section, cuts: Cuts): Piece[] {
  const body = mergeRows({ base: base.body, saved: saved.body, mine: [blank] }, cuts).flatMap(({ lines }) => lines)
  const isChanged = saved.heading !== base.heading || body.some(hasWords)

  return isChanged ? [{ lines: [saved.heading, ...body], mine: [] }] : []
}

function mergeLines({ base, saved, mine }: Versions<string[]>, cuts: Cuts): Piece[] {
  const savedLines = new Set(saved)
  const pieceOf = (line: string): Piece =>
    cuts.byThem.has(line) ? { lines: [], mine: [line] } : { lines: [line], isPlacedByMe: !savedLines.has(line) }

  return diff3Merge(saved, base, mine)
    .flatMap(({ ok, conflict }): Piece[] =>
      conflict ? mergeConflict({ base: conflict.o, saved: conflict.a, mine: conflict.b }, cuts) : [{ lines: ok }],
    )
    .map((piece) => ({ ...piece, lines: withoutLines(piece.lines, (line) => cuts.byMe.has(line)) }))
    .flatMap((piece) => (piece.mine ? piece : piece.lines.map(pieceOf)))
}

function mergeConflict(lines: Versions<string[]>, cuts: Cuts): Piece[] {
  const { base, saved, mine } = lines
  const joined = joinNeighboringEdits(base, saved, mine)
  if (joined) return [{ lines: joined }]

  // If both have only reworded lines, each line is decided by itself.
  if (base.length > 1 && saved.length === base.length && mine.length === base.length && keepsPlaces(lines))
    return base.flatMap((_, at) =>
      mergeLines(
        mapVersions(lines, (all) => all.slice(at, at + 1)),
        cuts,
      ),
    )

  const isGoneFrom = (edit: string[]) => (line: string) => hasWords(line) && base.includes(line) && !edit.includes(line)
  const theirs = withoutLines(saved, isGoneFrom(mine))
  const haveOnlyMoved = !theirs.some(hasWords) && !base.some((line) => cuts.byThem.has(line))

  return haveOnlyMoved ? [{ lines: withoutLines(mine, isGoneFrom(saved)) }] : [{ lines: theirs, mine }]
}

/** Whether each line of the base that an edit has kept is still at its index. */
const keepsPlaces = ({ base, saved, mine }: Versions<string[]>): boolean =>
  [saved, mine].every((edit) => edit.every((line, at) => line === base[at] || !base.includes(line)))

/** A line that both have moved stays where they put it. If I put it under another heading, it is offered there. */
function withoutDoubles(pieces: readonly Piece[], single: Set<string>): Piece[] {
  const theirs = single.intersection(new Set(pieces.flatMap(({ lines, isPlacedByMe }) => (isPlacedByMe ? [] : lines))))
  const placed = new Set(pieces.flatMap(({ lines, mine }) => (mine ? lines : [])))

  return pieces.flatMap((piece) => {
    const [line = ''] = piece.lines
    if (piece.mine || !theirs.has(line)) return piece
    if (piece.isPlacedByMe) return { lines: [], mine: [line] }
    if (placed.has(line)) return []

    placed.add(line)
    return piece
  })
}

function joinPieces(pieces: readonly Piece[], single: Set<string>): MergedText {
  const lines: string[] = []
  const overlaps: Overlap[] = []

  for (const piece of pieces) {
    const saved = piece.lines.flatMap((line) => line.split('\n'))
    const last = overlaps.at(-1)
    const continuesLast =
      last && last.at + last.saved.length === lines.length && last.saved.at(-1) !== '' && last.mine.at(-1) !== ''

    if (piece.mine && continuesLast) {
      last.saved.push(...saved)
      last.mine.push(...piece.mine)
    } else if (piece.mine) overlaps.push({ at: lines.length, saved, mine: [...piece.mine] })
    lines.push(...saved)
  }

  const placed = single.intersection(new Set(lines))
  const withMoved = (overlap: Overlap): Overlap => {
    const moved = overlap.mine.filter((line) => placed.has(line) && !overlap.saved.includes(line))
    return moved.length > 0 ? { ...overlap, moved } : overlap
  }
  const differs = ({ saved, mine }: Overlap) => saved.join('\n').trim() !== mine.join('\n').trim()
  return { text: lines.join('\n'), overlaps: overlaps.filter(differs).map(withMoved) }
}

function withoutLastBlank({ text, overlaps }: MergedText): MergedText {
  if (!text.endsWith('\n')) return { text, overlaps }

  const end = linesOf(text).length - 1
  const shortened = (overlap: Overlap): Overlap => {
    const { at, saved } = overlap
    if (at + saved.length <= end) return overlap

    const mine = overlap.mine.at(-1) === '' ? overlap.mine.slice(0, -1) : overlap.mine
    return at > end ? { ...overlap, at: end, mine: ['', ...mine] } : { ...overlap, saved: saved.slice(0, -1), mine }
  }
  return { text: text.slice(0, -1), overlaps: overlaps.map(shortened) }
}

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

/** The merged text with my lines in place of the saved ones of an overlap. `typed` is that text with later changes. */
export function withMyLines(text: string, { at, saved, mine, moved = [] }: Overlap, typed = text): string {
  const lines = linesOf(text)
  const rest = (from: number, to?: number) => withoutLines(lines.slice(from, to), (line) => moved.includes(line))
  const used = [...rest(0, at), ...mine, ...rest(at + saved.length)].join('\n')
  if (typed === text) return used

  // My lines were asked for, even those that were cut since.
  const byThem = new Set(saved.filter(hasWords)).difference(new Set(linesOf(used)))
  return mergeWithCuts({ base: text, saved: used, mine: typed }, { byThem, byMe: new Set() }).text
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
