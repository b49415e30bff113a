import { createHash } from 'node:crypto'
import type { TopicEdit } from '#domains/notes/schema'
import type { SavedNotes } from '#domains/notes/store'
import { identityOf, type TopicText, topicTextsOf } from '#domains/notes/topics/rules-topic-texts'
import { topicTitlesOf } from '#domains/notes/view'
import { keepApart, type MergedText } from '#domains/site/rules-merge-texts'
import { readTextAtRevision } from '#domains/site/store-text-versions'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { withoutHiddenComments } from '#lib/markdown/comments'
import { isTooSlowToParse } from '#lib/markdown/limits'
import type { Rendered } from '#lib/markdown/render'
import { ok, type Result } from '#lib/result'
import { findArrivedSave, mergeTypedWithSavedText } from './autosave-and-history.ts'
import { loadNotesForEditor, saveNotesWithoutEmails } from './commands.ts'
import { versionOwnerOf } from './commands-with-history.ts'
import { readOlderTextFilter } from './queries-private-text.ts'
import { checkMayWriteNotes, checkNoNewReaders } from './rules-saving.ts'
import { mergeWithinTopic, notesAsTyped, notesWithText, textsSentBy, topicGone } from './rules-topic-edits.ts'

// Edits of a single topic, in the review. Each is an edit of the whole notes, and is merged as the editor's is.

export type EditableTopic = TopicText & { id: string }

/** The topics of notes, in the order of their page. */
export function editableTopicsOf(notes: Rendered): EditableTopic[] {
  // A text that is too slow to parse was stored without topics.
  return topicTitlesOf(notes.tree).length > 0 ? topicsWithIdsOf(withoutHiddenComments(notes)) : []
}

export function topicsWithIdsOf(markdown: string): EditableTopic[] {
  const all = topicTextsOf(markdown)
  const idOf = (topic: TopicText) => createHash('sha256').update(identityOf(topic, all)).digest('hex').slice(0, 16)

  return all.map((topic) => ({ ...topic, id: idOf(topic) }))
}

/**
 * Nothing was saved, because both changed the same lines. `base` is the topic's text at `revision`, and `merged` has both
 * edits. `typed` is the whole notes with only this one.
 */
export type TopicConflict = { revision: number; base: string; merged: MergedText; typed: string }

/** Saves a topic's new text or takeaway, along with what others have saved since. Emails no one. Idempotent. */
export async function saveTopic(actor: Actor, eventId: string, edit: TopicEdit): Promise<Result<TopicConflict | null>> {
  const saved = await trySavingTopic(actor, eventId, edit)

  // A save between reading and writing may have been a second press, or of another topic.
  return !saved.ok && saved.failure.code === 'edited-meanwhile' ? trySavingTopic(actor, eventId, edit) : saved
}

async function trySavingTopic(actor: Actor, eventId: string, edit: TopicEdit): Promise<Result<TopicConflict | null>> {
  const meeting = await loadNotesForEditor(db(), actor, eventId)
  if (!meeting.ok) return meeting
  const { notes } = meeting.value
  const { revision } = notes

  const allowed = checkMayWriteNotes(actor, notes.visibility, null)
  if (!allowed.ok) return allowed

  const hasSameReaders = checkNoNewReaders(notes.visibility, edit.seen)
  if (!hasSameReaders.ok) return hasSameReaders

  const merge = await mergeEdit(actor, eventId, notes, await withoutWhatHasLeft(eventId, notes, edit))
  if (!merge.ok) return merge

  const saved = withoutHiddenComments(notes)
  const { typed, merged } = merge.value
  if (merged.overlaps.length === 0)
    return merged.text.trim() === saved.trim()
      ? ok(null)
      : saveNotesWithoutEmails(actor, eventId, { markdown: merged.text, revision, saveId: edit.saveId })

  const topic = editableTopicsOf(notes).find(({ id }) => id === edit.topicId)
  const inTopic = topic && edit.kind === 'text' && mergeWithinTopic(saved, topic, merged)
  return inTopic ? ok({ revision, base: topic.text, merged: inTopic, typed }) : topicGone()
}

/** Erasing someone also changes the versions, so then only the form's `base` tells which of its lines have left the notes. */
async function withoutWhatHasLeft(
  eventId: string,
  { markdown: saved }: SavedNotes,
  edit: TopicEdit,
): Promise<TopicEdit> {
  if (edit.kind !== 'text' || saved.includes(edit.base)) return edit

  const filter = await readOlderTextFilter(db(), eventId, {
    saved,
    versions: [{ markdown: edit.base, fromBoard: false }],
  })
  return { ...edit, base: filter(edit.base).trim(), markdown: filter(edit.markdown).trim() }
}

/** The whole notes with the edit: as `typed` into those that its form was opened on, and `merged` with the saved ones. */
type MergedEdit = { typed: string; merged: MergedText }

async function mergeEdit(
  actor: Actor,
  eventId: string,
  notes: SavedNotes,
  edit: TopicEdit,
): Promise<Result<MergedEdit>> {
  const { revision = notes.revision } = edit
  const opened = revision < notes.revision ? await readOpenedTopic(eventId, notes, revision, edit.topicId) : null
  if (!opened) return editSavedNotes(notes, edit)
  // The draft of a board that was reopened.
  if (notes.markdown === '') return topicGone()

  const typed = notesAsTyped(opened.markdown, opened.topic, edit)
  if (!typed.ok) return typed

  const ref = { textKind: 'notes', textId: eventId } as const
  const sentTexts = textsSentBy(edit)
  const arrived = await findArrivedSave(actor, ref, { sentIds: Object.keys(sentTexts) })
  const basis =
    arrived && arrived.revision > revision
      ? {
          revision: arrived.revision,
          sent: notesWithText(opened.markdown, opened.topic, edit.kind, sentTexts[arrived.id] ?? ''),
        }
      : { revision }

  const merge = await mergeTypedWithSavedText(actor, ref, { ...basis, markdown: typed.value })
  if (!merge.ok) return merge
  return ok({ typed: typed.value, merged: { text: merge.value.markdown, overlaps: merge.value.overlaps } })
}

/** Null if that version is no longer stored. */
async function readOpenedTopic(eventId: string, notes: SavedNotes, revision: number, topicId: string) {
  const version = await readTextAtRevision(db(), versionOwnerOf(eventId), revision)
  if (!version || isTooSlowToParse(version.markdown)) return null

  const markdown = version.markdown === notes.markdown ? withoutHiddenComments(notes) : version.markdown
  const topic = topicsWithIdsOf(markdown).find(({ id }) => id === topicId)
  return topic ? { markdown, topic } : null
}

/** For an edit of the current revision, or of an unknown one. If the topic has changed, no one knows who changed what. */
function editSavedNotes(notes: SavedNotes, edit: TopicEdit): Result<MergedEdit> {
  const saved = withoutHiddenComments(notes)
  const topics = editableTopicsOf(notes)
  const topic = topics.find(({ id }) => id === edit.topicId)
  const isSaved = edit.kind === 'text' && (topic ? [topic] : topics).some(({ text }) => text === edit.markdown)
  if (isSaved) return ok({ typed: saved, merged: { text: saved, overlaps: [] } })
  if (!topic) return topicGone()

  const typed = notesAsTyped(saved, topic, edit)
  if (!typed.ok) return typed

  const hasChanged = edit.kind === 'text' && edit.base !== topic.text
  const merged = hasChanged ? keepApart(saved, typed.value) : { text: typed.value, overlaps: [] }
  return ok({ typed: typed.value, merged })
}
