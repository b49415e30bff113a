import type { RootContent } from 'mdast'
import { findYear } from '#domains/import/find-dates-and-times'
import { trimSeparators } from '#domains/import/markdown/link-lines-to-resources'
import { blocksIn, type Document, type Section } from '#domains/import/markdown/parse-into-sections'
import { type Meetings, meetingWords } from '#domains/import/sets/meeting-dates'
import { yieldIfBusy } from '#domains/import/yield-to-event-loop'
import { t } from '#lib/translation/t'
import { beginsWithDate, type DatedRow, datedParagraphsIn, isDated, rowsIn } from './dated-rows.ts'

/** Matches headings under which a date says when something was published, changed, paid or due, or when others meet. */
const otherDatesHeading =
  /^awesome\b|^(?:\w+ )?(?:change ?log|changes|release(?: notes)?|news|neuigkeiten|nachrichten|änderungen|actualités|noticias|notícias|updates|posts|conferences|deadlines|money|finances|expenses|donations|actions|action items|to-?dos?)$|^(?:version|revision|release) (?:history|schedule)$|\breleases$/i
/** Matches headings of things to read, watch or use. Talks and Papers are missing: they often list meetings. */
const libraryHeading =
  /^(?:\w+ )?(?:links|bookmarks|resources|references|publications|(?:e-?)?books|interviews|bücher|videos|podcasts|courses|tools|blogs|websites)$|^further reading$|^articles$/i
const meetingsHeading = /^(?:meeting|meetup|session|event|talk)s? /i

type MeetingRows = Map<RootContent, DatedRow[]>

/** The rows of each list or table that is about meetings: most of them have a date. Dated paragraphs count too. */
export async function findMeetingRows(section: Section, meetings: Meetings): Promise<MeetingRows> {
  const found = new Map<RootContent, DatedRow[]>()
  if (hasOtherDates(section)) return found

  const paragraphs = datedParagraphsIn(section.blocks)
  const isYear = /^\d{4}$/.test(section.title)
  if (paragraphs.length >= 2 || isYear) for (const row of paragraphs) found.set(row.node, [row])
  const details = new Set([...found.values()].flat().flatMap((row) => row.details))

  for (const block of section.blocks.filter((one) => !details.has(one))) {
    await yieldIfBusy()
    const rows = rowsIn(block, meetings.years.get(section))
    const dated = rows.filter(isDated)
    if (dated.length > rows.length / 2) found.set(block, dated)
  }
  if (isPassingMention([...found.values()].flat(), section)) found.clear()

  for (const child of section.children)
    for (const [block, rows] of await findMeetingRows(child, meetings)) found.set(block, rows)
  return found
}

/** Under a heading such as Resources, only rows that begin with their date are a schedule. */
function hasOtherDates(section: Section): boolean {
  const title = trimSeparators(section.title)
  if (!libraryHeading.test(title) || meetingsHeading.test(title)) return otherDatesHeading.test(title)

  const rows = blocksIn(section).flatMap((block) => rowsIn(block, undefined))
  const scheduled = rows.filter(beginsWithDate)
  return scheduled.length <= rows.length / 2
}

/** One dated bullet can be any fact, unless its heading is about time. */
function isPassingMention(rows: readonly DatedRow[], { title }: Section): boolean {
  return rows.length === 1 && rows[0]?.node.type === 'listItem' && !namesYearOrNext(title)
}

const namesYearOrNext = (title: string) => findYear(title) !== undefined || /^(?:next|upcoming|future)\b/i.test(title)
const namesMeetings = (title: string) => meetingWords.test(title) || /\b(?:session|event|talk|schedule)/i.test(title)
const namesTime = (title: string) => namesYearOrNext(title) || /^(?:past|previous|archive)/i.test(title)

/** Each section with its own heading and those above it. The community's name is none: it may have the word "Meetup". */
function withHeadings(section: Section, name?: Section, above: string[] = []): [Section, string[]][] {
  const headings = section === name ? above : [...above, trimSeparators(section.title)]
  return [[section, headings], ...section.children.flatMap((child) => withHeadings(child, name, headings))]
}

/** If a README lists meetings under a heading that says so, its other dated rows are thanks, milestones or people. */
export function dropRowsOnOtherSubjects(
  rows: MeetingRows,
  { root, reading }: Document,
  { dated }: Meetings,
  name?: Section,
): void {
  const hasRows = ({ blocks }: Section) => blocks.some((block) => rows.has(block))
  const sections = withHeadings(root, name).filter(([one]) => dated.has(one) || hasRows(one))
  if (!sections.some(([, headings]) => headings.some(namesMeetings))) return

  for (const [{ title, line, blocks }, headings] of sections) {
    if ([title, ...headings].some((heading) => namesMeetings(heading) || namesTime(heading))) continue

    if (blocks.filter((block) => rows.delete(block)).length > 0)
      reading.warn(line, t('These dates stay text. If they are meetings, put them under the heading Events.'))
  }
}
