import { z } from 'zod'
import { findActionItems } from '#domains/notes/topics/rules-action-items'
import type { Outcome } from '#domains/notes/topics/view-outcomes'
import { checkbox, id } from '#lib/text/schemas'

/**
 * Returns the Markdown with the actions of this text marked as done or open: those of `topic` if it has any, or else all.
 * An empty `topic` is the whole event. Null if there is no such action.
 */
export function withActionDone(markdown: string, text: string, done: boolean, topic?: string): string | null {
  const same = findActionItems(markdown).filter((action) => action.text === text)
  if (same.length === 0) return null

  const ofTopic = same.filter((action) => (action.topic ?? '') === topic)
  // Edit from the end, so that an inserted checkbox doesn't shift the remaining offsets.
  return (ofTopic.length > 0 ? ofTopic : same)
    .filter((action) => action.done !== done)
    .reduceRight(
      (before, { at, box }) =>
        box === null
          ? `${before.slice(0, at)}[x] ${before.slice(at)}`
          : before.slice(0, box) + (done ? 'x' : ' ') + before.slice(box + 1),
      markdown,
    )
}

export type OpenAction = Outcome & { event: { id: string; slug: string; title: string; date: string } }

/** A request to mark an action as done or open. Its text and topic identify it, because the notes may have been edited. */
export const actionChange = z.object({
  eventId: id,
  text: z.string().max(40_000),
  topic: z.string().max(40_000).optional(),
  done: checkbox,
})

export type ActionChange = z.output<typeof actionChange>
