import { editableTopicsOf, saveTopic } from '#domains/notes/editing/topic-edits'
import { getNotesForEditor } from '#domains/notes/queries'
import type { Actor } from '#lib/auth/actor'
import { newId } from '#lib/ids'
import { valued } from '#tests/support/community/factories'

/** A topic as the review shows it now, with its two forms. They hear no answer, so each further save is a retry. */
export async function openTopic(actor: Actor, eventId: string, at: number) {
  const { notes } = valued(await getNotesForEditor(actor, eventId))
  const topic = notes && editableTopicsOf(notes).at(at)
  if (!topic) throw new Error(`The notes have no topic ${at}`)

  const place = { topicId: topic.id, seen: notes.visibility, revision: notes.revision }
  const idsOf = { text: new Map<string, string>(), takeaway: new Map<string, string>() }

  function sending(kind: keyof typeof idsOf, text: string) {
    const sentTexts = Object.fromEntries(idsOf[kind].entries().map(([sent, id]) => [id, sent]))
    return { ...place, sentTexts, saveId: idsOf[kind].getOrInsert(text, newId()) }
  }

  return {
    text: topic.text,
    place,
    save: (markdown: string) =>
      saveTopic(actor, eventId, { ...sending('text', markdown), kind: 'text', base: topic.text, markdown }),
    addTakeaway: (takeaway: string) =>
      saveTopic(actor, eventId, { ...sending('takeaway', takeaway), kind: 'takeaway', takeaway }),
  }
}
