import { expect, it } from 'vitest'
import { autosaveText } from '#domains/notes/editing/autosave-and-history'
import { saveNotes } from '#domains/notes/editing/commands'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { autosaveBody } from '#domains/notes/editing/rules'
import { newOffersOf } from '#domains/notes/text/rules-board-offers'
import { textOfMissingItem } from '#domains/notes/text/rules-missing-board-items'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { outbox } from '#tests/integration/support/mails'
import { valued } from '#tests/support/community/factories'
import { aRunningMeeting, reusedMeetingAfter } from './drafted-meeting.ts'

const secret = 'Our office closes in May.'

/** The board is closed, and an editor has cut `secret` from its draft. */
const aMeetingWithCut = reusedMeetingAfter(async (meeting) => {
  await meeting.send({ type: 'add-line', topicId: meeting.rooms, kind: 'note', text: secret })
  await meeting.close()
  await meeting.save((await meeting.draft()).replace(`- ${secret}`, ''))
})

async function afterACut() {
  const meeting = await aMeetingWithCut()

  const offers = async () => {
    const { missing } = await meeting.organizerActor()
    const fresh = newOffersOf(await meeting.draft(), missing)
    const leftOut = missing.filter((offer) => !fresh.includes(offer))
    return { fresh: fresh.map(textOfMissingItem), leftOut: leftOut.map(textOfMissingItem) }
  }
  const addTakeaway = (text: string) => meeting.send({ type: 'add-topic-takeaway', topicId: meeting.rooms, text })
  return { ...meeting, offers, addTakeaway }
}

it('offers a late takeaway as new, until it was added and cut again', async () => {
  const { offers, addTakeaway, draft, save } = await afterACut()
  await addTakeaway('Book it early')
  expect(await offers()).toEqual({ fresh: ['Book it early'], leftOut: [secret] })

  const without = await draft()
  await save(`${without}\n\n- Book it early`)
  await save(without)

  expect(await offers()).toEqual({ fresh: [], leftOut: [secret, 'Book it early'] })
})

it('leaves out a late takeaway under a topic that was cut, even if its title is still in a sentence', async () => {
  const { offers, addTakeaway, save } = await afterACut()
  await save('Rooms, and how to find them, took the whole hour.')
  await addTakeaway('Book it early')

  expect(await offers()).toMatchObject({ fresh: [], leftOut: expect.arrayContaining(['Book it early']) })
})

it('leaves out a topic that was cut and has another title by now', async () => {
  const { offers, addTakeaway, save } = await afterACut()
  await save('Twelve came.')
  await db().topic.updateMany({ where: { title: 'Rooms' }, data: { title: 'The secret move' } })
  await addTakeaway('Book it early')

  expect(await offers()).toMatchObject({ fresh: [], leftOut: expect.arrayContaining(['The secret move']) })
})

it('emails “Add to the notes” to both editors, but only about new items', async () => {
  const { send, close, rooms } = await afterACut()
  const reminders = async () => (await outbox('notes-drafted')).filter(({ payload }) => Object(payload).saved)

  await send({ type: 'reopen' })
  await close()
  expect(await reminders()).toEqual([])

  await send({ type: 'reopen' })
  await send({ type: 'add-line', topicId: rooms, kind: 'note', text: 'One more thing' })
  await close()
  expect(await reminders()).toHaveLength(2)
})

it('knows what was cut when older versions are pruned', async () => {
  const { eventId: notesId, offers, addTakeaway, draft, save } = await afterACut()
  const later = Array.from({ length: 110 }, () => ({ id: newId(), notesId, revision: 1, markdown: 'An edit' }))
  await db().textVersion.createMany({ data: later })

  await save(`${await draft()}\n\nThe last edit`)
  await addTakeaway('Book it early')

  expect(await db().textVersion.count()).toBe(100)
  expect(await offers()).toEqual({ fresh: ['Book it early'], leftOut: [secret] })
})

it('knows what was cut from a draft that reopening the board had emptied meanwhile', async () => {
  const { send, close, draft, save, organizerActor } = await aRunningMeeting()
  await close()
  const typed = (await draft()).replace(/- Book the room.*/, '')
  await send({ type: 'reopen' })
  await save(typed)
  await close()

  expect((await organizerActor()).missing).toMatchObject([{ line: { text: 'Book the room' }, wasInNotes: true }])
})

it.each(['autosave', 'save'])('remembers what was added and cut before one %s, and no other id', async (route) => {
  const { eventId, organizer, offers, addTakeaway, notes } = await afterACut()
  for (const text of ['Too frank', 'Book it early']) await addTakeaway(text)
  const { id } = await db().line.findFirstOrThrow({ where: { text: 'Too frank' } })
  const before = await notes()
  const input = autosaveBody.parse({ ...before, formId: newId(), addedIds: `${id} ${newId()} nonsense` })

  if (route === 'save') valued(await saveNotes(organizer, eventId, input))
  else valued(await autosaveText(organizer, { textKind: 'notes', textId: eventId }, input))

  expect(await offers()).toEqual({ fresh: ['Book it early'], leftOut: [secret, 'Too frank'] })
  expect((await notes()).takenIds.toSorted()).toEqual([...before.takenIds, id].toSorted())
})

it('remembers what an imported text has', async () => {
  const { eventId, rooms, notes } = await aRunningMeeting()
  const text = renderMarkdownOrThrow('## Rooms')

  await transaction((tx) => upsertManyNotes(tx, [{ eventId, text, publishedAt: null }]))

  expect((await notes()).takenIds).toEqual([rooms])
})

it('calls nothing new in notes without the list, until a save makes one', async () => {
  const { offers, addTakeaway, save, draft } = await afterACut()
  await db().$executeRaw`UPDATE "Notes" SET "takenIds" = NULL`
  expect(await offers()).toEqual({ fresh: [], leftOut: [secret] })

  await save(await draft())
  await addTakeaway('Book it early')
  expect(await offers()).toEqual({ fresh: ['Book it early'], leftOut: [secret] })
})

it('calls everything new in notes without the list before their event', async () => {
  const { offers } = await afterACut()
  await db().$executeRaw`UPDATE "Notes" SET "takenIds" = NULL`
  await db().event.updateMany({ data: { startsAt: new Date('2099-01-01'), endsAt: new Date('2099-01-02') } })

  expect(await offers()).toEqual({ fresh: [secret], leftOut: [] })
})
