import type { RootContent } from 'mdast'
import { eventModeIn } from '#domains/import/calls/event-location'
import { findTimes, resolveDate } from '#domains/import/find-dates-and-times'
import { trimSeparators } from '#domains/import/markdown/link-lines-to-resources'
import type { Document } from '#domains/import/markdown/parse-into-sections'
import { externalUrlOf } from '#domains/import/markdown/to-site-markdown'
import type { Link, PlannedEvent, ReaderContext } from '#domains/import/planned-item-types'
import { factLabels, findLabeledDateTimeAndPlace, weekday } from '#domains/import/sets/meeting-dates'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { lineOf, nodesIn, textNode, textOf } from '#lib/markdown/syntax-tree-helpers'
import { callDetailsIn } from './call-details-in-cell.ts'
import { isCanceled } from './canceled-rows.ts'
import { type Cell, type DatedRow, isNumberCell, withoutUrls } from './dated-rows.ts'
import { isGenericTitle, meetingTitleOf, plannedEventOf, type Title, withoutDateRemains } from './meeting-to-event.ts'
import { maxTitleLength, shortTitleOf, titleCellOf, wordsOf } from './row-title.ts'

/** A row, and what it says about its meeting. `time` is the text that may have the time of day. */
type RowFacts = { row: DatedRow; date: string; time: string; place: string | undefined }

/** Reads rows as events. Rows with the same day, time and place are the talks of one event. */
export async function meetingsOfRows(
  rows: readonly DatedRow[],
  document: Document,
  community: string,
): Promise<PlannedEvent[]> {
  const facts = rows.flatMap((row) => factsOf(row, document.reading) ?? [])
  const meetings = Map.groupBy(facts, ({ date, time, place }) => `${date} ${findTimes(time, date)?.start} ${place}`)

  const events: PlannedEvent[] = []
  for (const [first, ...others] of meetings.values()) {
    await yieldIfBusy()
    if (first) events.push(eventOf(first, others, document, community))
  }
  return events
}

const wholeTextOf = ({ cells }: DatedRow) => trimSeparators(cells.map(({ text }) => text).join(' - '))

/** Null if the row's date is invalid. */
function factsOf(row: DatedRow, reading: ReaderContext): RowFacts | null {
  const date = resolveDate(row.date.written, lineOf(row.node), reading)
  if (!date) return null

  const below = findLabeledDateTimeAndPlace(row.details)
  const column = (name: RegExp) => row.cells.find(({ label }) => name.test(label))?.text
  const times = [column(factLabels.time), below.time?.text, row.date.text]
  const time = times.find((text) => text && findTimes(text, date)) ?? wholeTextOf(row)

  // A paper's venue is where it was published.
  const isPapersVenue = column(/paper/i) && column(/^venue$/i)
  return { row, date, time, place: isPapersVenue ? undefined : (column(factLabels.place) ?? below.place?.text) }
}

function eventOf(first: RowFacts, others: readonly RowFacts[], document: Document, community: string): PlannedEvent {
  const { row, date, time, place } = first
  const rows = [first, ...others].map((facts) => facts.row)
  const line = lineOf(row.node)
  const titleOfText = (text: string, options = {}) => meetingTitleOf(text, date, row.date.written, community, options)

  const titleOf = (some: readonly DatedRow[]) => titleOfRows(some, (text) => titleOfText(text, { keepsWeekday: true }))

  const titled = titleOf(rows)
  // The key has the whole row, as in earlier imports.
  const whole = titleOfText(withoutUrls(wholeTextOf(row)))
  const shown = [others.length === 0 ? titled.title : '', place ?? '']
  const event = plannedEventOf(document, {
    titled: { ...withNumber(titled, rows, titleOfText), keyTitle: whole.keyTitle ?? whole.title },
    date,
    line,
    time: { text: time, line },
    place,
    blocks: rows.flatMap((one) => descriptionOf(one, shown)),
    isAnnouncement: true,
  })

  const links = [...event.links, ...rows.flatMap(({ cells }) => cells.flatMap(linksIn))]
  const different = new Map(links.map((link) => [link.url, link]))
  return {
    ...event,
    status: rows.every((one) => isCanceled(one, titleOf([one]).title)) ? 'cancelled' : event.status,
    mode: event.mode ?? eventModeIn(whole.title),
    links: [...different.values()],
    fromRow: true,
  }
}

/** `titleOfText` takes the date out of a text, and names the meeting after its day if nothing is left. */
function titleOfRows(rows: readonly DatedRow[], titleOfText: (text: string) => Title): Title {
  const afterDay = titleOfText('')
  const titles = rows.flatMap((row) => {
    const cell = titleCellOf(row)
    if (!cell) return []

    const words =
      cell.text === row.date.text
        ? withoutDateRemains(titleOfText(withPlainDate(wordsOf(cell), row)).title)
        : wordsOf(cell)
    return words === afterDay.title ? [] : shortTitleOf(words, cell)
  })

  const title = [...new Set(titles)].join(' · ')
  return isGenericTitle(title) || title.length > maxTitleLength ? afterDay : { title }
}

/** Adds the meeting's number to its title. Different numbers on one day count talks, and are left out. */
function withNumber(titled: Title, rows: readonly DatedRow[], titleOfText: (text: string) => Title): Title {
  const [number, other] = new Set(
    rows.flatMap(({ cells }) => cells.find(isNumberCell)?.text.match(/[1-9]\d*|0\b/)?.[0] ?? []),
  )
  if (!number || other || titled.title.match(/(?<=#)\d+/)?.[0] === number) return titled

  const title = titled.title === titleOfText('').title ? titleOfText(number).title : `#${number}: ${titled.title}`
  return title.length > maxTitleLength ? titled : { ...titled, title }
}

const weekdayBefore = new RegExp(String.raw`${weekday.source}[\s,-]*$`, 'i')
const weekdayAfter = new RegExp(String.raw`^,? (?:\(${weekday.source}\)|${weekday.source}(?! [a-z]))`, 'i')
const rangeEnd = /^ ?(?:[\p{Pd}/&→]|to|and|bis|und) ?\d+[-./]\d+[-./]\d+|^[\p{Pd}/]\d\d?(?=:? |$)/u

/** Replaces a row's date, with its weekday and last day, by one ISO date, so that the title loses only those. */
function withPlainDate(words: string, { date: { written } }: DatedRow): string {
  const [before = '', ...after] = words.split(written.text)
  if (after.length === 0) return words

  const rest = after.join(written.text).replace(weekdayAfter, '').replace(rangeEnd, '')
  return `${before.replace(weekdayBefore, '')} ${written.dates[0]} ${rest}`
}

const isWebAddress = (target: string) => externalUrlOf(target)?.startsWith('http')

function linksIn({ nodes, label }: Cell): Link[] {
  return nodes.flatMap(nodesIn).flatMap((node) => {
    const url = node.type === 'link' && isWebAddress(node.url) && externalUrlOf(node.url)
    return url ? { label: textOf(node).trim() || label || url, url } : []
  })
}

/**
 * A paragraph for each cell that says more than the event's day, its links and the texts in `shown`. Call details stay
 * whole, so that `extractCallDetails` finds them and moves them to the guests' fields.
 */
function descriptionOf({ cells, details, date }: DatedRow, shown: readonly string[]): RootContent[] {
  const paragraphs = cells
    .filter(
      (cell) => hasFile(cell) || hasOtherWords(cell, [date.written.text, ...shown]) || callDetailsIn(cell).length > 0,
    )
    .map(
      ({ label, nodes }): RootContent => ({
        type: 'paragraph',
        children: label ? [textNode(`${label}: `), ...nodes] : nodes,
      }),
    )
  return [...paragraphs, ...details]
}

/** Whether a cell has a picture, or a link that can't be one of an event's links. */
function hasFile({ nodes }: Cell): boolean {
  return nodes
    .flatMap(nodesIn)
    .some((node) => node.type === 'image' || (node.type === 'link' && !isWebAddress(node.url)))
}

function hasOtherWords(cell: Cell, shown: readonly string[]): boolean {
  if (isNumberCell(cell)) return false

  const known = [...shown, ...linksIn(cell).map(({ label }) => label)]
  const rest = known.reduce((text, words) => text.replace(words, ''), cell.text)
  return /[\p{L}\p{N}\p{So}]/u.test(rest === cell.text ? rest : rest.replace(weekday, ''))
}
