import { saveNotesDraft } from '#domains/notes/editing/commands'
import { getNotesForEditor } from '#domains/notes/queries'
import { db } from '#lib/db/client'
import { accepted, aMember, aTopic, joins, run } from '#tests/integration/support/board'
import { aRecentMeeting } from '#tests/integration/support/closed-meeting'
import { runDueJobs } from '#tests/support/community/due-jobs'

/** An open board with the topics Rooms and Fraud. Rooms is being discussed, and has an action for Zora. Each step runs its jobs. */
export async function aRunningMeeting() {
  const meeting = await aRecentMeeting()
  const { eventId, olga, organizer } = meeting
  const zora = await aMember('Zora')
  for (const person of [olga, zora]) await joins(person, eventId)
  const [rooms, fraud] = [await aTopic(olga.claim, eventId, 'Rooms'), await aTopic(zora.claim, eventId, 'Fraud')]
  const { id: zoraId } = await db().participant.findFirstOrThrow({ where: { name: 'Zora' } })
  const send = async (command: Parameters<typeof run>[2], who = olga) => {
    accepted(await run(who.claim, eventId, command))
    await runDueJobs()
  }
  await send({ type: 'set-phase', phase: 'discussing' })
  await send({ type: 'start-topic', topicId: rooms })
  await send({ type: 'add-line', topicId: rooms, kind: 'action', text: 'Book the room', ownerId: zoraId })
  const organizerActor = async () => accepted(await getNotesForEditor(organizer, eventId))
  const notes = () => db().notes.findUniqueOrThrow({ where: { eventId } })
  const lastAct = () => db().boardAct.findFirstOrThrow({ where: { undone: false }, orderBy: { position: 'desc' } })
  return {
    ...{ ...meeting, zora, zoraId, rooms, fraud, send, organizerActor, notes },
    close: () => send({ type: 'set-phase', phase: 'closed' }),
    undo: async () => send({ type: 'undo', actId: (await lastAct()).id }),
    draft: async () => (await notes()).markdown,
    save: async (markdown: string) =>
      accepted(
        await saveNotesDraft(organizer, eventId, { markdown: markdown.trim(), revision: (await notes()).revision }),
      ),
  }
}
