import type { List, RootContent } from 'mdast'
import { checkItemCount } from '#domains/import/files/check-item-count'
import { findDate } from '#domains/import/find-dates-and-times'
import { popFrontMatterField } from '#domains/import/markdown/front-matter'
import {
  hasLink,
  isInternalLinkLine,
  linesIn,
  type ResourceCandidate,
  resourceOfLine,
  trimSeparators,
} from '#domains/import/markdown/link-lines-to-resources'
import { resourceKindOfHeading } from '#domains/import/markdown/link-to-resource'
import { baseNameOf, blocksIn, type Document, type Section } from '#domains/import/markdown/parse-into-sections'
import { emptyPasscodeColumns } from '#domains/import/markdown/passcode-columns'
import { linkedFileOf, toSiteMarkdown } from '#domains/import/markdown/to-site-markdown'
import type { Item, PlannedText } from '#domains/import/planned-item-types'
import { type DateLine, dateAfterBoldLabelOf, dateInBulletOf, type Meetings } from '#domains/import/sets/meeting-dates'
import { textLabels } from '#domains/import/view'
import { lineOf, textOf } from '#lib/markdown/syntax-tree-helpers'
import { distinctTags } from '#lib/text/tag-key'
import { t } from '#lib/translation/t'
import { type DatedRow, isDated, rowsIn, withoutRows } from './dated-rows.ts'
import { dropRowsOnOtherSubjects, findMeetingRows } from './meeting-rows.ts'
import { meetingOfSection, unnamedCommunity } from './meeting-to-event.ts'
import { meetingsOfRows } from './row-to-event.ts'

type SitePart = Exclude<PlannedText['field'], 'name'> | 'events' | 'resources'

/** Maps headings and file names to parts of the site. The first match wins. */
const sitePartPatterns: readonly [RegExp, SitePart][] = [
  [/^(?:code of )?conduct$|^coc$/i, 'conduct'],
  [/^privacy(?: policy)?$/i, 'privacy'],
  [/^(?:imprint|impressum|legal notice)$/i, 'imprint'],
  [/^call for|^volunteer|^get involved|^(?:want to|become an?) (?:speak|help|host|volunteer)/i, 'call'],
  [
    /^(?:the |our |meeting )?format$|^how (?:it works|does it work|we meet)|^what (?:to expect|is lean coffee)/i,
    'format',
  ],
  [/^(?:the |our |your )?(?:(?:co-?)?organi[sz]ers?|team|hosts?)$|^who runs/i, 'credits'],
  [/^(?:\w+ )?problems$/i, 'problems'],
  [/^(?:frequency|schedule)$|^(?:when|how often) (?:do )?(?:we|you) meet/i, 'frequency'],
  [
    /^(?:(?:past|previous|upcoming|next|our|recent) )?(?:events?|meet-?ups?|meetings?|sessions?)(?: history| archive)?$/i,
    'events',
  ],
  [/^(?:\w+ )?(?:resources|links|reading(?: list)?)$/i, 'resources'],
  [/^about(?: us| the (?:group|meetup|community))?$|^who we are$|^welcome/i, 'about'],
]

/** The part of the site, such as `about` or `conduct`, that a heading or file name stands for; undefined if none. */
export function siteSectionOfHeading(title: string): SitePart | undefined {
  const spaced = title.replace(/[-_](?=\w)/g, ' ')
  const words = trimSeparators(spaced.replace(/^co organi/i, 'co-organi').replace(/meet up/i, 'meetup'))
  return sitePartPatterns.find(([name]) => name.test(words))?.[1] ?? (resourceKindOfHeading(words) && 'resources')
}

const isLegalText = (part: SitePart) => /^(?:conduct|privacy|imprint)$/.test(part)

const frequencyPattern =
  /\b(?:(?:bi-?)?(?:weekly|monthly)|quarterly|fortnightly|(?:once|twice) a (?:week|month)|every (?:\w+ )?(?:weeks?|months?|\w+day))\b/i

/** A README that is being read. `items` and `texts` collect what its sections give. */
type Readme = {
  document: Document
  meetings: Meetings
  meetingRows: ReadonlyMap<RootContent, DatedRow[]>
  /** The part of the site that the file's name stands for. */
  partOfFile: SitePart | undefined
  /** The top section, if its heading is the community's name. */
  nameSection: Section | undefined
  community: string
  items: Item[]
  texts: Map<PlannedText['field'], RootContent[]>
}

/** The items in a block, and whether the block also stays in the site text. */
type BlockItems = { items: Item[]; staysInText: boolean }

/** Reads a community's README, or one page of its site, as site texts, resources and events. */
export async function readCommunityReadme(document: Document, meetings: Meetings): Promise<Item[]> {
  const [top] = document.root.children
  const partOfFile = siteSectionOfHeading(baseNameOf(document.reading.file))
  const isName = !partOfFile && top !== undefined && !siteSectionOfHeading(top.title) && !findDate(top.title)
  const nameSection = isName ? top : undefined
  const name = partOfFile ? '' : popCommunityName(document, nameSection)

  const items: Item[] = name ? [plannedTextOf('name', name, top?.line ?? 1, document)] : []
  const texts: Readme['texts'] = new Map()
  const meetingRows = await findMeetingRows(document.root, meetings)
  if (partOfFile !== 'events') dropRowsOnOtherSubjects(meetingRows, document, meetings, nameSection)
  checkItemCount([...meetingRows.values()].flat().length, 'event', document.reading.file)

  const community = name || unnamedCommunity
  const readme = { document, meetings, meetingRows, partOfFile, nameSection, community, items, texts }
  await readSection(document.root, partOfFile ?? 'about', readme)

  for (const [field, blocks] of texts) {
    const text = toSiteMarkdown(blocks, document, field === 'conduct' ? 'article' : 'text')
    if (text && blocks[0]) items.push(plannedTextOf(field, text, lineOf(blocks[0]), document))
  }
  return items
}

function plannedTextOf(field: PlannedText['field'], text: string, line: number, { reading }: Document): PlannedText {
  return { kind: 'text', key: `text:${field}`, file: reading.file, line, title: textLabels()[field], field, text }
}

/** The name in the top heading, or else the title, which this takes out of the front matter. Empty if there is none. */
function popCommunityName({ data, variableLines }: Document, nameSection: Section | undefined): string {
  const title = popFrontMatterField(data, 'title')?.text ?? ''
  const written = nameSection?.title ?? title

  // A variable in or above the first heading probably was the name, as in `# {{ site.title }}`.
  const isVariable = written.includes('{{') || (nameSection && variableLines.some((line) => line <= nameSection.line))
  return isVariable ? '' : written
}

/** Reads a section and those below it. `outer` is the part of the site that the section around it belongs to. */
async function readSection(section: Section, outer: SitePart, readme: Readme): Promise<void> {
  const { document, items } = readme

  // Keep a legal text in one piece: a heading such as "Events" in a code of conduct is not another part of the site.
  const isWhole = isLegalText(outer)
  const event = isWhole ? null : eventOfSection(section, outer, readme)
  if (event) return void items.push(event)

  const named = isWhole ? undefined : siteSectionOfHeading(section.title)
  const part = named ?? outer
  const often = part === 'frequency' && frequencyPattern.exec(section.blocks.map(textOf).join(' '))?.[0]
  if (often) items.push(plannedTextOf('frequency', often.toLowerCase(), section.line, document))

  const blocks = isLegalText(part) ? section.blocks : await extractMeetings(section, part, readme)
  emptyPasscodeColumns(blocks, document.reading)

  const kept = extractItems({ ...section, blocks }, part, readme)
  const field = part === 'events' || part === 'resources' || part === 'frequency' ? 'about' : part
  const earlier = readme.texts.get(field) ?? []

  // Drop a heading that only names the text, such as "About", since the site's page adds its own.
  const namesFile = section === document.root.children[0] && (readme.nameSection || readme.partOfFile)
  const isLabel = namesFile || (named === field && earlier.length === 0)
  const heading = section.heading && !isLabel && kept.length > 0 ? [section.heading] : []
  readme.texts.set(field, earlier.concat(heading, kept))

  const inner = part === 'resources' || part === 'frequency' ? outer : part
  for (const child of section.children) await readSection(child, inner, readme)
}

/** The date in its text that makes a section one meeting. A heading such as "Events" or "2024" is no meeting's title. */
export function dateInTextOf({ title, blocks, children }: Section): DateLine | null {
  const hasMeetingsBelow = children.some((child) => findDate(child.title) || dateInBulletOf(child.blocks))
  return /\p{L}/u.test(title) && !siteSectionOfHeading(title) && !hasMeetingsBelow
    ? (dateInBulletOf(blocks) ?? dateAfterBoldLabelOf(blocks))
    : null
}

function eventOfSection(section: Section, outer: SitePart, readme: Readme): Item | null {
  const dateLine = readme.meetings.dated.get(section) ?? dateInTextOf(section)
  if (!dateLine) return null

  // The README's top section, or a section such as About, is not an event just because its text has a date.
  const isSitePart =
    section === readme.nameSection ||
    (outer !== 'events' && (siteSectionOfHeading(section.title) ?? 'events') !== 'events')
  if ((isSitePart || hasItemsWithOwnDates(section, readme)) && dateLine.line !== section.line) return null

  emptyPasscodeColumns(blocksIn(section), readme.document.reading)
  return meetingOfSection(section, dateLine, readme.document, readme.community)
}

/** Whether several of a section's items have a date below their title. None of those is the section's own. */
function hasItemsWithOwnDates({ blocks }: Section, { meetingRows }: Readme): boolean {
  const rows = blocks.flatMap((block) => meetingRows.get(block) ?? [])
  return rows.filter(({ cells, date }) => cells.every(({ text }) => text !== date.text)).length >= 2
}

const isLeadIn = (block: RootContent) => /[:,]$/.test(textOf(block).trim())

/** Extracts the meetings from a section's lists and tables, and returns its blocks without them. */
async function extractMeetings(section: Section, part: SitePart, readme: Readme): Promise<RootContent[]> {
  const rowsByBlock = section.blocks.map((block) => meetingRowsOf(block, section, part, readme))
  const rows = rowsByBlock.flat()
  for (const event of await meetingsOfRows(rows, readme.document, readme.community)) readme.items.push(event)

  // A row with an impossible date gives no event, so it stays.
  const taken = new Set(
    rows.filter(({ date }) => date.written.dates.length > 0).flatMap(({ node, details }) => [node, ...details]),
  )
  const left = section.blocks.map((block, at) =>
    rowsByBlock[at]?.length || taken.has(block) ? withoutRows(block, taken) : [block],
  )
  return left.filter((blocks, at) => !(left[at + 1]?.length === 0 && blocks.every(isLeadIn))).flat()
}

function meetingRowsOf(block: RootContent, section: Section, part: SitePart, readme: Readme): DatedRow[] {
  const rows = readme.meetingRows.get(block)
  if (!rows && part !== 'events') return []

  if (isIndexOfImportedFiles(block, readme.document)) return []

  if (rows && (part !== 'events' || block.type !== 'list')) return rows

  return rowsIn(block, readme.meetings.years.get(section), { underEvents: true }).filter(isDated)
}

/** Whether a block only links to files of this import, which are read themselves. */
function isIndexOfImportedFiles(block: RootContent, document: Document): boolean {
  const lines = linesIn(block)
  const targets = lines.flatMap(({ runs }) => runs.flatMap(({ target }) => target || []))
  return (
    lines.every(isInternalLinkLine) &&
    targets.some((target) => target.startsWith('#') || linkedFileOf(target, document))
  )
}

/** Extracts resources and topics from a section's blocks, and returns what remains as site text. */
function extractItems(section: Section, part: SitePart, readme: Readme): RootContent[] {
  const found = section.blocks.map((block, at) => itemsOfBlock(block, at, section, part, readme))
  for (const item of found.flatMap(({ items }) => items)) readme.items.push(item)

  // When a list is extracted from the text, also drop the sentence that introduces it.
  const introduces = (block: RootContent, at: number) => found[at + 1]?.staysInText === false && isLeadIn(block)
  return section.blocks.filter((block, at) => found[at]?.staysInText && !introduces(block, at))
}

const andSoOn =
  /^[\p{P}\s]{0,9}(?:(?:and |und )?(?:many |much |lots |vieles )?(?:more|others|so on|mehr)|etc|usw)?[\p{P}\s]*$/iu

function itemsOfBlock(block: RootContent, at: number, section: Section, part: SitePart, readme: Readme): BlockItems {
  const { document } = readme
  const lines = linesIn(block)
  if (lines.length > 0 && lines.every(isInternalLinkLine)) {
    warnOfMissingFiles(lines, lineOf(block), document)
    return { items: [], staysInText: false }
  }

  if (block.type !== 'list' && block.type !== 'table') return { items: [], staysInText: true }
  if (part === 'events') return { items: [], staysInText: true }
  if (part === 'problems' || part === 'resources') return resourcesOfLines(lines, section, part, document)

  const before = section.blocks[at - 1]
  const lead = before ? textOf(before) : section.title
  if (block.type !== 'list' || !isTopicList(block, lead)) return { items: [], staysInText: true }

  const names = distinctTags(block.children.map(textOf).filter((name) => !andSoOn.test(name)))
  const topics = plannedTextOf('topics', names.join('\n'), lineOf(block), document)
  return { items: [topics], staysInText: false }
}

function warnOfMissingFiles(index: readonly ResourceCandidate[], line: number, document: Document): void {
  const targets = index.flatMap(({ runs }) => runs.flatMap(({ target }) => target || []))
  const missing = targets.filter((target) => !target.startsWith('#') && !linkedFileOf(target, document))
  const [path] = missing
  if (!path) return

  document.reading.warn(
    line,
    t('This index names files that aren’t here, such as “{path}” ({count} in all).', { path, count: missing.length }),
  )
}

function resourcesOfLines(
  lines: readonly ResourceCandidate[],
  section: Section,
  part: 'problems' | 'resources',
  document: Document,
): BlockItems {
  const inText = part === 'problems'
  const type = inText ? 'problem' : resourceKindOfHeading(section.title)
  const listed = lines.filter((line) => type || hasLink(line))

  const items = listed.map((line) => resourceOfLine(line, document, { tags: [], type, inText }))
  if (type === 'book') for (const item of items) item.readmeBookLine = item.line

  return { items, staysInText: inText || listed.length !== lines.length }
}

/** Whether a Markdown list names the topics that a community often discusses. `lead` is the text above it. */
function isTopicList({ children }: List, lead: string): boolean {
  const isPlain = (text: string) => text.length <= 60 && !text.includes('\n')
  return /^(?:\w+ )?topics\b/i.test(lead) && children.length <= 40 && children.map(textOf).every(isPlain)
}
