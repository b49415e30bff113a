import * as fc from 'fast-check'
import { it } from 'vitest'
import { mergeWithinTopic, notesWithText, textsSentBy } from '#domains/notes/editing/rules-topic-edits'
import { topicsWithIdsOf } from '#domains/notes/editing/topic-edits'
import { mergeTexts } from '#domains/site/rules-merge-texts'
import { firstNotes, type NotesSite, playEditors, turns } from '#tests/support/text/two-editors'

/** The rules that save notes, with a list in place of the database. A version's index is its revision. */
function aSite(): NotesSite {
  const versions = [{ markdown: firstNotes, id: '' }]
  const textAt = (revision: number) => versions.at(revision)?.markdown ?? ''
  const read = () => ({ markdown: textAt(-1), revision: versions.length - 1 })
  const topicAt = (revision: number, topicId: string) =>
    topicsWithIdsOf(textAt(revision)).find(({ id }) => id === topicId)
  const latestOf = (revision: number, ids: string[]) =>
    Math.max(
      revision,
      versions.findLastIndex(({ id }) => ids.includes(id)),
    )

  function merge(revision: number, typed: string, base = textAt(revision)) {
    const between = versions.slice(revision + 1).map(({ markdown }) => markdown)
    return mergeTexts(base, textAt(-1), typed, between)
  }

  function save(markdown: string, id = '') {
    if (!versions.some((one) => one.id === id)) versions.push({ markdown: markdown.trim(), id })
    return 'saved' as const
  }

  return {
    read: async () => read(),
    readTopics: async () => topicsWithIdsOf(textAt(-1)),
    async saveNotes(_who, { markdown, revision, saveId, sentIds }) {
      const basis = latestOf(revision, [...sentIds, saveId])
      return basis === read().revision ? save(markdown, saveId) : { ...read(), merged: merge(basis, markdown) }
    },
    async saveTopic(_who, edit) {
      const { revision = 0, topicId, saveId = '' } = edit
      const sent = textsSentBy(edit)
      const opened = topicAt(revision, topicId)
      if (!opened) throw new Error('The form was opened on no topic')

      const notesOf = (id = '') => notesWithText(textAt(revision), opened, edit.kind, sent[id] ?? '')
      const basis = latestOf(revision, Object.keys(sent))
      const merged = merge(basis, notesOf(saveId), basis > revision ? notesOf(versions[basis]?.id) : undefined)
      if (merged.overlaps.length === 0) return merged.text === textAt(-1) ? 'saved' : save(merged.text, saveId)

      const topic = topicAt(-1, topicId)
      const inTopic = topic && edit.kind === 'text' && mergeWithinTopic(textAt(-1), topic, merged)
      return inTopic ? { ...read(), base: topic.text, merged: inTopic } : 'refused'
    },
  }
}

it('keeps each line under its topic, and cut lines cut, whatever two editors do', { timeout: 120_000 }, async () => {
  await fc.assert(
    fc.asyncProperty(turns, (all) => playEditors(aSite(), all)),
    { numRuns: 300 },
  )
})
