import type { RootContent } from 'mdast'
import { eventModeIn, locationOf } from '#domains/import/calls/event-location'
import { eventTimeOf, findDate, findTimes, formatLongDate, resolveDate } from '#domains/import/find-dates-and-times'
import { linesIn, trimSeparators } from '#domains/import/markdown/link-lines-to-resources'
import { blocksIn, type Document, type Section } from '#domains/import/markdown/parse-into-sections'
import { toSiteMarkdown } from '#domains/import/markdown/to-site-markdown'
import { mapOutsideCode } from '#domains/import/markdown/to-standard-markdown'
import type { FileDecision, FoundDate, Link, PlannedEvent } from '#domains/import/planned-item-types'
import { labelKeyOf } from '#domains/import/sets/file-outline'
import { withLabelsAndAttendance } from '#domains/import/sets/labels-and-attendance'
import {
  type DateLine,
  findLabeledDateTimeAndPlace,
  type Meetings,
  type SourceLine,
  weekday,
} from '#domains/import/sets/meeting-dates'
import { limits } from '#domains/import/view'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { partKindOfLabel } from '#domains/notes/topics/view-group-blocks-by-label'
import { lineOf, nodesIn, textOf } from '#lib/markdown/syntax-tree-helpers'
import { formatMonth } from '#lib/time/date-format'
import { localDateOf } from '#lib/time/dates'
import { t, tIn } from '#lib/translation/t'

const genericTitle =
  /^(?:(?:meeting |session )?(?:notes?|minutes|agenda)|readme|index|topics|events?|meetings?|\P{L}*)$/iu

// Not translated: it is part of keys. `meetingTitleOf` translates it for titles.
export const unnamedCommunity = 'Meetup'

/** Whether a title is one that any meeting could have, such as "Meeting notes". */
export const isGenericTitle = (title: string): boolean => genericTitle.test(title)

/**
 * Makes an event's title from a text by removing the date and time. A generic title becomes "Meetup on March 2, 2024".
 * A title that starts with a number gets the name in `community`, so "12" becomes "Lean Coffee #12".
 */
export function meetingTitleOf(
  text: string,
  date: string,
  found: FoundDate,
  community = '',
  { keepsWeekday = false } = {},
): Title {
  const keyName = community || unnamedCommunity
  const name = keyName === unnamedCommunity ? tIn('event', 'Meetup') : keyName
  const written = findDate(text)?.text ?? (text.includes(found.text) && found.text)
  const rest = written ? text.replace(written, ' ') : text
  const withoutTime = written ? rest.replace(findTimes(rest, date)?.text ?? '', ' ') : rest
  const bare = written && !keepsWeekday ? withoutTime.replace(weekday, ' ') : withoutTime
  const closed = trimSeparators(bare.replace(/\([\s,]*\)|\[\s*\]/g, ' '))
    .replace(/( [-–—|·@]|[,:])(?: (?:[-–—|·,@]|at(?= [-–—|·,]))(?= |$))+/g, '$1')
    .replaceAll(' ,', ',')
  const title = trimSeparators(closed.replace(/(?:(?:^| )(?:on|of|for|from|in|at|@|am|vom))+$/i, ''))
  const [, number, words] = /^#?(\d{1,3})\b[.:)\s\p{Pd}]*(.*)/u.exec(title) ?? []
  const numbered = ` #${number}${words ? `: ${words}` : ''}`
  if (number && (community || !words)) return { title: name + numbered, keyTitle: keyName + numbered }
  // Of a heading that is mostly a date and a time, only a word between the two is left, such as "ab".
  const isLeftover = written && /^(?:\p{Ll}{1,4} ?){1,2}$/u.test(title) && text.length >= 3 * title.length
  if (!isGenericTitle(title) && !isLeftover) return { title }
  const american = new Date(date).toLocaleDateString('en-US', {
    timeZone: 'UTC',
    year: 'numeric',
    month: 'long',
    day: found.onlyMonth ? undefined : 'numeric',
  })
  const keyTitle = `${keyName} ${found.onlyMonth ? 'in' : 'on'} ${american}`
  const dated = found.onlyMonth
    ? t('{name} in {month}', { name, month: formatMonth(new Date(date), 'UTC') })
    : t('{name} on {date}', { name, date: formatLongDate(date) })
  return { title: dated, keyTitle, hasPlaceholderTitle: keyName === unnamedCommunity }
}

/** Tidies the brackets that a date was taken from, as in "(held on )" or "(Ana; )". */
export function withoutDateRemains(title: string): string {
  return title.replace(/(?<=\S) ?\((?:\p{L}+ )?(?:on|am) \)/u, '').replace(/[,;] (?=[)\]])/, '')
}

/** If a heading is only a date, "Topic: Kettles" or a bold first line is the title. The key comes from the heading. */
function titleInReadme({ title, blocks }: Section, titleOfText: (text: string) => Title): Title {
  const titled = titleOfText(title)
  const keyTitle = titled.keyTitle ?? titled.title

  const lines = blocks.flatMap((block) => textOf(block).split('\n'))
  const [labeled, other] = lines.flatMap(
    (line) => /^(?:title|topic|what|titel|thema): (.+?)\.?$/i.exec(line.trim())?.[1] ?? [],
  )
  const topic = (other ? undefined : labeled) ?? boldTitleIn(blocks[0])
  const isOnlyDay = titled.title === titleOfText('').title
  if (isOnlyDay && topic && !/https?:|^tb[acd]$/i.test(topic))
    return { ...titled, title: trimSeparators(topic), keyTitle }

  return { ...titled, title: withoutDateRemains(titled.title), keyTitle }
}

/** The text of a paragraph that is all bold, unless it is a label such as "Attendees" or "We tasted:". */
function boldTitleIn(block: RootContent | undefined): string | undefined {
  if (block?.type !== 'paragraph' || block.children.some(({ type }) => type !== 'strong')) return undefined

  const text = textOf(block)
  const isLabel = !text.includes(' ') || text.endsWith(':') || isGenericTitle(text) || nonTopicLabel.test(text)
  return isLabel ? undefined : text
}

export type Title = Pick<PlannedEvent, 'title' | 'keyTitle' | 'hasPlaceholderTitle'>

type EventParts = {
  titled: Title
  date: string
  line: number | null
  onlyMonth?: true | undefined
  /** The line that may have the time of day. */
  time: SourceLine | undefined
  place?: string | undefined
  blocks: readonly RootContent[]
  /** Whether the text is the event’s description, and not its notes. */
  isAnnouncement: boolean
  /** The line that became the title, to be removed from the text. */
  without?: string
}

export function plannedEventOf(document: Document, parts: EventParts): PlannedEvent {
  const { titled, date, line, onlyMonth, time, place = '', blocks, isAnnouncement, without = '' } = parts
  const { reading } = document
  const when = eventTimeOf(date, time?.text ?? '', time?.line ?? line, reading)
  if (onlyMonth)
    reading.warn(
      line,
      t('This meeting has only a month, so it becomes a draft on the 1st. Set its day, then publish it.'),
    )
  // Paragraphs that are only a link become the event's links if they are at the top or the end of the text.
  const heading = blocks.findIndex(({ type }) => type === 'heading')
  const last = blocks.findLastIndex(({ type }) => type !== 'paragraph' && type !== 'html')
  const edges = blocks.filter((_, at) => at < heading || heading < 0 || at > last + 1)
  const linked = new Map<RootContent, Link>()
  for (const block of edges.slice(0, 20)) {
    const link = onlyLinkIn(block)
    const intro = link && blocks.slice(0, blocks.indexOf(block)).findLast((above) => !onlyLinkIn(above))
    if (link && !textOf(intro ?? block).endsWith(':')) linked.set(block, link)
  }
  const links = [...linked.values()]
  // Remove from the text the event's links and generic `<summary>` labels such as "Meeting Notes".
  const text = blocks.filter(
    (block) =>
      !linked.get(block) && !(block.type === 'paragraph' && block.data?.isSummary && genericTitle.test(textOf(block))),
  )
  const written = toSiteMarkdown(withLabelsAndAttendance(text, reading.decided), document, 'text').replace(without, '')
  const whole = without ? written.replace(/\n{3,}/, '\n\n').trim() : written
  const isUpcoming = when.date > localDateOf(reading.now, when.timeZone)
  const isSummary = (isAnnouncement || isUpcoming) && whole.length <= limits.summary
  const [, lead = '', notes = whole] = /^([^\n!#|*-][^\n]{0,500}[.!?])\n\n(## [\s\S]*)/.exec(whole) ?? []
  const where = locationOf(titled.title, place.replace(/ \(map\)$/i, ''), isSummary ? whole : lead)
  return {
    kind: 'event',
    key: `event:${date}:${(titled.keyTitle ?? titled.title).toLowerCase()}:${when.startTime ?? ''}`,
    file: reading.file,
    line,
    ...titled,
    ...when,
    ...where,
    mode: where.mode ?? eventModeIn(links.map(({ label }) => label).join(' ')),
    links,
    status: onlyMonth && 'draft',
    notes: isSummary ? undefined : (heading < 0 ? withTopicHeadings(notes, reading.decided) : notes) || undefined,
  }
}

function onlyLinkIn(block: RootContent): Link | null {
  if (block.type !== 'paragraph' || block.children.some(({ type }) => type === 'image')) return null
  const [run, ...others] = linesIn(block).flatMap(({ runs }) => runs.filter(({ text }) => text.trim()))
  return run?.url && others.length === 0 ? { label: run.text.replace(/:? #\p{L}.*/u, ''), url: run.url } : null
}

/** Matches labels of lists that are not discussion topics, such as the agenda or the attendees. */
const nonTopicLabel = /^(?:(?:all|proposed|other) topics|topics|agenda|attendees|participants|present|epiphanies)$/i

/** In notes without headings, turns each line right above a list into the heading of a topic. */
function withTopicHeadings(notes: string, { labels }: FileDecision): string {
  return mapOutsideCode(notes, (text) =>
    text.replace(/^(?![-*+] |\d+[.)] |[\s>|!])(.{2,140})\n\n?(?=[-*+] )/gm, (all, line: string) => {
      const title = line
        .trim()
        .replace(/^\*\*(.*)\*\*$/, '$1')
        .replace(/:$/, '')
      if (line.endsWith('.') || (line.endsWith(':') && line.length > 60) || (all.endsWith('\n\n') && line.length > 100))
        return all
      const isLabel = nonTopicLabel.test(title) || (labels?.has(labelKeyOf(title)) && !partKindOfLabel(title))
      return `\n${isLabel ? `**${title}**` : `## ${title}`}\n\n`
    }),
  )
    .replace(/\n{3,}/g, '\n\n')
    .trim()
}

/** The meeting that a dated section describes; null if its date is invalid. */
export function meetingOfSection(
  section: Section,
  found: DateLine,
  document: Document,
  community = '',
): PlannedEvent | null {
  const date = resolveDate(found.written, found.line, document.reading)
  if (!date) return null
  // Drop trailing horizontal rules, which only separate this meeting from the next.
  const all = blocksIn(section)
  const blocks = all.slice(0, all.findLastIndex(({ type }) => type !== 'thematicBreak') + 1)
  const facts = findLabeledDateTimeAndPlace(section.blocks)
  const { text } = facts.date && findTimes(facts.date.text, date) ? facts.date : found
  const titleOfText = (words: string) => meetingTitleOf(words, date, found.written, community)
  const event = plannedEventOf(document, {
    titled: community ? titleInReadme(section, titleOfText) : titleOfText(section.title),
    date,
    line: section.line,
    onlyMonth: found.written.onlyMonth,
    time: facts.time ?? { text, line: section.line },
    place: facts.place?.text,
    blocks,
    isAnnouncement:
      community !== '' && blocks.every(({ type }) => type === 'paragraph' || (type === 'list' && found.isBullet)),
  })
  const inHeading = (section.heading ? nodesIn(section.heading) : []).flatMap((node) => {
    const url = node.type === 'link' && node.url
    return url && /^https?:/.test(url) ? { label: textOf(node) || t('Link'), url } : []
  })
  const [top, ...others] = document.root.children
  const ofAll = community || (others.length === 0 && top?.title) || ''
  return { ...event, mode: event.mode ?? eventModeIn(ofAll), links: [...event.links, ...inHeading] }
}

/** Reads a file that has a dated section for each meeting. */
export async function readMeetings(
  document: Document,
  meetings: Meetings,
  section = document.root,
): Promise<PlannedEvent[]> {
  await yieldIfBusy()
  const found = meetings.dated.get(section)
  const event = found && meetingOfSection(section, found, document)
  if (event) return [event]
  const text = section.blocks.find((block) => /\p{L}/u.test(textOf(block)))
  if (text) document.reading.warn(lineOf(text), t('This text is under no date, so we left it out.'))
  const events: PlannedEvent[][] = []
  for (const child of section.children) events.push(await readMeetings(document, meetings, child))
  return events.flat()
}
