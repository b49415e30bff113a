import { describe, expect, it } from 'vitest'
import { mergeTypedWithSavedText } from '#domains/notes/editing/autosave-and-history'
import { saveNotes } from '#domains/notes/editing/commands'
import { updateNotesDraft } from '#domains/notes/editing/commands-draft-from-board'
import { withMissingItems } from '#domains/notes/text/rules-missing-board-items'
import { db } from '#lib/db/client'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aDraftWithTypos, type DraftWithTypos, storedNotes } from './taken-notes.ts'

const reworded = (markdown: string) => markdown.replace('Book the room', 'Look for a bigger place downtown')

async function rename({ zora }: DraftWithTypos, name: string) {
  await db().person.update({ where: { id: zora.personId }, data: { name } })
  await db().participant.updateMany({ where: { personId: zora.personId }, data: { name } })
}

const hideName = ({ send, zoraId }: DraftWithTypos) => send({ type: 'hide', what: 'person', targetId: zoraId })

const unnamings: [string, (draft: DraftWithTypos) => Promise<unknown>][] = [
  ['erasure', ({ erase }) => erase(false)],
  ['Hide name', hideName],
  ['the Rule', ({ write }) => write(saveNotes, { board: { chathamHouse: true } }).then(() => runDueJobs())],
]

describe.each(unnamings)('after %s', (_, unname) => {
  it.each(['Zora', 'Quill'])('no action has the name of an owner who is called %s by then', async (name) => {
    const meeting = await aDraftWithTypos()
    await meeting.publish((markdown) => `${reworded(markdown)}\n## More\n\n- [ ] Buy milk (Olga and Zora)\n\nHi, Zora`)
    await rename(meeting, name)
    await unname(meeting)

    expect(await meeting.draft()).toMatch(/- Look for a bigger place downtown\n.*Buy milk.*\n\nHi, Zora/s)
    expect(await storedNotes()).not.toContain('Zora)')
  })

  it('neither an open editor nor a later save brings it back', async () => {
    const meeting = await aDraftWithTypos()
    await meeting.publish((markdown) => markdown)
    const { markdown, revision } = await meeting.notes()
    await rename(meeting, 'Quill')
    await unname(meeting)

    const typed = { markdown: reworded(markdown), revision }
    expect(JSON.stringify(await mergeTypedWithSavedText(meeting.organizer, meeting.ref, typed))).not.toContain('Zora')

    await meeting.edit(() => typed.markdown)
    expect(await meeting.draft()).toContain('- Look for a bigger place downtown\n')
  })
})

it('knows a former name that Add from the board wrote', async () => {
  const meeting = await aDraftWithTypos()
  await meeting.edit(() => 'Twelve came.')
  await db().textVersion.deleteMany({ where: { fromBoard: true } })
  const { missing } = await meeting.organizerActor()
  await meeting.edit((markdown) => withMissingItems(markdown, missing))
  await meeting.edit(reworded)
  await rename(meeting, 'Quill')
  await meeting.erase(false)

  expect(await storedNotes()).not.toContain('Zora')
})

it('removes the names under the Rule from notes whose board came from an export, which has no owners', async () => {
  const { eventId, publish, write, draft } = await aDraftWithTypos()
  await publish((markdown) => markdown)
  await db().line.updateMany({ data: { ownerId: null } })
  await db().participant.updateMany({ where: { boardId: eventId }, data: { name: '', personId: null } })
  await write(saveNotes, { board: { chathamHouse: true } })

  expect(await draft()).toContain('- Book the room\n')
})

it('lets an editor write a name again once it is restored', async () => {
  const meeting = await aDraftWithTypos()
  const markdown = await meeting.draft()
  await meeting.edit(() => markdown)
  await hideName(meeting)
  await meeting.send({ type: 'restore', what: 'person', targetId: meeting.zoraId })
  await meeting.edit(() => markdown)

  expect(await meeting.draft()).toContain('Book the room (Zora)')
})

it('keeps the name beside someone’s action when a namesake is hidden', async () => {
  const { send, edit, draft } = await aDraftWithTypos()
  await edit((markdown) => markdown)
  const { id: targetId, personId } = await db().participant.findFirstOrThrow({ where: { name: 'Olga' } })
  await db().person.update({ where: { id: personId ?? '' }, data: { name: 'Zora' } })
  await send({ type: 'hide', what: 'person', targetId })

  expect(await draft()).toContain('Book the room (Zora)')
})

it('writes the name that the board shows, and not the account’s', async () => {
  const { eventId, zoraId, draft } = await aDraftWithTypos()
  await db().participant.updateMany({ where: { id: zoraId }, data: { name: 'Vicky V', hasBoardName: true } })
  await updateNotesDraft(eventId)

  expect(await draft()).toContain('Book the room (Vicky V)')
})
