import type { RootContent } from 'mdast'
import { findDateInPath, findTimes, formatLongDate, resolveDate } from '#domains/import/find-dates-and-times'
import { type FrontMatter, listOrReportUnusedFields, popFrontMatterField } from '#domains/import/markdown/front-matter'
import { baseNameOf, type Document } from '#domains/import/markdown/parse-into-sections'
import { placeWithoutMarks } from '#domains/import/markdown/place-without-marks'
import { coverOf, fieldToSiteMarkdown } from '#domains/import/markdown/to-site-markdown'
import type { Disagreement, FoundDate, Link, PlannedEvent, ReaderContext } from '#domains/import/planned-item-types'
import {
  type DateLine,
  dateOfFile,
  findLabeledDateTimeAndPlace,
  type LabeledFacts,
  meetingWords,
  openingLinesOf,
  type SourceLine,
} from '#domains/import/sets/meeting-dates'
import { disagreementOf } from '#domains/import/sets/own-days'
import { normalizeTimes } from '#domains/import/sets/rank-sources'
import { t } from '#lib/translation/t'
import { isGenericTitle, meetingTitleOf, plannedEventOf } from './meeting-to-event.ts'

// Each step takes the fields that it uses out of the front matter, so the order of the steps matters.

const notesWord = /(?<![a-z])(?:notes|minutes|recap|protokoll)(?![a-z])/i
const agendaWord = /(?<![a-z])(?:agendas?|tagesordnung)(?![a-z])/i

/** A meeting's date, the line that gives it, and the date in the file's path, which may be another. */
type MeetingDay = { date: string; found: DateLine; inPath: FoundDate | null }

type OpeningLine = SourceLine & { block: RootContent }

/** Reads a file about one meeting; null if it has no date. */
export function readMeeting(document: Document): PlannedEvent | null {
  const { data, blocks, reading } = document
  const day = meetingDayOf(document)
  if (!day) return null

  const { date, found } = day
  const inText = findLabeledDateTimeAndPlace(blocks)
  warnOfDoubtfulDay(day, inText, reading)

  const { time, endTime, place } = popTimesAndPlace(document, day, inText)
  const isAnnouncement = isAnnouncementFile(document, place !== undefined)

  const titleField = popFrontMatterField(data, 'title', 'name')?.text
  const titleLine = titleLineOf(document, day, inText, titleField)
  const ownTitle = titleField ?? titleLine?.text ?? titleOfFileName(reading.file, day)
  const titled = meetingTitleOf(reading.decided.title?.text ?? ownTitle, date, found.written)

  const titleHeading = titleLine?.block.type === 'heading' ? titleLine.block : undefined
  const repeatedHeading = headingThatRepeats(titleField ?? titled.keyTitle ?? titled.title, document)
  const event = plannedEventOf(document, {
    titled,
    date,
    line: found.line,
    onlyMonth: found.written.onlyMonth,
    time,
    place,
    blocks: blocks.filter((block) => block !== titleHeading && block !== repeatedHeading),
    isAnnouncement,
    without: titleLine && !titleHeading ? titleLine.text : '',
  })

  return {
    ...withRemainingFields(event, document, titleField),
    disagreement: disagreementAbout(date, reading),
    endTime: event.endTime ?? (event.startTime && endTime),
  }
}

function meetingDayOf(document: Document): MeetingDay | null {
  const { reading } = document
  const { day } = reading.decided
  const found = day?.written ? { ...day, written: day.written, text: normalizeTimes(day.text) } : dateOfFile(document)
  if (!found) return null

  const inPath = findDateInPath(`${reading.root}/${reading.file}`)
  const date = resolveDate(found.written, found.line, reading, inPath)
  return date ? { date, found, inPath } : null
}

function warnOfDoubtfulDay({ date, found, inPath }: MeetingDay, inText: LabeledFacts, reading: ReaderContext): void {
  if (found.line !== null && found.line === inText.created?.line)
    reading.warn(
      found.line,
      t('We found only the day on which this page was created, and took it for the day of the meeting.'),
    )

  if (!reading.decided.set && inPath && !inPath.dates.includes(date))
    reading.warn(
      found.line,
      t('The text says {date}, and the name says {dateInName}. We went by the text.', {
        date: formatLongDate(date),
        dateInName: inPath.text,
      }),
    )
}

/** The line that may have the time of day, the end and the place. What was decided for the file wins over labels. */
function popTimesAndPlace({ data, reading }: Document, { date, found }: MeetingDay, inText: LabeledFacts) {
  const { decided } = reading
  popFrontMatterField(data, 'event_date', 'start', 'when')
  popFrontMatterField(data, 'date', 'datum')
  const end = popFrontMatterField(data, 'end_time', 'endtime', 'end')
  const labeledTime = popFrontMatterField(data, 'time', 'start_time', 'starttime') ?? inText.time
  const labeledPlace = popFrontMatterField(data, 'location', 'venue', 'place', 'where') ?? inText.place
  for (const line of [decided.day, decided.time, decided.title, decided.place])
    data.delete(line?.source.split('field:')[1] ?? '')

  // In a set, a time stamp that isn't on a quarter hour is when the file was written.
  const isStamp =
    decided.set && decided.day?.source.startsWith('field:') && /\d:(?!00|15|30|45)\d\d:\d\d/.test(found.text)
  const ownTime = decided.time ? { ...decided.time, text: normalizeTimes(decided.time.text) } : labeledTime
  const time = ownTime ?? (isStamp ? undefined : found)
  const endTime = end ? findTimes(end.text, date)?.start : undefined

  // A long line goes on with other facts, such as "Public transport: …".
  const place =
    decided.place?.text.replace(/(?<=.{30}),? (?:\p{Lu}\p{L}+ )?\p{L}+: (?!<?http).*/u, '') ?? labeledPlace?.text

  return { time, endTime, place: place && placeWithoutMarks(place, reading) }
}

/** Whether a file is the announcement of an event, rather than its notes. */
function isAnnouncementFile({ data, reading, root }: Document, hasPlace: boolean): boolean {
  const [top] = root.children
  // Ignore a heading that is just "Agenda", since notes often begin with that section.
  const heading = root.children.length === 1 && !/^agenda$/i.test(top?.title ?? '') ? top?.title : ''
  const names = [baseNameOf(reading.file), `${data.get('title')?.values.join(' ') ?? ''} ${heading}`]
  // The file's name or title takes precedence over its folders' names, since a folder of notes can hold agendas.
  const folders = reading.file.split('/').toReversed()
  const decidingName = [...names, ...folders].find((name) => notesWord.test(name) || agendaWord.test(name))
  if (decidingName) return !notesWord.test(decidingName)
  if (reading.decided.isAnnouncement !== undefined) return reading.decided.isAnnouncement
  // A post with `categories: event` and a place announces its event, so its text becomes the description.
  const kinds = ['type', 'layout', 'category', 'categories'].flatMap((name) => data.get(name)?.values ?? [])
  const isEvent = [...kinds, ...reading.file.split('/')].some((name) => /^_?(?:event|meetup)s?$/i.test(name))
  return isEvent && hasPlace && data.has('title')
}

const isOnlyTopHeading = (line: OpeningLine | undefined, { root }: Document) =>
  line?.block.type === 'heading' && line.block.depth === 1 && root.children.length === 1

/** The text's first line, if it is the title. It isn't if the front matter has another. */
function titleLineOf(
  document: Document,
  { found }: MeetingDay,
  inText: LabeledFacts,
  titleField: string | undefined,
): OpeningLine | undefined {
  const [first] = openingLinesOf(document.blocks)
  if (!first || (titleField && titleField !== first.text)) return undefined
  if (isOnlyTopHeading(first, document)) return first

  const hasDate = first.text.includes(found.written.text)
  const isTitle = first.block.type === 'heading' ? hasDate || meetingWords.test(first.text) : hasDate && !inText.date
  return isTitle ? first : undefined
}

function titleOfFileName(file: string, { found, inPath }: MeetingDay): string {
  // If each meeting has its own folder with a README, the folder's name is the title.
  const folder = /^(?:readme|index)$/i.test(baseNameOf(file)) ? file.split('/').at(-2) : undefined

  return (folder ?? baseNameOf(file))
    .replace(found.written.text, '')
    .replace(inPath?.text ?? '', '')
    .replace(/[-_]+/g, ' ')
    .replace(/\p{L}/u, (letter) => letter.toUpperCase())
}

/** The first heading, if it only repeats the title. Left in the text, it would become a topic. */
function headingThatRepeats(title: string, document: Document): RootContent | undefined {
  const [top] = document.root.children
  if (top?.heading?.depth !== 1) return undefined

  const ownWordsOf = (text: string) => text.replace(meetingWords, '').trim()
  if (ownWordsOf(top.title) === ownWordsOf(title)) return top.heading

  const [first] = openingLinesOf(document.blocks)
  return isOnlyTopHeading(first, document) && isGenericTitle(top.title) ? top.heading : undefined
}

/** Adds what is left of the front matter to an event: its cover, links, introduction and people. */
function withRemainingFields(event: PlannedEvent, document: Document, titleField: string | undefined): PlannedEvent {
  const { data, reading } = document
  const cover = coverOf(document)
  const links = [...event.links, ...popLinkFields(data)]
  const lead = popIntroduction(document)

  // A field that is a word of the title, such as the meeting's number, says nothing new.
  for (const [key, { values }] of data) if (titleField?.split(/[ #]/).includes(values.join())) data.delete(key)
  const extra = listOrReportUnusedFields(data, reading)

  const join = (...parts: (string | undefined)[]) => parts.filter(Boolean).join('\n\n')
  return {
    ...event,
    links,
    summary: event.notes ? join(lead, event.summary) : join(lead, cover, event.summary, extra),
    notes: event.notes && join(cover, extra, event.notes),
  }
}

function popLinkFields(data: FrontMatter): Link[] {
  const fields = [...data].filter(([, { text }]) => /^https?:\/\/\S+$/.test(text) && !/image|cover/.test(text))
  for (const [key] of fields) data.delete(key)

  return fields.map(([, { name, text }]) => ({ label: linkLabelOf(name), url: text }))
}

const linkLabelOf = (name: string) =>
  name
    .replace(/[_-]?(?:link|url)$/i, '')
    .replace(/[_-]/g, ' ')
    .replace(/^./, (letter) => letter.toUpperCase()) || t('Link')

function popIntroduction({ data, reading }: Document): string | undefined {
  // A field of whole sentences introduces the event, whatever its name.
  const prose = [...data].flatMap(([key, { values, text }]) => (!values[1] && /^(?:\S+ ){12}/.test(text) ? key : []))
  const intro = popFrontMatterField(data, 'description', 'summary', ...prose)
  return intro && fieldToSiteMarkdown(intro.text, intro.line, reading)
}

/** The days to choose from, if the file also names another day than `date` for itself. */
function disagreementAbout(date: string, { file, decided }: ReaderContext): Disagreement | undefined {
  const { dayLines = [] } = decided
  const used = decided.day ?? dayLines.find(({ written }) => written?.dates.includes(date))
  return used && disagreementOf(file, { ...used, day: date }, dayLines)
}
