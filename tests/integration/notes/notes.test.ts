import { expect, it } from 'vitest'
import { publishNotes, saveNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { draftNotesFromBoard } from '#domains/notes/editing/commands-draft-from-board'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { getPastMeetingsPage } from '#domains/notes/queries-list'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aMember, run } from '#tests/integration/support/board'
import { aClosedMeeting, aMeeting, aRecentMeeting } from '#tests/integration/support/closed-meeting'

const markdownOf = async () => (await db().notes.findFirst())?.markdown

it('includes owners, due dates and merged topics, but not hidden content', async () => {
  const { eventId, olga } = await aRecentMeeting()
  const ids = new Map<string, string>()
  for (const title of ['Clocks', 'Drift', 'Later'])
    ids.set(
      title,
      accepted(await run(olga.claim, eventId, { type: 'propose', title, details: '' })) && (await lastTopic(eventId)),
    )
  const [clocks = '', drift = '', later = ''] = [...ids.values()]
  const mia = await aMember('Mia')
  const add = { type: 'add-line', kind: 'note' } as const
  accepted(await run(mia.claim, eventId, { ...add, topicId: drift, text: 'Of the merged one' }))
  accepted(await run(mia.claim, eventId, { ...add, topicId: clocks, text: 'Taken away' }))
  const gone = await db().line.findFirstOrThrow({ where: { text: 'Taken away' } })
  const me = await db().participant.findFirstOrThrow({ where: { boardId: eventId, name: 'Mia' } })
  accepted(await run(olga.claim, eventId, { type: 'remove-line', lineId: gone.id }))
  accepted(await run(olga.claim, eventId, { type: 'merge-topics', topicId: drift, intoId: clocks }))
  accepted(await run(olga.claim, eventId, { type: 'park-topic', topicId: later }))
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'discussing' }))
  accepted(await run(olga.claim, eventId, { type: 'start-topic', topicId: clocks }))
  const action = { kind: 'action', text: 'Measure it', ownerId: me.id, due: '2026-12-01' } as const
  accepted(await run(mia.claim, eventId, { type: 'add-line', topicId: clocks, ...action }))
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'closed' }))
  await draftNotesFromBoard(eventId)
  expect(await markdownOf()).toBe(
    '## Clocks\n\n*less than a minute*\n\nTogether with: Drift\n\n- Of the merged one\n\n' +
      '### Actions\n\n- Measure it (Mia, by December 1)\n\n## Not reached\n\n- Later\n',
  )
})

const lastTopic = async (boardId: string) =>
  (await db().topic.findFirstOrThrow({ where: { boardId }, orderBy: { position: 'desc' } })).id

it('drafts the notes of a closed board once, however often the job runs', async () => {
  const { eventId, organizer } = await aClosedMeeting()
  await Promise.all([draftNotesFromBoard(eventId), draftNotesFromBoard(eventId)])
  expect(await db().notes.findMany()).toMatchObject([{ eventId, status: 'draft', revision: 0 }])
  expect(await markdownOf()).toBe(
    '## \\# Clocks\n\n*1 vote, less than a minute*\n\n- They \\<b\\>drift\\</b\\>\n\n## Not reached\n\n- Left over\n',
  )
  await saveNotes(organizer, eventId, { markdown: 'Mine', revision: 0 })
  await draftNotesFromBoard(eventId)
  expect(await markdownOf()).toBe('Mine')
})

it('leaves out content that was dismissed before the draft', async () => {
  const { eventId } = await aClosedMeeting()
  await db().topic.updateMany({ where: { boardId: eventId, title: 'Left over' }, data: { dropped: true } })
  await draftNotesFromBoard(eventId)
  expect(await markdownOf()).not.toContain('Left over')
})

it('ignores open and missing boards', async () => {
  const { eventId } = await aMeeting()
  await draftNotesFromBoard(eventId)
  await draftNotesFromBoard(newId())
  expect(await db().notes.count()).toBe(0)
})

it('fills notes that are still empty, and reports the conflict to open editors', async () => {
  const { eventId, organizer } = await aMeeting()
  expect(await startNotes(organizer, eventId)).toMatchObject({ ok: true })
  expect(await startNotes(organizer, eventId)).toMatchObject({ ok: true })
  const topic = { id: newId(), title: 'Tea', details: '', position: 1, proposedAt: new Date(), discussedOrder: 1 }
  await db().participant.create({ data: { boardId: eventId, id: eventId, name: 'Bo', joinedAt: new Date() } })
  await db().topic.create({ data: { boardId: eventId, authorId: eventId, ...topic } })
  await db().board.update({ where: { id: eventId }, data: { stage: 'closed' } })
  await draftNotesFromBoard(eventId)
  expect(await markdownOf()).toContain('## Tea')
  expect(await saveNotes(organizer, eventId, { markdown: 'Mine', revision: 0 })).toMatchObject({
    failure: { kind: 'conflict', code: 'edited-meanwhile' },
  })
})

it('updates the draft when a board closes again, until someone saves the notes', async () => {
  const { eventId, olga, organizer } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  const again = async (text: string) => {
    const { id: actId } = await db().boardAct.findFirstOrThrow({
      where: { boardId: eventId, undone: false },
      orderBy: { position: 'desc' },
    })
    accepted(await run(olga.claim, eventId, { type: 'undo', actId }))
    const { id: topicId } = await db().topic.findFirstOrThrow({ where: { boardId: eventId, status: 'discussing' } })
    accepted(await run(olga.claim, eventId, { type: 'add-line', topicId, kind: 'note', text }))
    accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'closed' }))
    await draftNotesFromBoard(eventId)
  }
  await again('Forgotten at first')
  expect(await markdownOf()).toContain('Forgotten at first')
  expect(await markdownOf()).toContain('They')
  const { revision } = await db().notes.findFirstOrThrow()
  accepted(await saveNotes(organizer, eventId, { markdown: 'By hand', revision }))
  await again('Too late')
  expect(await markdownOf()).toBe('By hand')
})

it('creates the same draft if the notes are opened before the job runs', async () => {
  const { eventId, organizer } = await aClosedMeeting()
  expect(await startNotes(organizer, eventId)).toMatchObject({ ok: true })
  expect(await markdownOf()).toContain('Clocks')
})

it('logs once who filled empty notes from the board', async () => {
  const { eventId, organizer } = await aMeeting()
  expect(await startNotes(organizer, eventId)).toMatchObject({ ok: true })
  const topic = { id: newId(), title: 'Tea', details: '', position: 1, proposedAt: new Date(), discussedOrder: 1 }
  await db().participant.create({ data: { boardId: eventId, id: eventId, name: 'Bo', joinedAt: new Date() } })
  await db().topic.create({ data: { boardId: eventId, authorId: eventId, ...topic } })
  await db().board.update({ where: { id: eventId }, data: { stage: 'closed' } })
  await db().auditEntry.deleteMany()
  for (let press = 0; press < 2; press++) expect(await startNotes(organizer, eventId)).toMatchObject({ ok: true })
  expect(await markdownOf()).toContain('## Tea')
  expect(await db().auditEntry.findMany()).toMatchObject([
    { act: 'notes-begun', subjectId: eventId, actorId: organizer.kind === 'member' ? organizer.id : null },
  ])
})

it('refuses a save based on an outdated revision', async () => {
  const { eventId, organizer, moderator } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  const saves = await Promise.all([
    saveNotes(organizer, eventId, { markdown: 'One', revision: 0 }),
    saveNotes(moderator, eventId, { markdown: 'Two', revision: 0 }),
  ])
  expect(saves.filter(({ ok }) => ok)).toHaveLength(1)
  expect(saves.find(({ ok }) => !ok)).toMatchObject({ failure: { kind: 'conflict', code: 'edited-meanwhile' } })
  expect(['One', 'Two']).toContain(await markdownOf())
})

/** The meetings of which the list shows anything from their notes. */
async function listedNotes(): Promise<unknown[]> {
  const { meetings } = await getPastMeetingsPage(1)
  return meetings.filter(
    ({ hasNotes, topics, excerpt, details }) => hasNotes || topics.length > 0 || excerpt || details,
  )
}

it("shows a draft only to organizers and the event's moderators", async () => {
  const { eventId, slug, organizer, moderator, member } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  for (const actor of [visitor, member]) {
    expect(await getNotes(actor, slug)).toBeNull()
    expect(await getNotesForEditor(actor, eventId)).toMatchObject({ ok: false })
  }
  for (const actor of [organizer, moderator]) {
    expect(await getNotes(actor, slug)).toMatchObject({ status: 'draft', mayEdit: true })
    expect(await getNotesForEditor(actor, eventId)).toMatchObject({ value: { notes: { status: 'draft' } } })
  }
  expect(await listedNotes(), 'lists hold what is published').toEqual([])
})

it('lets organizers publish and unpublish', async () => {
  const { eventId, slug, organizer } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  expect(await publishNotes(organizer, eventId, { markdown: '## Clocks', revision: 0 })).toMatchObject({ ok: true })
  expect(await getNotes(visitor, slug)).toMatchObject({ status: 'published', mayEdit: false })
  expect(await getPastMeetingsPage(1)).toMatchObject({
    meetings: [{ slug, topics: [{ title: 'Clocks' }] }],
    hasOlder: false,
  })
  expect(await unpublishNotes(organizer, eventId, null)).toMatchObject({ ok: true })
  expect(await getNotes(visitor, slug)).toBeNull()
  expect(await publishNotes(organizer, eventId, { markdown: ' ', revision: 2 })).toMatchObject({
    failure: { code: 'notes-empty', fields: { markdown: [expect.any(String)] } },
  })
})

it('refuses to empty published notes, but can always unpublish them', async () => {
  const { eventId, slug, organizer, moderator } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  await publishNotes(organizer, eventId, { markdown: 'Words', revision: 0 })
  expect(await saveNotes(organizer, eventId, { markdown: '', revision: 1 })).toMatchObject({
    failure: { code: 'notes-empty', fields: { markdown: [expect.any(String)] } },
  })
  expect(await getNotes(visitor, slug)).toMatchObject({ status: 'published' })
  expect(await unpublishNotes(moderator, eventId, null)).toMatchObject({ failure: { code: 'organizers-only' } })
  expect(await unpublishNotes(organizer, eventId, null)).toMatchObject({ ok: true })
  expect(await unpublishNotes(organizer, eventId, null)).toMatchObject({ failure: { code: 'not-published' } })
  expect(await getNotes(visitor, slug)).toBeNull()
  expect(await db().notes.findFirst()).toMatchObject({ markdown: 'Words', revision: 2 })
})

it('hides the notes of a draft event from everyone else', async () => {
  const { eventId, slug, organizer } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  await publishNotes(organizer, eventId, { markdown: 'Words', revision: 0 })
  await db().event.update({ where: { id: eventId }, data: { status: 'draft' } })
  expect(await getNotes(visitor, slug)).toBeNull()
  expect(await listedNotes()).toEqual([])
})

it('lets moderators write, but only organizers publish or change published notes', async () => {
  const { eventId, organizer, moderator, member } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  const input = { markdown: 'Words', revision: 0 }
  for (const actor of [visitor, member])
    for (const act of [saveNotes, publishNotes, () => unpublishNotes(actor, eventId, null)])
      expect(await act(actor, eventId, input)).toMatchObject({ failure: { code: 'not-your-notes' } })
  expect(await startNotes(member, eventId)).toMatchObject({ failure: { code: 'not-your-notes' } })
  expect(await publishNotes(moderator, eventId, input)).toMatchObject({ failure: { code: 'organizers-only' } })
  expect(await saveNotes(moderator, eventId, input)).toMatchObject({ ok: true })
  await publishNotes(organizer, eventId, { ...input, revision: 1 })
  const later = { markdown: 'Other words', revision: 2 }
  expect(await saveNotes(moderator, eventId, later)).toMatchObject({ failure: { code: 'already-published' } })
  expect(await unpublishNotes(moderator, eventId, null)).toMatchObject({ failure: { code: 'organizers-only' } })
})

it('refuses missing events and notes', async () => {
  const { eventId, organizer } = await aMeeting()
  const input = { markdown: 'Words', revision: 0 }
  expect(await saveNotes(organizer, eventId, input)).toMatchObject({ failure: { code: 'no-notes' } })
  for (const id of [newId(), 'no-id']) {
    expect(await saveNotes(organizer, id, input)).toMatchObject({ failure: { code: 'no-such-event' } })
    expect(await getNotesForEditor(organizer, id)).toMatchObject({ failure: { code: 'no-such-event' } })
  }
  expect(await getNotes(organizer, 'no\u0000slug')).toBeNull()
})

it('reports text that cannot be rendered at its field', async () => {
  const { eventId, organizer } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  const nested = { markdown: '['.repeat(100), revision: 0 }
  expect(await saveNotes(organizer, eventId, nested)).toMatchObject({
    failure: { kind: 'invalid', fields: { markdown: [expect.stringContaining('nested')] } },
  })
})

it('drafts notes from addresses that look like markup', async () => {
  const { eventId, organizer } = await aMeeting()
  await db().participant.create({ data: { boardId: eventId, id: eventId, name: 'Bo', joinedAt: new Date() } })
  await db().topic.createMany({
    data: Array.from({ length: 60 }, (_, at) => ({
      id: newId(),
      boardId: eventId,
      authorId: eventId,
      title: `https://example.org/${'*a'.repeat(60)}`,
      details: '',
      position: at + 1,
      proposedAt: new Date(),
    })),
  })
  await db().board.update({ where: { id: eventId }, data: { stage: 'closed' } })
  expect(await startNotes(organizer, eventId)).toMatchObject({ ok: true })
  await draftNotesFromBoard(eventId)
  expect(await markdownOf()).toContain('## Not reached')
})
