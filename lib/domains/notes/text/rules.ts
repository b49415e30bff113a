import { placeInNotesOf, wasReached } from '#domains/board/rules/going-back'
import { escapeAllMarkdown, escapeMarkdown } from '#lib/markdown/escape'
import { isTooSlowToParse } from '#lib/markdown/limits'
import { isWebUrl } from '#lib/markdown/urls'
import { leadingUrlOf } from '#lib/text/unicode'
import { wholeMinutesOf } from '#lib/time/lengths'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { draftCountOf, draftHeadingOf, draftWords, groupedLineKinds } from './rules-headings.ts'
import { blocksWithin, type SplitTopics } from './rules-shorten-draft.ts'

// Writes a board's content as the draft of its notes.

/** An item under a topic. An action can have an owner and a due date (YYYY-MM-DD). */
export type DraftLine = {
  /** Only what was read from a stored board has ids. */
  id?: string
  kind: 'note' | 'takeaway' | 'decision' | 'action' | 'link'
  text: string
  owner?: string
  due?: string
}

/**
 * A topic for the draft. `votes` is null if votes are secret, and `discussedOrder` is null if it was not finished.
 * `merged` has the titles of topics merged into it. `questions` has the details of all these topics, as Markdown.
 */
export type DraftTopic = {
  id?: string
  title: string
  /** Its title only stands in for one that was hidden or erased. */
  hasNoTitle?: boolean
  votes: number | null
  spentMs: number
  discussedOrder: number | null
  /** The number of the table that discussed it, if the room was split into tables. */
  table?: number
  tableName?: string | undefined
  lines: readonly DraftLine[]
  merged?: readonly string[]
  mergedIds?: readonly string[]
  questions?: readonly string[]
}

/** A board's content for the notes: its topics in the order proposed, and the takeaways of its closing round. */
export type BoardNotes = { topics: readonly DraftTopic[]; closing: readonly DraftLine[] }

export const closingTextsOf = ({ closing }: BoardNotes): string[] => closing.map(({ text }) => text)

function formatTimeSpent(ms: number): string {
  const minutes = wholeMinutesOf(ms)
  return minutes < 1 ? draftWords().underAMinute : draftCountOf(minutes, 'minutes')
}

const urlPattern = /https?:\/\/[^\s<>\p{Cc}]+/giu

const percentEncode = (sign: string) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`

/** The limit for markup characters in a URL. More of them, or unbalanced brackets, slow down the Markdown parser. */
const maxMarkupCharacters = 30
const balancedBrackets = /^[^()[\]]*(?:(?:\([^()[\]]*\)|\[[^()[\]]*\])[^()[\]]*)*$/

/**
 * Writes a URL as a Markdown autolink, as it was typed. Only one that would slow down the parser gets all its markup
 * percent-encoded, except the `~` in `#:~:text=`, which browsers recognize only unencoded.
 */
function toMarkdownAutolink(url: string): string {
  const isCheap = (url.match(/[*_~([!|]/g)?.length ?? 0) <= maxMarkupCharacters && balancedBrackets.test(url)
  return `<${url.replace(isCheap ? /[`<>\\]/g : /(?<!#:)~|[*_`()[\]<>\\|{}^!"']/g, percentEncode)}>`
}

/** A function that escapes users’ text for Markdown. `links` is set if it also turns URLs into links. */
type Escaper = ((text: string) => string) & { links?: true }

/** Makes an escaper also link URLs. During escaping, NUL stands in for each URL, as users' text never contains NUL. */
function withAutolinks(asText: (text: string) => string): Escaper {
  const escapeText = (text: string) => {
    const links: string[] = []
    const replaceUrls = (part: string): string =>
      part.replace(urlPattern, (found) => {
        const url = leadingUrlOf(found)
        if (!URL.canParse(url)) return found
        links.push(toMarkdownAutolink(url))
        return `\0${replaceUrls(found.slice(url.length))}`
      })
    return asText(replaceUrls(text))
      .replace(/\0/g, () => links.shift() ?? '')
      .trim()
  }
  return Object.assign(escapeText, { links: true as const })
}

/** An indented action has no "Actions" heading above it, so it gets a checkbox. */
const toListItems = (lines: readonly DraftLine[], escapeText: Escaper, indent = '') =>
  lines.map(
    (line) =>
      `${indent}- ${indent && line.kind === 'action' ? '[ ] ' : ''}${boardLineToMarkdown(line, escapeText)}${ownerAndDueSuffix(line, escapeText)}`,
  )

export const textMarkdown = (text: string): string => withAutolinks(escapeMarkdown)(text)

export const lineMarkdown = (line: DraftLine, indent = ''): string =>
  toListItems([line], withAutolinks(escapeMarkdown), indent).join('')

function boardLineToMarkdown({ kind, text }: DraftLine, escapeText: Escaper): string {
  return escapeText.links && kind === 'link' && isWebUrl(text) ? toMarkdownAutolink(text) : escapeText(text)
}

function ownerAndDueSuffix({ owner, due }: DraftLine, escapeText: Escaper): string {
  const parts = [
    owner && escapeText(owner),
    due && `${draftWords().due} ${formatLocalMonthAndDay(new Date(due))}`,
  ].filter(Boolean)
  return parts.length > 0 ? ` (${parts.join(', ')})` : ''
}

const mergedTopicsLine = (topic: DraftTopic, escapeText: Escaper) =>
  topic.merged?.length ? `${draftWords().togetherWith} ${topic.merged.map(escapeText).join('; ')}` : ''

const votesOf = ({ votes }: DraftTopic) => (votes === null ? [] : [draftCountOf(votes, 'votes')])

function tableOf({ table, tableName }: DraftTopic): string[] {
  if (!table) return []

  const numbered = `${draftWords().table} ${table}`
  return [tableName ? `${numbered} (${escapeAllMarkdown(tableName)})` : numbered]
}

/**
 * Formats a topic's details as a block quote, so that headings and checkboxes in them don't become topics or actions.
 * Escapes their Markdown if it would be slow to parse.
 */
function toBlockQuote(question: string, escapeText: Escaper, indent = ''): string {
  const lines = question.trim().split(/\r\n?|\n/)
  const isCheap = escapeText.links && !isTooSlowToParse(question)
  return lines.map((line) => `${indent}> ${isCheap ? line : escapeText(line)}`.trimEnd()).join('\n')
}

function discussedTopicBlocks(topic: DraftTopic, escapeText: Escaper): string[] {
  const of = (kind: DraftLine['kind']) => topic.lines.filter((line) => line.kind === kind)
  const blocks = [
    `## ${escapeText(topic.title)}`,
    `*${[...votesOf(topic), formatTimeSpent(topic.spentMs), ...tableOf(topic)].join(', ')}*`,
    mergedTopicsLine(topic, escapeText),
    ...(topic.questions ?? []).map((question) => toBlockQuote(question, escapeText)),
    toListItems(of('note'), escapeText).join('\n'),
  ]
  for (const kind of groupedLineKinds) {
    const lines = of(kind)
    if (lines.length > 0) blocks.push(`### ${draftHeadingOf(kind)}`, toListItems(lines, escapeText).join('\n'))
  }
  return blocks.filter(Boolean)
}

function undiscussedTopicBlocks(topics: readonly DraftTopic[], escapeText: Escaper, heading: string): string[] {
  if (topics.length === 0) return []
  const items = topics.flatMap((topic) => [
    `- ${[escapeText(topic.title), ...votesOf(topic).map((votes) => `(${votes})`)].join(' ')}`,
    ...(topic.questions ?? []).map((question) => toBlockQuote(question, escapeText, '  ')),
    ...(topic.merged?.length ? [`  - ${mergedTopicsLine(topic, escapeText)}`] : []),
    ...toListItems(topic.lines, escapeText, '  '),
  ])
  return [`## ${heading}`, items.join('\n')]
}

/** The "Takeaways" section for the board's closing round. The notes page doesn't show it as a topic. */
function closingRoundBlocks(takeaways: readonly string[], escapeText: Escaper): string[] {
  return takeaways.length > 0
    ? [`## ${draftHeadingOf('takeaway')}`, takeaways.map((text) => `- ${escapeText(text)}`).join('\n')]
    : []
}

/**
 * `longest` is the maximum length, `links` makes URLs into links, and `left` is the heading for undiscussed topics.
 * "0 votes" is only written with `zeroVotes`.
 */
export type DraftStyle = { longest: number; links: boolean; left?: string; zeroVotes?: boolean }

/** The default format of draft notes. Its length stays below the limit of lib/markdown, leaving room for edits. */
export const defaultDraftStyle: DraftStyle = { longest: 36_000, links: true }

/**
 * The topics that get a heading and those that were not reached, in order. A parked or returned topic with a heading
 * follows the finished ones. It gets a `discussedOrder`, so that it keeps its heading when it is added without its notes.
 */
export function splitByReached(topics: readonly DraftTopic[]): SplitTopics<DraftTopic> {
  const isReached = (topic: DraftTopic) => wasReached(topic, topic.lines.length > 0)
  const reached = topics
    .filter(isReached)
    .map((topic) => ({ ...topic, discussedOrder: placeInNotesOf(topic) }))
    .toSorted((a, b) => a.discussedOrder - b.discussedOrder)
  const left = topics.filter((topic) => !isReached(topic)).toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0))

  return { reached, left }
}

/**
 * Builds the draft notes as Markdown: first the discussed topics with their votes, time, details and items, then the
 * closing round, then the undiscussed topics by votes. Returns an empty string if there is no content.
 * @param topics - in the order in which they were proposed
 * @param closing - the takeaways of the closing round
 */
export function buildNotesDraftMarkdown(
  topics: readonly DraftTopic[],
  style: DraftStyle = defaultDraftStyle,
  closing: readonly string[] = [],
): string {
  const shown = style.zeroVotes ? topics : topics.map((topic) => ({ ...topic, votes: topic.votes || null }))
  const write = (asText: Escaper) => {
    const escapeText = style.links ? withAutolinks(asText) : (text: string) => asText(text).trim()
    const blocks = blocksWithin(style.longest, splitByReached(shown), ({ reached, left }) => [
      ...reached.flatMap((topic) => discussedTopicBlocks(topic, escapeText)),
      ...closingRoundBlocks(closing, escapeText),
      ...undiscussedTopicBlocks(left, escapeText, style.left ?? draftHeadingOf('notReached')),
    ])
    return blocks.length > 0 ? `${blocks.join('\n\n')}\n` : ''
  }
  const draft = write(escapeMarkdown)
  // Brackets slow down the parser even if they aren't markup. If the draft would parse too slowly, escape all markup.
  return isTooSlowToParse(draft) ? write(escapeAllMarkdown) : draft
}
