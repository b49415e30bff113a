import { publishNotes, saveNotes } from '#domains/notes/editing/commands'
import type { NotesInput } from '#domains/notes/schema'
import { newOffersOf } from '#domains/notes/text/rules-board-offers'
import { textOfMissingItem } from '#domains/notes/text/rules-missing-board-items'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { accepted } from '#tests/integration/support/board'
import { reusedMeetingAfter } from './drafted-meeting.ts'

export const typos = {
  takeaway: ['i am quiting my job at Globex', 'I am quitting my job at Globex.'],
  note: ['teh celar is to damp', 'The cellar is too damp'],
  topic: ['Fraud', 'Frauds'],
} as const

const aClosedBoard = reusedMeetingAfter(async ({ zora, rooms, fraud, send, close }) => {
  await send({ type: 'add-line', topicId: rooms, kind: 'note', text: typos.note[0] }, zora)
  await send({ type: 'add-line', topicId: fraud, kind: 'note', text: 'Ask an auditor' })
  await close()
  await send({ type: 'set-takeaway', text: typos.takeaway[0] }, zora)
})

export const withTyposMended = (markdown: string) =>
  Object.values(typos).reduce((text, [typed, mended]) => text.replace(typed, mended), markdown)

/** A closed board on which Zora has a topic, a note and a takeaway, all with typos, and an action. Olga wrote below her topic. */
export async function aDraftWithTypos() {
  const meeting = await aClosedBoard()
  const { eventId, organizer, zora, notes, draft, organizerActor } = meeting

  const write = async (command: typeof saveNotes, change: Partial<NotesInput> = {}) => {
    const { markdown, revision } = await notes()
    return command(organizer, eventId, { markdown, revision, ...change })
  }
  const writing = (command: typeof saveNotes) => async (edit: (markdown: string) => string) =>
    accepted(await write(command, { markdown: edit(await draft()).trim() }))
  const offers = async () => {
    const { missing } = await organizerActor()
    const fresh = newOffersOf(await draft(), missing)
    const leftOut = missing.filter((offer) => !fresh.includes(offer))
    return { fresh: fresh.map(textOfMissingItem), leftOut: leftOut.map(textOfMissingItem) }
  }
  const erase = async (words: boolean) => {
    const { id: personId, email } = await db().person.findUniqueOrThrow({ where: { id: zora.personId } })
    accepted(await deletePersonAsOrganizer(organizer, { personId, email, words }))
  }
  const { id: noteId } = await db().line.findFirstOrThrow({ where: { text: typos.note[0] } })

  const ref = { textKind: 'notes', textId: eventId } as const
  return { ...meeting, ref, noteId, write, offers, erase, edit: writing(saveNotes), publish: writing(publishNotes) }
}

export type DraftWithTypos = Awaited<ReturnType<typeof aDraftWithTypos>>

/** All that the site stores of notes, with their versions and the search. */
export const storedNotes = async () =>
  JSON.stringify([
    await db().notes.findMany(),
    await db().notesTopic.findMany(),
    await db().searchItem.findMany({ select: { title: true, body: true } }),
    await db().textVersion.findMany(),
  ])
