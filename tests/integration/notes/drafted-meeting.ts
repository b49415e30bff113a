import { saveNotesDraft } from '#domains/notes/editing/commands'
import { getNotesForEditor } from '#domains/notes/queries'
import { db } from '#lib/db/client'
import { accepted, aMember, aTopic, joins, run } from '#tests/integration/support/board'
import { aRecentMeeting } from '#tests/integration/support/closed-meeting'
import { reused } from '#tests/integration/support/reused'
import { runDueJobs } from '#tests/support/community/due-jobs'

type Command = Parameters<typeof run>[2]
type Meeting = Awaited<ReturnType<typeof aRecentMeeting>>

/** Sends commands to the board, by default Olga's, and runs their jobs. */
function senderTo({ eventId, olga }: Meeting) {
  return async (command: Command, who = olga) => {
    accepted(await run(who.claim, eventId, command))
    await runDueJobs()
  }
}

const aDiscussionOfRooms = reused(async () => {
  const meeting = await aRecentMeeting()
  const { eventId, olga } = meeting
  const zora = await aMember('Zora')
  for (const person of [olga, zora]) await joins(person, eventId)
  const [rooms, fraud] = [await aTopic(olga.claim, eventId, 'Rooms'), await aTopic(zora.claim, eventId, 'Fraud')]
  const { id: zoraId } = await db().participant.findFirstOrThrow({ where: { name: 'Zora' } })

  const send = senderTo(meeting)
  await send({ type: 'set-phase', phase: 'discussing' })
  await send({ type: 'start-topic', topicId: rooms })
  await send({ type: 'add-line', topicId: rooms, kind: 'action', text: 'Book the room', ownerId: zoraId })
  return { ...meeting, zora, zoraId, rooms, fraud }
})

/**
 * An open board with the topics Rooms and Fraud. Rooms is being discussed, and has an action for Zora. Each step runs its jobs.
 */
export async function aRunningMeeting() {
  return withSteps(await aDiscussionOfRooms())
}

/** The same after further steps, which the tests of a file share. */
export function reusedMeetingAfter(
  steps: (meeting: RunningMeeting) => Promise<unknown>,
): () => Promise<RunningMeeting> {
  const afterSteps = reused(async () => {
    const meeting = await aDiscussionOfRooms()
    await steps(withSteps(meeting))
    return meeting
  })
  return async () => withSteps(await afterSteps())
}

type RunningMeeting = ReturnType<typeof withSteps>

function withSteps(meeting: Awaited<ReturnType<typeof aDiscussionOfRooms>>) {
  const { eventId, organizer } = meeting
  const send = senderTo(meeting)
  const organizerActor = async () => accepted(await getNotesForEditor(organizer, eventId))
  const notes = () => db().notes.findUniqueOrThrow({ where: { eventId } })
  const lastAct = () => db().boardAct.findFirstOrThrow({ where: { undone: false }, orderBy: { position: 'desc' } })
  return {
    ...{ ...meeting, send, organizerActor, notes },
    close: () => send({ type: 'set-phase', phase: 'closed' }),
    undo: async () => send({ type: 'undo', actId: (await lastAct()).id }),
    draft: async () => (await notes()).markdown,
    save: async (markdown: string) =>
      accepted(
        await saveNotesDraft(organizer, eventId, { markdown: markdown.trim(), revision: (await notes()).revision }),
      ),
  }
}
