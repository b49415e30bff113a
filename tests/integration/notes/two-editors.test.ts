import * as fc from 'fast-check'
import { it } from 'vitest'
import { findArrivedSave, mergeTypedWithSavedText } from '#domains/notes/editing/autosave-and-history'
import { saveNotesDraft } from '#domains/notes/editing/commands'
import { editableTopicsOf, saveTopic } from '#domains/notes/editing/topic-edits'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aRunningMeeting } from '#tests/integration/notes/drafted-meeting'
import { valued } from '#tests/support/community/factories'
import { firstNotes, type NotesSite, playEditors, turns } from '#tests/support/text/two-editors'

// A few runs through the commands. tests/unit/editor/two-editors.slow.test.ts has many through their rules.

it('keeps each line under its topic, and cut lines cut, whatever two editors do', { timeout: 120_000 }, async () => {
  const { eventId, organizer, moderator, close, save, notes } = await aRunningMeeting()
  const ref = { textKind: 'notes', textId: eventId } as const
  const editors = [organizer, moderator] as const
  await close()

  const site: NotesSite = {
    read: notes,
    readTopics: async () => editableTopicsOf(renderMarkdownOrThrow((await notes()).markdown)),
    async saveNotes(who, sent) {
      const arrived = await findArrivedSave(editors[who], ref, sent)
      const typed = { ...sent, revision: Math.max(sent.revision, arrived?.revision ?? 0) }
      if ((await saveNotesDraft(editors[who], eventId, typed)).ok) return 'saved'

      const { markdown: text, overlaps } = valued(await mergeTypedWithSavedText(editors[who], ref, typed))
      return { revision: (await notes()).revision, merged: { text, overlaps } }
    },
    async saveTopic(who, edit) {
      const saved = await saveTopic(editors[who], eventId, edit)
      if (!saved.ok && saved.failure.code === 'topic-gone') return 'refused'
      return valued(saved) ?? 'saved'
    },
  }

  await fc.assert(
    fc.asyncProperty(turns, async (all) => {
      await save(firstNotes)
      await playEditors(site, all)
    }),
    { numRuns: 15, endOnFailure: true },
  )
})
