import type { RootContent } from 'hast'
import { firstWithoutHidden, type Phrase } from '#domains/notes/text/rules-text-matching'
import { takeawaysOf } from './view.ts'
import { firstNoteOf } from './view-first-note.ts'

export type Quote = { text: string; isTakeaway: boolean }

/** A topic's first takeaway, or else its first note. Never one with words that a moderator has `hidden`. */
export function quoteOfTopic(blocks: RootContent[], hidden: readonly Phrase[]): Quote | null {
  const takeaway = firstWithoutHidden(takeawaysOf({ type: 'root', children: blocks }), hidden)
  const text = takeaway || firstNoteOf(blocks, hidden)

  return text ? { text, isTakeaway: Boolean(takeaway) } : null
}
