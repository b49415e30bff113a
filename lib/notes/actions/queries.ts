import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { lruCache } from '#lib/lru'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { actionsIn } from './rules.ts'
import type { OpenAction } from './schema.ts'
import { readRecentNotes } from './store.ts'

const maxActions = 50

// A cache of open actions by Markdown text. Every board visit reads the same few notes, and parsing them would cost
// more than the rest of the page.
const parsed = lruCache<string[]>(200)

function openActionsIn(markdown: string): string[] {
  return parsed(markdown, () => [...new Set(actionsIn(markdown).flatMap(({ text, done }) => (done ? [] : text)))])
}

async function listOpenActionsBefore(before: Date, withDrafts: boolean): Promise<OpenAction[]> {
  const notes = await readRecentNotes(db(), before, withDrafts)
  return notes
    .flatMap(({ markdown, tree, ...event }) =>
      openActionsIn(tree ? withoutHiddenComments({ markdown, tree }) : markdown).map((text) => ({ text, event })),
    )
    .slice(0, maxActions)
}

/** The open actions of the last year, latest event first. Organizers also get those of drafts. */
export async function getOpenActions(actor: Actor): Promise<OpenAction[]> {
  return listOpenActionsBefore(new Date(), isOrganizer(actor))
}

/** The open actions to show on an event's board: those in published notes of the 12 months before the event. */
export async function getActionsForBoard(_actor: Actor, { startsAt }: { startsAt: string }): Promise<OpenAction[]> {
  return listOpenActionsBefore(new Date(startsAt), false)
}
