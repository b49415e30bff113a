import { createHash } from 'node:crypto'
import { readNameFilter } from '#domains/notes/owner-names'
import type { TopicEdit } from '#domains/notes/schema'
import {
  identityOf,
  keepsOtherParts,
  type TopicText,
  topicTextsOf,
  withTopicText,
  withTypedTakeaway,
} from '#domains/notes/topics/rules-topic-texts'
import { topicTitlesOf } from '#domains/notes/view'
import { type MergedText, mergeTexts } from '#domains/site/rules-merge-texts'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { type Rendered, renderMarkdown } from '#lib/markdown/render'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { loadNotesForEditor, saveNotesWithoutEmails } from './commands.ts'
import { checkMayWriteNotes, checkNoNewReaders, invalidText } from './rules-saving.ts'

// Edits of a single topic, in the review.

export type EditableTopic = TopicText & { id: string }

/** The topics of notes, in the order of their page. */
export function editableTopicsOf(notes: Rendered): EditableTopic[] {
  // A text that is too slow to parse was stored without topics.
  const all = topicTitlesOf(notes.tree).length > 0 ? topicTextsOf(withoutHiddenComments(notes)) : []
  const idOf = (topic: TopicText) => createHash('sha256').update(identityOf(topic, all)).digest('hex').slice(0, 16)

  return all.map((topic) => ({ ...topic, id: idOf(topic) }))
}

/** Nothing was saved, because the topic has changed. `base` is its text now, and `merged` has both edits. */
export type TopicConflict = { base: string; merged: MergedText }

/** Saves a topic's new text or takeaway, and leaves the rest of the notes as it is now. Emails no one. Idempotent. */
export async function saveTopic(actor: Actor, eventId: string, edit: TopicEdit): Promise<Result<TopicConflict | null>> {
  const saved = await trySavingTopic(actor, eventId, edit)

  // A save between reading and writing may have been a second press, or of another topic.
  return !saved.ok && saved.failure.code === 'edited-meanwhile' ? trySavingTopic(actor, eventId, edit) : saved
}

async function trySavingTopic(actor: Actor, eventId: string, edit: TopicEdit): Promise<Result<TopicConflict | null>> {
  const meeting = await loadNotesForEditor(db(), actor, eventId)
  if (!meeting.ok) return meeting
  const { notes } = meeting.value

  const allowed = checkMayWriteNotes(actor, notes.visibility, null)
  if (!allowed.ok) return allowed

  const hasSameReaders = checkNoNewReaders(notes.visibility, edit.seen)
  if (!hasSameReaders.ok) return hasSameReaders

  const topics = editableTopicsOf(notes)
  const topic = topics.find(({ id }) => id === edit.topicId)
  if (!topic) return edit.kind === 'text' && topics.some(({ text }) => text === edit.markdown) ? ok(null) : topicGone()

  const { base, text } = await textsOfEdit(eventId, topic, edit)
  if (text === topic.text) return ok(null)
  if (base !== topic.text) return ok({ base: topic.text, merged: mergeTexts(base, topic.text, text) })

  const markdown = replaceTopic(withoutHiddenComments(notes), topic, text)
  if (!markdown.ok) return markdown

  return saveNotesWithoutEmails(actor, eventId, { markdown: markdown.value, revision: notes.revision })
}

/** The topic's text before and after an edit. A form that was open while someone was erased still has their name in both. */
async function textsOfEdit(
  eventId: string,
  topic: TopicText,
  edit: TopicEdit,
): Promise<{ base: string; text: string }> {
  if (edit.kind === 'takeaway') return { base: topic.text, text: withTypedTakeaway(topic, edit.takeaway) }
  if (edit.base === topic.text) return { base: edit.base, text: edit.markdown }

  const withoutNames = await readNameFilter(db(), eventId)
  return { base: withoutNames(edit.base), text: withoutNames(edit.markdown) }
}

function replaceTopic(before: string, topic: TopicText, text: string): Result<string> {
  const after = withTopicText(before, topic, text)
  const withinLimits = renderMarkdown(after)
  if (!withinLimits.ok) return withinLimits
  if (keepsOtherParts(before, topic, after)) return ok(after)

  return invalidText(
    'spills-over',
    t('That would change other parts of the notes. Check its headings and code blocks.'),
  )
}

const topicGone = () =>
  fail('conflict', 'topic-gone', t('This topic was just changed or removed. Copy your text, then reload the page.'))
