import { expect, it } from 'vitest'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { setActionDone } from '#domains/notes/action-items/action-items'
import { autosaveText, getTextHistory } from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes, saveNotesDraft, unpublishNotes } from '#domains/notes/editing/commands'
import { draftNotesFromBoard } from '#domains/notes/editing/commands-draft-from-board'
import { getNotes, getNotesForEditor } from '#domains/notes/queries'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aClosedMeeting, aMeeting } from '#tests/integration/support/closed-meeting'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

/** A draft from a closed board, with Nora as the note-taker whom an organizer chose. */
async function aDraft() {
  const [meeting, nora] = [await aClosedMeeting(), await aMember('Nora')]
  const { eventId } = meeting
  const organizer = await aMember('Otto', 'organizer')
  valued(await assignRole(organizer, eventId, { role: 'note-taker', email: nora.email }))
  await draftNotesFromBoard(eventId)
  return { ...meeting, organizer, nora, ref: { textKind: 'notes', textId: eventId } as const }
}

it('emails the note-taker a link to the draft, which they can read, autosave and save', async () => {
  const { eventId, slug, ref, nora } = await aDraft()
  await deliver()
  expect((await mailbox(nora.email))[0]?.text).toContain(`/organize/events/${eventId}/notes\n`)
  expect(valued(await getNotesForEditor(nora, eventId))).toMatchObject({ mayPublish: false })
  expect(await getNotes(nora, slug)).toMatchObject({ status: 'draft', mayEdit: true })
  valued(await autosaveText(nora, ref, { formId: newId(), markdown: 'Typed', revision: 0 }))
  expect((await getTextHistory(nora, ref)).resumed).toMatchObject({ markdown: 'Typed' })
  valued(await saveNotesDraft(nora, eventId, { markdown: 'Mine', revision: 0 }))
  expect(await db().notes.findMany()).toMatchObject([{ markdown: 'Mine', status: 'draft' }])
})

it('makes a subscriber without an account note-taker, under their imported name, but no one who is unknown or has left', async () => {
  const { eventId, organizer } = await aDraft()
  const [una, left] = [await aSubscriber('una'), await aSubscriber('left')]
  await db().subscription.update({ where: { email: una.email }, data: { name: 'Una Ünal' } })
  await db().subscription.update({ where: { email: left.email }, data: { endedAt: new Date() } })
  const assign = (email: string, id = eventId) => assignRole(organizer, id, { role: 'note-taker', email })

  expect(codeOf(await assign(una.email, newId()))).toBe('no-such-event')
  for (const email of [left.email, 'unknown@example.org']) expect((await assign(email)).ok).toBe(false)
  expect(await db().person.count({ where: { email: { in: [una.email, left.email, 'unknown@example.org'] } } })).toBe(0)

  valued(await assign(una.email))

  const role = await db().eventRole.findFirst({ where: { person: { email: una.email } }, include: { person: true } })
  expect(role).toMatchObject({
    eventId,
    role: 'note-taker',
    accepted: true,
    named: false,
    person: { name: 'Una Ünal' },
  })
})

it('does not let the note-taker publish, or change published notes', async () => {
  const { eventId, slug, organizer, nora } = await aDraft()
  const input = { markdown: 'Mine', revision: 0 }
  expect(codeOf(await publishNotes(nora, eventId, input))).toBe('organizers-only')
  valued(await publishNotes(organizer, eventId, { markdown: '- [ ] Book', revision: 0 }))
  const answers = [
    await saveNotes(nora, eventId, { ...input, revision: 1 }),
    await saveNotesDraft(nora, eventId, { ...input, revision: 1 }),
    await unpublishNotes(nora, eventId, null),
    await setActionDone(nora, { eventId, text: 'Book', done: true }),
  ]
  expect(answers.map(codeOf)).toEqual(['already-published', 'already-published', 'organizers-only', 'not-your-notes'])
  expect(await getNotes(nora, slug)).toMatchObject({ mayEdit: false })
})

it('does not let the note-taker turn off the Chatham House Rule', async () => {
  const { eventId, nora } = await aDraft()
  const input = { markdown: 'Mine', revision: 0, board: { chathamHouse: false } }
  expect(codeOf(await saveNotesDraft(nora, eventId, input))).toBe('not-your-notes')
})

it('refuses other roles, the note-taker of another event, and one who was removed', async () => {
  const { eventId, slug, organizer, nora } = await aDraft()
  const other = await aMeeting()
  valued(await removeRole(organizer, eventId, { role: 'note-taker', personId: nora.id }))
  valued(await assignRole(organizer, other.eventId, { role: 'note-taker', email: nora.email }))
  for (const role of ['host', 'speaker'] as const)
    valued(await assignRole(organizer, eventId, { role, email: nora.email }))
  expect(codeOf(await getNotesForEditor(nora, eventId))).toBe('not-your-notes')
  expect(await getNotes(nora, slug)).toBeNull()
})

it('opens private notes to a member who claimed the role only if they read them on the board', async () => {
  const { eventId, organizer, nora } = await aDraft()
  await db().eventRole.updateMany({ data: { accepted: false } })
  expect(codeOf(await getNotesForEditor(nora, eventId))).toBe('ok')
  await db().event.updateMany({ data: { notesHidden: true } })
  expect(codeOf(await getNotesForEditor(nora, eventId))).toBe('not-your-notes')
  const cy = await aMember('Cy')
  await db().eventRole.create({ data: { eventId, personId: cy.id, role: 'note-taker' } })
  await db().participant.updateMany({ data: { personId: cy.id, attended: false } })
  expect(codeOf(await getNotesForEditor(cy, eventId))).toBe('not-your-notes')
  await db().participant.updateMany({ data: { attended: true } })
  expect(codeOf(await getNotesForEditor(cy, eventId))).toBe('not-your-notes')
  await db().participant.updateMany({ data: { letIn: true } })
  expect(codeOf(await getNotesForEditor(cy, eventId))).toBe('ok')
  valued(await assignRole(organizer, eventId, { role: 'note-taker', email: nora.email }))
  expect(codeOf(await getNotesForEditor(nora, eventId))).toBe('ok')
})

it('shows the notes of an unpublished event to organizers only', async () => {
  const { eventId, slug, ref, organizer, moderator, nora } = await aDraft()
  await db().event.updateMany({ data: { status: 'draft' } })
  for (const actor of [nora, moderator]) {
    expect(await getNotes(actor, slug)).toBeNull()
    const answers = [
      await getNotesForEditor(actor, eventId),
      await saveNotesDraft(actor, eventId, { markdown: 'Mine', revision: 0 }),
      await autosaveText(actor, ref, { formId: newId(), markdown: 'Typed', revision: 0 }),
      await setActionDone(actor, { eventId, text: 'Book', done: true }),
    ]
    expect(answers.map(codeOf)).toEqual(Array(4).fill('not-your-notes'))
  }
  await deliver()
  expect(await mailbox(nora.email)).toEqual([])
  expect(await getNotes(organizer, slug)).toMatchObject({ status: 'draft' })
})
