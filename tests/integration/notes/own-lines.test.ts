import { expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { withOwnAuthorship } from '#domains/board/view/chatham-house'
import { publishNotes } from '#domains/notes/editing/commands'
import { db } from '#lib/db/client'
import { accepted } from '#tests/integration/support/board'
import { aDraftWithTypos, typos } from './taken-notes.ts'

it('shows authors their own lines, and no others, once publishing has made the board’s notes private', async () => {
  const { eventId, zora, zoraId, noteId, send, write, draft } = await aDraftWithTypos()
  await db().rsvp.deleteMany({ where: { personId: zora.personId } })
  await db().participant.updateMany({ where: { id: zoraId }, data: { letIn: false } })
  accepted(await write(publishNotes, { board: { notesHidden: true } }))

  const page = accepted(await getBoard(zora.claim, eventId))
  expect(page).toMatchObject({ notesWithheld: true, lines: [] })
  expect(withOwnAuthorship(page, page.me).lines).toMatchObject([{ id: noteId, text: typos.note[0], authorId: zoraId }])

  await send({ type: 'remove-line', lineId: noteId }, zora)
  expect(await draft()).not.toContain('damp')
})

it('takes a person’s lines out of the draft if they are removed with them after closing, and Undo brings them back', async () => {
  const { eventId, zoraId, send, draft } = await aDraftWithTypos()
  await send({ type: 'remove-participant', participantId: zoraId, words: true })
  expect(await draft()).not.toMatch(/damp|Globex/)
  expect(await draft()).toContain('Ask an auditor')

  const removal = await db().boardAct.findFirstOrThrow({ where: { boardId: eventId, kind: 'remove-participant' } })
  await send({ type: 'undo', actId: removal.id })
  expect(await draft()).toContain('damp')
})
