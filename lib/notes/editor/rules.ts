import { type BoardNotes, carriedOver, draftMarkdown, groups } from '../rules.ts'
import { quotedIn } from '../rules-quotes.ts'

/** Leaves lines out of the earlier texts of notes. Lines that the saved notes still have always stay. */
export type Withdrawn = {
  /** For what an editor is typing: without the lines of earlier drafts that the board no longer has. */
  fromTyped: (markdown: string) => string
  /** For versions: also without any line that quotes what a moderator has hidden. */
  fromVersion: (markdown: string) => string
}

/** Editors may write below these, so they stay. */
const headings = [carriedOver, ...groups.map(({ heading }) => heading)].flatMap((title) => [
  `## ${title}`,
  `### ${title}`,
])

/** A line of a draft without votes and time, which change although its words stay. */
const wordsOf = (line: string) => line.trim().replace(/ \([\d,]+ votes?\)$|^\*[\d,]+ votes?, .*\*$/, '')

const wordsIn = (texts: readonly string[]) => new Set(texts.flatMap((text) => text.split('\n').map(wordsOf)))

/** Finds what was hidden, taken back or renamed on a board since it made its earlier `drafts`. */
export function withdrawnFrom(
  { topics, closing }: BoardNotes,
  { drafts, hidden, saved }: { drafts: readonly string[]; hidden: readonly string[]; saved: string },
): Withdrawn {
  // A topic keeps its lines if it is discussed later, or no longer counts as discussed.
  const now = [1, null].map((discussedOrder) =>
    draftMarkdown(
      topics.map((topic) => ({ ...topic, discussedOrder })),
      { longest: Number.POSITIVE_INFINITY, links: true },
      closing,
    ),
  )
  const [current, drafted] = [wordsIn([saved, ...now, ...headings, '']), wordsIn(drafts)]
  const without = (isGone: (words: string) => boolean) => (markdown: string) =>
    markdown
      .split('\n')
      .filter((line) => current.has(wordsOf(line)) || !isGone(wordsOf(line)))
      .join('\n')
  return {
    fromTyped: without((words) => drafted.has(words)),
    fromVersion: (markdown) => {
      const quoted = quotedIn(markdown, hidden)
      return without((words) => drafted.has(words) || quotedIn(words, quoted).length > 0)(markdown)
    },
  }
}
