import type { RootContent } from 'mdast'
import {
  type DateContext,
  findDate,
  findDateInContext,
  findDateInPath,
  findLabeledDate,
  findMonth,
  findTimes,
  findYear,
} from '#domains/import/find-dates-and-times'
import { baseNameOf, blocksIn, type Document, type Section } from '#domains/import/markdown/parse-into-sections'
import type { FoundDate } from '#domains/import/planned-item-types'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { lineOf, textOf, textOutsideFencesOf } from '#lib/markdown/syntax-tree-helpers'

// Finds the dates of meetings in a text: for the whole file, and for each of its sections.

export type SourceLine = { text: string; line: number | null }
export type DateLine = SourceLine & { written: FoundDate; isBullet?: true }
export type LabeledFacts = Partial<Record<keyof typeof factLabels, SourceLine | undefined>>

export const factLabels = {
  date: /^(?:(?:event |meeting |meetup |session |start )?date(?: ?(?:and|&|\/) ?time)?|when|day|datum|wann|termin|fecha|data|quand|cuándo)$/i,
  time: /^(?:(?:event |meeting |start )?time|start|zeit|uhrzeit|hora|heure)$/i,
  place: /^(?:where|place|location|venue|wo|ort|lugar|lieu)$/i,
  created: /^created(?: time| at| on)?$/i,
}

export const meetingWords =
  /\b(?:meet-?ups?|meetings?|minutes|coffee ?(?:chat|ops)|lean coffee|stammtisch|treffen|session \d)/i
export const weekday = /\b(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?\b\.?/i

/** Matches the start of a line whose date is not this meeting's, such as "Next" or "Last edited". */
export const unrelatedDateLabel = /^(?:next|due|deadline|created|last (?:edited|updated|modified)|updated|modified)\b/i

/** Finds facts like "When: March 2, 2024" in the lines, list items and table rows at the top of a text. */
export function findLabeledDateTimeAndPlace(blocks: readonly RootContent[]): LabeledFacts {
  const facts: LabeledFacts = {}
  const top = blocks.slice(0, 8)
  const end = top.findIndex((block, at) => at > 0 && block.type === 'heading' && unrelatedDateLabel.test(textOf(block)))
  for (const block of end < 0 ? top : top.slice(0, end))
    for (const [at, text] of textOutsideFencesOf(block).split('\n', 20).entries()) {
      const [, label = '', value = ''] = /^\P{L}{0,4}([\p{L} &/]{2,24}?) ?[:|] ?(.+)/u.exec(text) ?? []
      for (const name of ['date', 'time', 'place', 'created'] as const)
        if (factLabels[name].test(label) && (name === 'place' || /\d/.test(value)))
          facts[name] ??= { text: value.trim(), line: lineOf(block) + at + Number(block.type === 'table') }
    }
  return facts
}

/** A text's opening lines, if they are short enough to be a title. */
export function openingLinesOf(blocks: readonly RootContent[]): (SourceLine & { block: RootContent })[] {
  return blocks
    .values()
    .filter((block) => textOf(block).trim())
    .take(2)
    .filter(({ type }) => type === 'heading' || type === 'paragraph')
    .flatMap((block) =>
      textOf(block)
        .split('\n', 2)
        .map((text, at) => ({ text, line: lineOf(block) + at, block })),
    )
    .filter(({ text }) => text.length <= 100 && !unrelatedDateLabel.test(text))
    .toArray()
}

function firstLineWithDate(
  candidates: readonly (SourceLine | undefined)[],
  find: (text: string) => FoundDate | null,
): DateLine | null {
  for (const candidate of candidates) {
    const written = candidate && find(candidate.text)
    if (written) return { text: candidate.text, line: candidate.line, written }
  }
  return null
}

/** Finds a meeting's month in a title or file name. Ignores a month that is only the subject: "Plans for June 2024". */
export function findMonthInTitle(name: string, year?: number): FoundDate | null {
  const month = findMonth(name, year)
  const before = month ? name.slice(0, name.indexOf(month.text)) : ''
  return /(?:^\P{L}*|[(:,|–—] ?| - )$/u.test(before) || meetingWords.test(before) ? month : null
}

/** Finds the date of a whole file in its front matter, text or path. A full date takes precedence over a month. */
export function dateOfFile({ data, blocks, reading }: Document): DateLine | null {
  const front = (...names: string[]) =>
    names.flatMap((name) => data.get(name) ?? []).map(({ values, line }) => ({ text: values.join(' '), line }))
  const facts = findLabeledDateTimeAndPlace(blocks)
  const [labeled, opening] = [front('event_date', 'start', 'when', 'date', 'datum'), openingLinesOf(blocks)]
  const titles = [...front('title'), ...opening.slice(0, 1)]
  const ofPath = (written: FoundDate | null | undefined) => written && { text: '', line: null, written }
  const year = findYear(reading.file)
  const path = reading.file.replace(/\.[a-z]+$/i, '')
  // The names to search for the meeting's month. The imported folder's or archive's own name counts only for a README
  // or index file, since it often just says when the folder was created.
  const names = [path, ...path.split('/'), /^(?:readme|index)$/i.test(path) ? reading.root : '']
  return (
    firstLineWithDate(labeled, findLabeledDate) ??
    firstLineWithDate(front('title'), findDate) ??
    firstLineWithDate([facts.date, facts.time], findLabeledDate) ??
    firstLineWithDate(opening, findDate) ??
    ofPath(findDateInPath(`${reading.root}/${reading.file}`)) ??
    firstLineWithDate([facts.date, ...titles], (text) => findDateInContext(text, { year })) ??
    firstLineWithDate([facts.created], findDate) ??
    firstLineWithDate([...labeled, facts.date], findMonth) ??
    ofPath(names.map((name) => findMonthInTitle(name, year)).findLast(Boolean)) ??
    firstLineWithDate(titles, (text) => (meetingWords.test(text) ? findMonth(text) : null))
  )
}

export function isOnlyDate({ text, written }: Omit<DateLine, 'line'>): boolean {
  const rest = text.replace(written.text, ' ').replace(weekday, ' ')
  return !/\p{L}{4}/u.test(rest.replace(findTimes(rest, '2000-01-01')?.text ?? '', ''))
}

/** The date that fills a bullet of the first list, if no other bullet has one. */
export function dateInBulletOf(blocks: readonly RootContent[]): DateLine | null {
  const bullets = blocks.find((block) => block.type === 'list')?.children ?? []
  const lines = bullets.slice(0, 20).map((item) => ({ text: textOutsideFencesOf(item), line: lineOf(item) }))
  const [date, other] = lines.flatMap((line) => firstLineWithDate([line], findDate) ?? [])
  if (!date || other || !isOnlyDate(date)) return null

  return { ...date, isBullet: true }
}

/** The only date after a bold label without a colon, as in "**Date** March 2, 2024". */
export function dateAfterBoldLabelOf(blocks: readonly RootContent[]): DateLine | null {
  const nodes = blocks.slice(0, 8).flatMap((block) => (block.type === 'paragraph' ? block.children : []))
  const lines = nodes.flatMap((node, at) => {
    const next = nodes[at + 1]
    const isLabel = node.type === 'strong' && factLabels.date.test(textOf(node))
    return isLabel && next ? { text: textOf(next).split('\n', 1).join(), line: lineOf(node) } : []
  })
  return lines.length === 1 ? firstLineWithDate(lines, findLabeledDate) : null
}

/** A section's own date: in its heading, in a labeled line, or alone in its first line. */
function dateOfSection({ title, line, blocks }: Section, above: DateContext): DateLine | null {
  const heading = { text: title, line }
  const { date, time } = findLabeledDateTimeAndPlace(blocks)
  const withDay = (text: string) => findDate(text) ?? findDateInContext(text, above)
  const first = firstLineWithDate(openingLinesOf(blocks).slice(0, 1), withDay)
  const listsDates = () =>
    blocks.some((block) => /^(?:list|table)$/.test(block.type) && textOf(block).split('\n', 2).some(withDay))
  const day =
    firstLineWithDate([heading], findDate) ??
    firstLineWithDate([date, time], findLabeledDate) ??
    (first && isOnlyDate(first) ? first : null) ??
    firstLineWithDate([heading, date], (text) => findDateInContext(text, above))
  if (day) return day
  const month =
    firstLineWithDate([heading], (text) => findMonthInTitle(text, above.year)) ?? firstLineWithDate([date], findMonth)
  return month && !listsDates() ? month : null
}

/** The meetings found in a text. `dated` maps each section that is a meeting to its date. */
export type Meetings = {
  dated: Map<Section, DateLine>
  /** The year that applies to each section, from a heading or line above it. */
  years: Map<Section, number | undefined>
  /** For each meeting and for the whole text: how many subsections have another date but were not split off. */
  within: Map<Section, number>
}

/** Finds the sections that are meetings: those that have a date and aren't mostly subsections with other dates. */
export async function findMeetings(document: Document): Promise<Meetings> {
  const { root, data, reading } = document
  const { years, within }: Omit<Meetings, 'dated'> = { years: new Map(), within: new Map() }
  const onlyYear = (text: string) => (/^\P{L}{4,8}$/u.test(text.trim()) ? findYear(text) : undefined)

  const walk = async (section: Section, own: DateLine | null, above: DateContext): Promise<[Section, DateLine][]> => {
    await yieldIfBusy()
    const year = (own?.written.onlyMonth === undefined && own ? undefined : findYear(section.title)) ?? above.year
    years.set(section, year)
    const inner: DateContext = { year, date: own?.written.dates[0] }
    const below: [Section, DateLine][] = []
    let before = section.blocks.at(-1)
    for (const child of section.children) {
      inner.year = onlyYear(child.title) ?? (before && onlyYear(textOf(before))) ?? inner.year
      const isAside = own !== null && !own.written.onlyMonth && unrelatedDateLabel.test(child.title)
      const found = isAside ? [] : await walk(child, dateOfSection(child, inner), inner)
      for (const one of found) below.push(one)
      inner.date = found.at(-1)?.[1].written.dates[0] ?? inner.date
      before = blocksIn(child).at(-1)
    }
    if (!own || (own.written.onlyMonth && below.some(([, { written }]) => !written.onlyMonth))) return below
    const others = below.filter(([, { written }]) => written.dates[0] !== own.written.dates[0])
    const size = (some: Section) => blocksIn(some).reduce((sum, block) => sum + textOf(block).length, some.title.length)
    if (others.length >= 2 && 2 * others.reduce((sum, [other]) => sum + size(other), 0) > size(section)) return below
    within.set(section, others.length)
    return section === root ? [] : [[section, own]]
  }

  // The file's date applies to the whole text only if it comes before the first heading. If that date is only a month,
  // sections with a full date still become separate meetings.
  const ofFile = dateOfFile(document)
  const isOfAll = ofFile && (ofFile.line ?? 0) < (root.children[0]?.line ?? 0)
  const named = [data.get('year'), data.get('title')].map((value) => value?.values.join(' ') ?? '')
  const year = [...named, baseNameOf(reading.file), reading.file].map(findYear).find(Boolean)
  return { dated: new Map(await walk(root, isOfAll ? ofFile : null, { year })), years, within }
}
