import { placeInNotesOf, wasReached } from '#domains/board/rules/going-back'
import type { EventStatus } from '#domains/events/rules-status'
import { escapeAllMarkdown, escapeMarkdown } from '#lib/markdown/escape'
import { isTooSlowToParse } from '#lib/markdown/limits'
import { isWebUrl } from '#lib/markdown/urls'
import { fail, ok, type Result } from '#lib/result'
import { leadingUrlOf } from '#lib/text/unicode'
import { wholeMinutesOf } from '#lib/time/lengths'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
import { draftCountOf, draftHeadingOf, draftWords, groupedLineKinds } from './rules-headings.ts'

/** An item under a topic. An action can have an owner and a due date (YYYY-MM-DD). */
export type DraftLine = {
  /** Only what was read from a stored board has ids. */
  id?: string
  kind: 'note' | 'takeaway' | 'decision' | 'action' | 'link'
  text: string
  /** What it said before its author changed it, as far as the notes still have that. */
  earlier?: readonly string[]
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

const truncationNotice = () => `*${t('There was more than fits here. The rest is on the board.')}*`

function formatTimeSpent(ms: number): string {
  const minutes = wholeMinutesOf(ms)
  return minutes < 1 ? draftWords().underAMinute : draftCountOf(minutes, 'minutes')
}

const urlPattern = /https?:\/\/[^\s<>\p{Cc}]+/giu

const percentEncode = (sign: string) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`

/**
 * Writes a URL as a Markdown autolink. Percent-encodes characters that could be markup, except the `~` in `#:~:text=`,
 * which browsers recognize only unencoded.
 */
function toMarkdownAutolink(url: string): string {
  return `<${url.replace(/(?<!#:)~|[*_`()[\]<>\\|{}^!"']/g, percentEncode)}>`
}

/** The limit for markup characters in a URL. More of them, or unbalanced brackets, slow down the Markdown parser. */
const maxMarkupCharacters = 30
const balancedParentheses = /^[^()]*(?:\([^()]*\)[^()]*)*$/

/** A Markdown autolink for a board item that is only a URL. Percent-encodes as few characters as possible. */
function toMinimallyEncodedAutolink(url: string): string {
  const signs = url.match(/[*_~(!]/g)?.length ?? 0
  return signs > maxMarkupCharacters || !balancedParentheses.test(url)
    ? toMarkdownAutolink(url)
    : `<${url.replace(/[`[\]<>\\|{}^"]/g, percentEncode)}>`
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

export const lineMarkdown = (line: DraftLine, indent = ''): string =>
  toListItems([line], withAutolinks(escapeMarkdown), indent).join('')

function boardLineToMarkdown({ kind, text }: DraftLine, escapeText: Escaper): string {
  return escapeText.links && kind === 'link' && isWebUrl(text) ? toMinimallyEncodedAutolink(text) : escapeText(text)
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

const withoutQuestions = (topics: readonly DraftTopic[]) => topics.map((topic) => ({ ...topic, questions: [] }))

function truncateBlocks(blocks: readonly string[], longest: number): string[] {
  let length = 0
  const fits = blocks.findIndex((block) => {
    length += block.length + 2
    return length > longest
  })
  return fits < 0 ? [...blocks] : [...blocks.slice(0, fits), truncationNotice()]
}

type SplitTopics = { reached: DraftTopic[]; left: DraftTopic[] }

const isPlainNote = ({ kind }: DraftLine) => kind === 'note'

/** Keeps the first `count` plain notes of a draft, and all its other items. */
function withFirstNotes({ reached, left }: SplitTopics, count: number): SplitTopics {
  let seen = 0
  const shorten = (topic: DraftTopic) => ({
    ...topic,
    lines: topic.lines.filter((line) => !isPlainNote(line) || seen++ < count),
  })
  return { reached: reached.map(shorten), left: left.map(shorten) }
}

/** The largest count up to `most` that fits, by bisection. Zero must fit. */
function largestCountThat(fits: (count: number) => boolean, most: number): number {
  let low = 0
  let high = most
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (fits(middle)) low = middle
    else high = middle - 1
  }
  return low
}

/** Keeps the first `count` undiscussed topics without items, and all that have some. */
function withFirstEmptyTopics({ reached, left }: SplitTopics, count: number): SplitTopics {
  let seen = 0
  return { reached, left: left.filter(({ lines }) => lines.length > 0 || seen++ < count) }
}

/**
 * A long draft loses the details of undiscussed topics, then all details. If that isn't enough, the first of four ways to
 * shorten it that can make it fit is used. Only then does it lose its end.
 */
function blocksWithin(longest: number, whole: SplitTopics, blocksOf: (topics: SplitTopics) => string[]): string[] {
  const fits = (topics: SplitTopics) => blocksOf(topics).join('\n\n').length + 2 <= longest
  const bare = { reached: withoutQuestions(whole.reached), left: withoutQuestions(whole.left) }
  const complete = [whole, { ...whole, left: bare.left }, bare].find(fits)
  if (complete) return blocksOf(complete)

  const { reached, left } = bare
  const cutEmptyTopics = (count: number) => withFirstEmptyTopics(bare, count)
  const cutPlainNotes = (count: number) => withFirstEmptyTopics(withFirstNotes(bare, count), 0)
  // If dropping every plain note isn't enough, undiscussed topics go with their items, and the notes get that room.
  const cutUndiscussedTopics = (count: number) => ({ reached, left: left.slice(0, count) })
  const cutBoth = (count: number) => withFirstNotes({ reached, left: [] }, count)

  const shorten = [cutEmptyTopics, cutPlainNotes, cutUndiscussedTopics, cutBoth].find((cut) => fits(cut(0)))
  if (!shorten) return truncateBlocks(blocksOf(withFirstNotes(bare, 0)), longest)

  const itemCount = [...reached, ...left].reduce((sum, { lines }) => sum + 1 + lines.length, 0)
  const kept = largestCountThat((count) => fits(shorten(count)), itemCount)
  return [...blocksOf(shorten(kept)), truncationNotice()]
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
export function splitByReached(topics: readonly DraftTopic[]): SplitTopics {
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

/**
 * Checks that an event's notes may be started. Fails while its board is open, because notes started then would not be
 * replaced by the draft that is generated when the board closes.
 */
export function checkMayStartNotes(
  meeting: { startsAt: Date; status: EventStatus; board: 'before' | 'running' | 'closed' | null },
  now: Date,
): Result<null> {
  if (meeting.status === 'cancelled')
    return fail('conflict', 'event-cancelled', t('This event was canceled, so it has no notes.'))
  if (now < meeting.startsAt)
    return fail('conflict', 'meeting-ahead', t('This event hasn’t started yet. You can write notes once it does.'))
  if (meeting.board === 'running')
    return fail('conflict', 'board-running', t('The board is still open. Close it to get a draft of the notes.'))
  return ok(null)
}

/** Whether the answer of `checkMayStartNotes` is that only the open board is in the way. */
export function waitsForBoard(start: Result<null>): boolean {
  return !start.ok && start.failure.code === 'board-running'
}

export type Confidentiality = { chathamHouse: boolean; privateNotes: boolean }

/**
 * Checks that notes may be published; every way of publishing them calls this. If no organizer has reviewed the text,
 * as in an import, pass the event's confidentiality settings as `unreviewed`.
 */
export function checkMayPublishNotes(markdown: string, unreviewed?: readonly Confidentiality[]): Result<null> {
  if (markdown.trim() === '')
    return fail('invalid', 'notes-empty', t('There’s nothing to publish yet. Write something first.'))
  const review = (why: string) => fail('conflict', 'review-needed', why)
  if (unreviewed?.some(({ chathamHouse }) => chathamHouse))
    return review(
      t('The Chatham House Rule may apply, so these notes stay a draft. Remove any names, then publish them.'),
    )
  if (unreviewed?.some(({ privateNotes }) => privateNotes))
    return review(t('This event’s board has private notes, so this text stays a draft. Review it, then publish it.'))
  return ok(null)
}
