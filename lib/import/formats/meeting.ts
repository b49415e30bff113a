import type { RootContent } from 'mdast'
import { dayOf } from '../../dates.ts'
import { dateInWords, findDate, findDateInPath, findTimes, settleDate, type Written, whenOf } from '../dates.ts'
import { coverOf } from '../markdown/cover.ts'
import { outsideCode } from '../markdown/dialects.ts'
import { blocksIn, type Document, lineOf, nameOf, type Section, sectionsIn, textOf } from '../markdown/document.ts'
import { listOfRest, take, takeDraft } from '../markdown/front-matter.ts'
import { type Line, linesIn, wordsOf } from '../markdown/links.ts'
import { tidy } from '../markdown/tidy.ts'
import type { Link, PlannedEvent } from '../model.ts'
import { giveWay } from '../pace.ts'
import { limits } from '../view.ts'
import { modeIn, whereOf } from './gathering.ts'

type Said = { text: string; line: number | null }
type Facts = Partial<Record<'date' | 'time' | 'place', Said | undefined>>

const labels = {
  date: /^(?:date|when|day|date (?:and|&) time|datum|wann|fecha|data)$/i,
  time: /^(?:time|start|zeit|uhrzeit|hora|heure)$/i,
  place: /^(?:where|place|location|venue|wo|ort|lugar|lieu)$/i,
}

/** Words in a title that name a meeting. */
export const meetingWords =
  /\b(?:meet-?ups?|meetings?|minutes|coffee ?(?:chat|ops)|lean coffee|stammtisch|treffen|session \d)/i
const saysNothing = /^(?:(?:meeting |session )?notes?|minutes|readme|index|agenda|topics|events?|meetings?|\P{L}*)$/iu
const weekday = /\b(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?\b\.?/i

/** Labeled facts at the top of a text: in lines, list items or table rows such as "When: March 2, 2024". */
function factsIn(blocks: readonly RootContent[]): Facts {
  const facts: Facts = {}
  for (const block of blocks.slice(0, 8))
    for (const [at, text] of textOf(block).split('\n', 20).entries()) {
      const [, label = '', value = ''] = /^\P{L}{0,4}([\p{L} &]{2,14}?) ?[:|] ?(.+)/u.exec(text) ?? []
      for (const name of ['date', 'time', 'place'] as const)
        if (labels[name].test(label) && (name === 'place' || /\d/.test(value)))
          facts[name] ??= { text: value.trim(), line: lineOf(block) + at + Number(block.type === 'table') }
    }
  return facts
}

/** The first lines with words, if they are short enough for a title. */
function openingOf(blocks: readonly RootContent[]): (Said & { block: RootContent })[] {
  return blocks
    .filter((block) => textOf(block).trim())
    .slice(0, 2)
    .filter(({ type }) => type === 'heading' || type === 'paragraph')
    .flatMap((block) =>
      textOf(block)
        .split('\n', 2)
        .map((text, at) => ({ text, line: lineOf(block) + at, block })),
    )
    .filter(({ text }) => text.length <= 100 && !/^next\b/i.test(text))
}

/** Where a whole file says its date: in its front matter, in its text, or in its path. */
export function dateOfFile({ data, blocks, reading }: Document): (Said & { written: Written }) | null {
  const front = ['event_date', 'start', 'when', 'date', 'datum'].flatMap((name) => data.get(name) ?? [])
  const title = data.get('title')
  const candidates = [
    ...[...front, ...(title ? [title] : [])].map(({ values, line }) => ({ text: values.join(' '), line })),
    factsIn(blocks).date,
    ...openingOf(blocks),
  ]
  for (const said of candidates) {
    const written = said && findDate(said.text)
    if (written) return { ...said, written }
  }
  const written = findDateInPath(`${reading.root}/${reading.file}`)
  return written && { text: '', line: null, written }
}

/** A file about one meeting. Null if it has no date. */
export function readMeeting(document: Document): PlannedEvent | null {
  const { data, blocks, reading, root } = document
  const said = dateOfFile(document)
  const inPath = findDateInPath(`${reading.root}/${reading.file}`)
  const date = said && settleDate(said.written, said.line, reading, inPath)
  if (!date) return null
  if (inPath && !inPath.dates.includes(date))
    reading.warn(
      said.line,
      `The text says ${dateInWords(date)}, and the name says ${inPath.text}. We went by the text.`,
    )
  take(data, 'event_date', 'start', 'when')
  take(data, 'date', 'datum')
  const inText = factsIn(blocks)
  const end = take(data, 'end_time', 'endtime', 'end')
  const time = take(data, 'time', 'start_time', 'starttime') ?? inText.time
  const facts = { date: said, time, place: take(data, 'location', 'venue', 'place', 'where') ?? inText.place }

  const [first] = openingOf(blocks)
  const isHeading = first?.block.type === 'heading'
  const isOnlyTop = first?.block.type === 'heading' && first.block.depth === 1 && root.children.length === 1
  const isTitle =
    first &&
    (isOnlyTop ||
      ((!inText.date || isHeading) &&
        (first.text.includes(said.written.text) || (isHeading && meetingWords.test(first.text)))))
  const named = take(data, 'title', 'name')?.text
  const usesFirst = isTitle && (!named || named === first.text)
  const fromName = nameOf(reading.file)
    .replace(inPath?.text ?? '', '')
    .replace(/[-_]+/g, ' ')
  const title = titleOf(
    named ?? (usesFirst ? first.text : fromName.replace(/\p{L}/u, (letter) => letter.toUpperCase())),
    date,
  )

  const rest = usesFirst && isHeading ? blocks.filter((block) => block !== first.block) : blocks
  const isAnnouncement = Boolean(named && facts.place && !/notes|minutes/i.test(reading.file))
  const event = eventOf(document, {
    title,
    date,
    line: said.line,
    facts,
    blocks: rest,
    isAnnouncement,
    without: usesFirst && !isHeading ? first.text : '',
  })
  const endTime = end ? findTimes(end.text, date)?.start : undefined
  const status = takeDraft(data)
  const links = [...data].filter(
    ([, { values }]) => /^https?:\/\/\S+$/.test(values.join(' ')) && !/image|cover/.test(values.join('')),
  )
  const cover = coverOf(document)
  for (const [key, { name, values }] of links)
    if (data.delete(key)) event.links.push({ label: labelOf(name), url: values.join('') })
  const lead = take(data, 'description', 'summary')?.text
  const extra = listOfRest(data)
  const join = (...parts: (string | undefined)[]) => parts.filter(Boolean).join('\n\n')
  return {
    ...event,
    status,
    endTime: event.endTime ?? (event.startTime && endTime),
    summary: event.notes ? join(lead, event.summary) : join(lead, cover, event.summary, extra),
    notes: event.notes && join(cover, extra, event.notes),
  }
}

const labelOf = (name: string) =>
  name
    .replace(/[_-]?(?:link|url)$/i, '')
    .replace(/[_-]/g, ' ')
    .replace(/^./, (letter) => letter.toUpperCase()) || 'Link'

/**
 * A title without its date and time.
 * @param community - its name goes before a number, as in "03 Live Meet"
 */
function titleOf(text: string, date: string, community = ''): string {
  const written = findDate(text)?.text
  const rest = written ? text.replace(written, ' ') : text
  const bare = written ? rest.replace(findTimes(rest, date)?.text ?? '', ' ').replace(weekday, ' ') : rest
  const title = wordsOf([{ text: bare.replace(/\(\s*\)|\s(?:on|of|for|from|at|@|am|vom)\s*$/gi, ' ') }])
  const [, number, words] = /^#?(\d{1,3})\b[.:)\s\p{Pd}]*(.*)/u.exec(title) ?? []
  if (number && (community || !words)) return `${community || 'Meetup'} #${number}${words ? `: ${words}` : ''}`
  return saysNothing.test(title) ? `${community || 'Meetup'} on ${dateInWords(date)}` : title
}

type Draft = {
  title: string
  date: string
  line: number | null
  facts: Facts
  blocks: readonly RootContent[]
  /** Whether the text describes the event, rather than what was said there. */
  isAnnouncement: boolean
  /** A line that became the title. */
  without?: string
}

function eventOf(
  document: Document,
  { title, date, line, facts, blocks, isAnnouncement, without }: Draft,
): PlannedEvent {
  const { reading } = document
  const when = whenOf(date, facts.time?.text ?? facts.date?.text ?? '', facts.time?.line ?? line, reading)
  // Links at the top and at the end belong to the event, and those in between to its notes.
  const heading = blocks.findIndex(({ type }) => type === 'heading')
  const last = blocks.findLastIndex(({ type }) => type !== 'paragraph' && type !== 'html')
  const edges = blocks.filter((_, at) => at < heading || heading < 0 || at > last + 1)
  const linked = new Map(edges.slice(0, 20).map((block) => [block, onlyLinkIn(block, document)]))
  const links = [...linked.values()].flatMap((link) => link ?? [])
  // The label of a folded part, such as "Meeting Notes".
  const text = blocks.filter(
    (block) =>
      !linked.get(block) && !(block.type === 'paragraph' && block.data?.isSummary && saysNothing.test(textOf(block))),
  )
  const written = tidy(text, document, 'text')
  const whole = without
    ? written
        .replace(without, '')
        .replace(/\n{3,}/, '\n\n')
        .trim()
    : written
  const isUpcoming = when.date > dayOf(reading.now, when.timeZone)
  const isSummary = (isAnnouncement || isUpcoming) && whole.length <= limits.summary
  const [, lead = '', notes = whole] = /^([^\n!#|*-][^\n]{0,500}[.!?])\n\n(## [\s\S]*)/.exec(whole) ?? []
  const where = whereOf(title, facts.place?.text.replace(/ \(map\)$/i, '') ?? '', isSummary ? whole : lead)
  return {
    kind: 'event',
    key: `event:${date}:${title.toLowerCase()}:${when.startTime ?? ''}`,
    file: reading.file,
    line,
    title,
    ...when,
    ...where,
    mode: where.mode ?? modeIn(links.map(({ label }) => label).join(' ')),
    links,
    notes: isSummary ? undefined : withHeadings(notes) || undefined,
  }
}

function onlyLinkIn(block: RootContent, document: Document): Link | null {
  const runs = block.type === 'paragraph' ? linesIn(block, document).flatMap((line) => line.runs) : []
  const [run, ...others] = runs.filter(({ text }) => text.trim())
  const hasPicture = block.type === 'paragraph' && block.children.some(({ type }) => type.startsWith('image'))
  return run?.url && others.length === 0 && !hasPicture
    ? { label: run.text.replace(/:? #\p{L}.*/u, ''), url: run.url }
    : null
}

/** Lists of what could be discussed, or who was there. They are no topics. */
const overview = /^(?:(?:all|proposed|other) topics|topics|agenda|attendees|participants|present|epiphanies)$/i

/** In notes without headings, a line right above a list names its topic. */
function withHeadings(notes: string): string {
  if (/^#{1,6} /m.test(notes)) return notes
  return outsideCode(notes, (text) =>
    text.replace(/^(?![-*+] |\d+[.)] |[\s>|!])(.{2,140})\n\n?(?=[-*+] )/gm, (all, line: string) => {
      const title = line
        .trim()
        .replace(/^\*\*(.*)\*\*$/, '$1')
        .replace(/:$/, '')
      if (line.endsWith('.') || (line.endsWith(':') && line.length > 60) || (all.endsWith('\n\n') && line.length > 100))
        return all
      return `\n${overview.test(title) ? `**${title}**` : `## ${title}`}\n\n`
    }),
  )
    .replace(/\n{3,}/g, '\n\n')
    .trim()
}

/** Whether a section is one meeting: its heading has a date, and no heading below it does. */
export function isDated(section: Section): boolean {
  const [own, ...below] = sectionsIn(section)
  return own !== undefined && findDate(own.title) !== null && !below.some(({ title }) => findDate(title))
}

/** The meeting that a section describes, with the date in its heading or at its top. */
export function meetingOfSection(section: Section, document: Document, community = ''): PlannedEvent | null {
  const blocks = blocksIn(section)
  const facts = factsIn(section.blocks)
  const said = [{ text: section.title, line: section.line }, facts.date].find((one) => one && findDate(one.text))
  const written = findDate(said?.text ?? '')
  const date = written && settleDate(written, said?.line ?? null, document.reading)
  if (!date) return null
  const isAnnouncement = community !== '' && blocks.every(({ type }) => type === 'paragraph')
  const title = titleOf(section.title, date, community)
  return eventOf(document, {
    title,
    date,
    line: section.line,
    facts: { ...facts, date: facts.date ?? said },
    blocks,
    isAnnouncement,
  })
}

/** The meeting that a list item or a table row stands for, if it has a date. */
export function meetingOfLine(item: Line, document: Document, community: string): PlannedEvent | null {
  const text = wordsOf(item.runs)
  const written = findDate(text)
  const date = written && settleDate(written, item.line, document.reading)
  if (!date) return null
  const { line } = item
  const title = titleOf(text.replace(/https?:\S+/g, '').replace(/(?: -)+ /g, ' - '), date, community)
  const event = eventOf(document, {
    title,
    date,
    line,
    facts: { date: { text, line } },
    blocks: [],
    isAnnouncement: true,
  })
  return { ...event, links: item.runs.flatMap((run) => (run.url ? { label: run.text, url: run.url } : [])) }
}

/** A file with a dated section for each meeting. */
export async function readMeetings(document: Document, section = document.root): Promise<PlannedEvent[]> {
  await giveWay()
  const event = isDated(section) ? meetingOfSection(section, document) : null
  if (event) return [event]
  const text = section.blocks.find((block) => textOf(block).trim())
  if (text) document.reading.warn(lineOf(text), 'This text is under no date, so we left it out.')
  const events: PlannedEvent[][] = []
  for (const child of section.children) events.push(await readMeetings(document, child))
  return events.flat()
}
