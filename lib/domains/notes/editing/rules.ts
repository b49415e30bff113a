import { z } from 'zod'
import { addedIds, idList } from '#domains/notes/schema'
import { type BoardNotes, buildNotesDraftMarkdown, closingTextsOf } from '#domains/notes/text/rules'
import {
  dueSuffix,
  factsLine,
  groupedLineKinds,
  togetherWithPrefix,
  votesSuffix,
  writtenHeadingsOf,
} from '#domains/notes/text/rules-headings'
import { filterTextsContainedIn, type Phrase } from '#domains/notes/text/rules-text-matching'
import { id, optional, prose, revisionNumber } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

/** Filters that remove withdrawn board text from older texts of the notes. Lines in the saved notes are kept. */
export type WithdrawnLineFilters = {
  /** Filters the text being typed: removes lines that came from earlier drafts and are no longer on the board. */
  fromTyped: (markdown: string) => string
  /** Filters a stored version: like `fromTyped`, and also removes lines that quote what a moderator has hidden. */
  fromVersion: (markdown: string) => string
}

/** The draft's standard headings. They are never removed, because editors may have written below them. */
const headings = (['notReached', ...groupedLineKinds] as const)
  .flatMap(writtenHeadingsOf)
  .flatMap((title) => [`## ${title}`, `### ${title}`])

/** A draft line without the counts and the words of ours, which can change while its text stays the same. */
function comparableLine(line: string): string {
  const text = line.trim()
  if (/^\*.+\*$/.test(text) && factsLine.test(text.slice(1, -1))) return ''
  return text.replace(votesSuffix, '').replace(togetherWithPrefix, '+ ').replace(dueSuffix, '')
}

const comparableLines = (texts: readonly string[]) =>
  new Set(texts.flatMap((text) => text.split('\n').map(comparableLine)))

/** Builds filters for the lines that were hidden, withdrawn or renamed on a board since its earlier `drafts`. */
export function buildWithdrawnLineFilters(
  board: BoardNotes,
  { drafts, hidden, saved }: { drafts: readonly string[]; hidden: readonly Phrase[]; saved: string },
): WithdrawnLineFilters {
  // Generate the current draft twice: with every topic marked as discussed, and with none. The two are formatted
  // differently, and a topic's lines must not count as withdrawn just because its status has changed. Without
  // `spentMs`, its notes don't make a topic count as reached.
  const now = [1, null].map((discussedOrder) =>
    buildNotesDraftMarkdown(
      board.topics.map((topic) => ({ ...topic, discussedOrder, spentMs: 0 })),
      { longest: Number.POSITIVE_INFINITY, links: true },
      closingTextsOf(board),
    ),
  )
  const [current, drafted] = [comparableLines([saved, ...now, ...headings, '']), comparableLines(drafts)]
  const without = (isGone: (words: string) => boolean) => (markdown: string) =>
    markdown
      .split('\n')
      .filter((line) => current.has(comparableLine(line)) || !isGone(comparableLine(line)))
      .join('\n')
  return {
    fromTyped: without((words) => drafted.has(words)),
    fromVersion: (markdown) => {
      const quoted = filterTextsContainedIn(markdown, hidden)
      return without((words) => drafted.has(words) || filterTextsContainedIn(words, quoted).length > 0)(markdown)
    },
  }
}

/** Identifies the text in an editor. A page has no id before its first save. `other` texts have no versions or id. */
export const textRef = z.object({ textKind: z.enum(['notes', 'page', 'other']), textId: optional(id) })
export type TextRef = z.output<typeof textRef>

export const markdownBody = z.object({ markdown: prose(tField('The text'), 40_000) })

export const linkNameBody = z.object({ typed: prose(tField('The name'), 140, 'one') })

export const autosaveIds = z.object({ formId: id, resumedId: optional(id) })

/** `saveId` names the values that a form sends, and `sentIds` those that it sent before. Without scripts, both are missing. */
export const saveIds = z.object({
  saveId: optional(id),
  sentIds: idList.transform((ids) => ids?.slice(-100)).optional(),
})
export type SaveIds = z.output<typeof saveIds>

export const autosaveBody = z.object({
  ...markdownBody.shape,
  ...autosaveIds.shape,
  ...saveIds.shape,
  revision: revisionNumber,
  addedIds,
})
export type AutosaveInput = z.output<typeof autosaveBody>
