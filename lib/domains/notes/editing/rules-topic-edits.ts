import type { TopicEdit } from '#domains/notes/schema'
import {
  keepsOtherParts,
  sliceWithout,
  type TopicText,
  withTopicText,
  withTypedTakeaway,
} from '#domains/notes/topics/rules-topic-texts'
import { type MergedText, type Overlap, withMyLines } from '#domains/site/rules-merge-texts'
import { linesOf } from '#domains/site/rules-text-versions'
import { renderMarkdown } from '#lib/markdown/render'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { invalidText } from './rules-saving.ts'

// From a topic's field to the whole notes, and back.

const textOf = (edit: TopicEdit): string => (edit.kind === 'text' ? edit.markdown : edit.takeaway)

/** The text of each save that may have arrived without an answer. This one may be a retry. */
export function textsSentBy(edit: TopicEdit): Record<string, string> {
  return { ...edit.sentTexts, ...(edit.saveId && { [edit.saveId]: textOf(edit) }) }
}

export function notesWithText(opened: string, topic: TopicText, kind: TopicEdit['kind'], text: string): string {
  return withTopicText(opened, topic, kind === 'text' ? text : withTypedTakeaway(topic, text))
}

/** The notes that a form was opened on, with its edit. Refuses one that changes more than its topic. */
export function notesAsTyped(opened: string, topic: TopicText, edit: TopicEdit): Result<string> {
  const typed = notesWithText(opened, topic, edit.kind, textOf(edit))
  const withinLimits = renderMarkdown(typed)
  if (!withinLimits.ok) return withinLimits
  if (keepsOtherParts(opened, topic, typed)) return ok(typed)

  return invalidText(
    'spills-over',
    t('That would change other parts of the notes. Check its headings and code blocks.'),
  )
}

/** A merge of the whole notes, as the field of a saved topic shows it. Null if it changes anything outside that topic. */
export function mergeWithinTopic(saved: string, topic: TopicText, merged: MergedText): MergedText | null {
  const text = fieldIn(merged.text, saved, topic)
  if (text === null) return null

  const mine = merged.overlaps.map((overlap) => fieldIn(withMyLines(merged.text, overlap), saved, topic))
  if (!mine.every((one) => one !== null)) return null

  return { text, overlaps: mine.filter((one) => one !== text).map((one) => overlapBetween(text, one)) }
}

/** What `notes` have in the place of a saved topic, if all else is as saved. */
function fieldIn(notes: string, saved: string, topic: TopicText): string | null {
  const all = notes.trim()
  const before = saved.slice(0, topic.from).trimStart()
  const after = saved.slice(topic.to).trimEnd()
  if (!all.startsWith(before) || !all.endsWith(after)) return null

  const part = all.slice(before.length, all.length - after.length)
  const definitions = topic.definitions
    .map(({ text }) => ({ from: part.lastIndexOf(text), to: part.lastIndexOf(text) + text.length }))
    .toSorted((one, other) => one.from - other.from)
  return sliceWithout(part, { from: 0, to: part.length }, definitions).trim()
}

function overlapBetween(text: string, withMine: string): Overlap {
  const saved = linesOf(text)
  const mine = linesOf(withMine)
  const at = countEqual(saved, mine)
  const atEnd = countEqual(saved.slice(at).toReversed(), mine.slice(at).toReversed())

  return { at, saved: saved.slice(at, saved.length - atEnd), mine: mine.slice(at, mine.length - atEnd) }
}

function countEqual(one: readonly string[], other: readonly string[]): number {
  const first = one.findIndex((line, at) => line !== other[at])
  return first < 0 ? one.length : first
}

export const topicGone = (): Result<never> =>
  fail('conflict', 'topic-gone', t('This topic was just changed or removed. Copy your text, and start over.'))
