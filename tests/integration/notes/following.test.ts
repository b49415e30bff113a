import { expect, it } from 'vitest'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { setPrivacy } from '#domains/board/privacy'
import { draftNotesFromBoard, updateNotesDraft } from '#domains/notes/editing/commands-draft-from-board'
import { textOfMissingItem, withMissingItems } from '#domains/notes/text/rules-missing-board-items'
import { savePersonNameAndTimeZone } from '#domains/people/person/store'
import { db, transaction } from '#lib/db/client'
import { aRunningMeeting } from '#tests/integration/notes/drafted-meeting'
import { accepted, run } from '#tests/integration/support/board'
import { deliver, jobs, mailbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { fromNow, hour } from '#tests/support/community/factories'

type Meeting = Awaited<ReturnType<typeof aRunningMeeting>>

const changes: Record<string, [gone: string, (meeting: Meeting) => Promise<unknown>]> = {
  'a hidden topic': ['Fraud', ({ send, fraud }) => send({ type: 'hide', what: 'topic', targetId: fraud })],
  'a dropped topic': ['Fraud', ({ send, fraud }) => send({ type: 'drop-topic', topicId: fraud })],
  'a name hidden on the board': [
    'Zora',
    ({ send, zoraId }) => send({ type: 'hide', what: 'person', targetId: zoraId }),
  ],
  'a name hidden on the site': [
    'Zora',
    ({ organizer, zora }) => setNameHiddenOnAllBoards(organizer, { personId: zora.personId, hidden: true }),
  ],
  'a member’s new name': [
    'Zora',
    ({ zora }) => transaction((tx) => savePersonNameAndTimeZone(tx, zora.personId, { name: 'Quill' })),
  ],
  'the Chatham House Rule': [
    'Zora',
    ({ eventId }) => transaction((tx) => setPrivacy(tx, eventId, { chathamHouse: true })),
  ],
}

it.each(Object.entries(changes))('drafts the notes of a closed board again after %s', async (_name, [gone, change]) => {
  const meeting = await aRunningMeeting()
  await meeting.close()
  expect(await meeting.draft()).toContain(gone)
  await change(meeting)
  await runDueJobs()
  expect(await meeting.draft()).not.toContain(gone)
  expect(await meeting.draft()).toContain('Book the room')
})

it('enqueues nothing for a rating', async () => {
  const { eventId, zora, close } = await aRunningMeeting()
  await close()
  const before = await jobs()
  accepted(await run(zora.claim, eventId, { type: 'rate', value: 4 }))
  expect(await jobs()).toEqual(before)
})

it('keeps a dropped topic that has notes', async () => {
  const { rooms, zora, send, close, draft } = await aRunningMeeting()
  await send({ type: 'park-topic', topicId: rooms })
  await close()
  await send({ type: 'drop-topic', topicId: null })
  await send({ type: 'set-takeaway', text: 'A good hour' }, zora)
  expect(await draft()).toContain('Book the room')
  expect(await draft()).not.toContain('Fraud')
})

async function subjectsFor({ olga }: Meeting): Promise<string[]> {
  await deliver()
  const { email } = await db().person.findUniqueOrThrow({ where: { id: olga.personId } })
  return (await mailbox(email)).map(({ subject }) => subject)
}

it('has no draft while the board is open again, and emails the next one', async () => {
  const meeting = await aRunningMeeting()
  const { fraud, send, close, undo, draft } = meeting
  await close()
  await undo()
  expect(await draft()).toBe('')
  await send({ type: 'hide', what: 'topic', targetId: fraud })
  await close()
  expect(await draft()).toMatch(/^(?!.*Fraud).*Book the room/s)
  expect(await subjectsFor(meeting)).toEqual(Array(2).fill('Draft of the notes: Coffee Chat'))
})

it('drops the email if the board is opened again before it is sent', async () => {
  const meeting = await aRunningMeeting()
  accepted(await run(meeting.olga.claim, meeting.eventId, { type: 'set-phase', phase: 'closed' }))
  await draftNotesFromBoard(meeting.eventId)
  const { id: actId } = await db().boardAct.findFirstOrThrow({ orderBy: { position: 'desc' } })
  accepted(await run(meeting.olga.claim, meeting.eventId, { type: 'undo', actId }))
  await updateNotesDraft(meeting.eventId)
  expect(await subjectsFor(meeting)).toEqual([])
})

it('emails no draft of a board that was closed before its event, but that of the real close', async () => {
  const meeting = await aRunningMeeting()
  const moveTo = (start: number) =>
    db().event.updateMany({ data: { startsAt: fromNow(start), endsAt: fromNow(start + hour) } })
  await moveTo(hour)
  await meeting.close()
  expect(await meeting.draft()).toContain('Book the room')
  expect(await subjectsFor(meeting)).toEqual([])
  await meeting.undo()
  await moveTo(-hour / 2)
  await meeting.close()
  expect(await subjectsFor(meeting)).toEqual(['Draft of the notes: Coffee Chat'])
})

it('warns of a name that was hidden after someone saved it', async () => {
  const { zoraId, send, close, save, organizerActor: organizer } = await aRunningMeeting()
  await close()
  await save('Thanks, Zoran')
  await send({ type: 'hide', what: 'person', targetId: zoraId })
  expect((await organizer()).hiddenWords).toEqual([])
  await save('Thanks, Zora')
  expect((await organizer()).hiddenWords).toEqual(['Zora'])
})

it('offers what the board has to notes that were saved before it closed, and emails no claim of a draft', async () => {
  const meeting = await aRunningMeeting()
  const { eventId, close, save, organizerActor: organizer, draft } = meeting
  await db().notes.create({
    data: { eventId, markdown: '', tree: { type: 'root', children: [] }, fromBoard: true, takenIds: [] },
  })
  await save('Twelve people came.')
  expect((await organizer()).missing).toEqual([])
  await close()
  const { missing } = await organizer()
  expect(missing.map(textOfMissingItem)).toEqual(['Rooms', 'Book the room', 'Fraud'])
  expect(await subjectsFor(meeting)).toEqual(['Add to the notes: Coffee Chat'])
  await save(withMissingItems(await draft(), missing))
  expect(await draft()).toMatch(/^Twelve people came\.\n\n## Rooms.*Book the room \(Zora\)/s)
  expect((await organizer()).missing).toEqual([])
})
