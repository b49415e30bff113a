import { expect, it } from 'vitest'
import { getPublicTopicsOfEvent } from '#domains/board/queries'
import { getRehearsedEvents } from '#domains/board/queries-rehearsals'
import { readBoard } from '#domains/board/store/read'
import { runDueTimers } from '#domains/board/write/timers'
import { autosaveText, getTextHistory, getTextVersion } from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aTopic, codeOf, endTimebox, run } from '#tests/integration/support/board'
import { jobs } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, fromNow } from '#tests/support/community/factories'

const startOver = { type: 'start-over' } as const

/** A week early, Tea is running and has a note. Naps waits. */
async function aRehearsal() {
  const { id } = await anEvent()
  const olga = await aMember('Olga', 'organizer')
  const claim = { sessionId: olga.sessionId, guest: null }
  const attempt = (command: Parameters<typeof run>[2]) => run(claim, id, command)
  const send = async (command: Parameters<typeof run>[2]) => accepted(await attempt(command))
  const close = async () => {
    await send({ type: 'set-phase', phase: 'closed' })
    await runDueJobs()
    return db().notes.findUniqueOrThrow({ where: { eventId: id } })
  }

  const topicId = await aTopic(claim, id, 'Tea')
  await aTopic(claim, id, 'Naps')
  await send({ type: 'set-phase', phase: 'discussing' })
  await send({ type: 'start-topic', topicId })
  await send({ type: 'add-line', topicId, kind: 'note', text: 'Only trying' })
  return { id, olga, topicId, attempt, send, close }
}

it('deletes notes, thumbs and early attendance, and rewrites no logged command', async () => {
  const { id, send } = await aRehearsal()
  await endTimebox(id)
  const found = await readBoard(db(), id)
  if (found) await runDueTimers(id, found.board, found.now)
  await send({ type: 'thumb', value: 'up' })
  const countRows = () =>
    Promise.all([
      db().line.count(),
      db().round.count(),
      db().thumb.count(),
      db().participant.count({ where: { attendedEarly: true } }),
    ])
  const readLog = () => db().boardCommand.findMany({ orderBy: { version: 'asc' } })
  const log = await readLog()
  expect(await countRows()).toEqual([1, 1, 1, 1])

  await send(startOver)

  expect(await countRows()).toEqual([0, 0, 0, 0])
  expect((await readLog()).slice(0, -1)).toEqual(log)
})

it('keeps a saved draft and unsaved changes whole in Versions, and drafts afresh', async () => {
  const { id, olga, send, close } = await aRehearsal()
  const ref = { textKind: 'notes', textId: id } as const
  const draft = await close()
  const markdown = `${draft.markdown}\nAn edit`
  accepted(await saveNotes(olga, id, { markdown, revision: draft.revision }))
  accepted(await autosaveText(olga, ref, { formId: newId(), markdown: 'Unsaved', revision: draft.revision + 1 }))
  await db().notes.updateMany({ data: { came: 99 } })

  await send(startOver)
  expect(await db().notesTopic.count()).toBe(0)
  expect(await db().notes.findFirst()).toMatchObject({ takenIds: [] })
  const fresh = await close()

  expect(fresh).toMatchObject({ markdown: '## Not reached\n\n- Tea\n- Naps\n', came: null })
  expect(fresh.feedId).not.toBe(draft.feedId)
  const { versions, resumed } = await getTextHistory(olga, ref)
  const texts = await Promise.all(versions.map((version) => getTextVersion(olga, ref, version.id)))
  expect(texts.map((text) => accepted(text).markdown)).toEqual(['Unsaved', markdown])
  expect(resumed).toBeNull()
})

it('waits until the notes are unpublished, and then cancels the thank-you', async () => {
  const { id, olga, attempt, send, close } = await aRehearsal()
  const { markdown, revision } = await close()
  accepted(await publishNotes(olga, id, { markdown, revision }))
  expect(codeOf(await attempt(startOver))).toBe('notes-published')

  accepted(await unpublishNotes(olga, id, null))
  expect(await jobs()).toContain('thank-guests')
  await send(startOver)
  expect(await jobs()).not.toContain('thank-guests')
})

it('is refused for a canceled event, and once Join has opened', async () => {
  const { attempt } = await aRehearsal()

  await db().event.updateMany({ data: { status: 'cancelled' } })
  expect(codeOf(await attempt(startOver))).toBe('event-cancelled')
  await db().event.updateMany({ data: { status: 'published', startsAt: fromNow(14 * 60_000) } })
  expect(codeOf(await attempt(startOver))).toBe('too-late-to-start-over')
})

it('lists only waiting topics on pages before the event, and all of them in invitations', async () => {
  const { id } = await aRehearsal()
  const onPages = async () => (await getPublicTopicsOfEvent(visitor, id))?.topics.map(({ title }) => title).sort()

  expect(await onPages()).toEqual(['Naps'])
  expect((await readTopicTeaser({ id })).topics).toHaveLength(2)
  await db().event.updateMany({ data: { startsAt: fromNow(0) } })
  expect(await onPages()).toEqual(['Naps', 'Tea'])
})

it('finds a rehearsal, running or closed, until its board starts over', async () => {
  const { id, send, close } = await aRehearsal()
  const other = await anEvent()
  expect(await getRehearsedEvents()).toHaveLength(1)
  expect(await getRehearsedEvents(other.id)).toEqual([])

  await close()
  expect(await getRehearsedEvents(id)).toHaveLength(1)

  await send(startOver)
  expect(await getRehearsedEvents()).toEqual([])
})

it.each([
  ['draft', 16, 1],
  ['published', 14, 0],
  ['cancelled', 16, 0],
] as const)('finds a rehearsal only while it can start over: %s, in %i minutes', async (status, minutes, count) => {
  await aRehearsal()
  await db().event.updateMany({ data: { status, startsAt: fromNow(minutes * 60_000) } })

  expect(await getRehearsedEvents()).toHaveLength(count)
})
