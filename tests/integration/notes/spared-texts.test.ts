import { expect, it } from 'vitest'
import { publishNotes, startNotes } from '#domains/notes/editing/commands'
import { outcomeBlocks } from '#domains/notes/emails/mail-blocks'
import { getNotesForEditor } from '#domains/notes/queries'
import { readHiddenWords } from '#domains/notes/topics/store-read'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { accepted, aTopic, run } from '#tests/integration/support/board'
import { aMeeting } from '#tests/integration/support/closed-meeting'

const decision = 'We test restores (monthly) in C++ too'

/** Publishes notes for a board with the topic “Releases”, its decision, and a hidden topic. */
async function publishWithHidden(title: string, ...moreDecisions: string[]) {
  const { eventId, olga, organizer } = await aMeeting()
  const send = async (command: Parameters<typeof run>[2]) => accepted(await run(olga.claim, eventId, command))
  const topicId = await aTopic(olga.claim, eventId, 'Releases')
  const targetId = await aTopic(olga.claim, eventId, title)
  await send({ type: 'set-phase', phase: 'discussing' })
  await send({ type: 'start-topic', topicId })
  await send({ type: 'add-line', topicId, kind: 'decision', text: decision })
  await send({ type: 'set-phase', phase: 'closed' })

  const markdown = `## Releases\n\n### Decisions\n\n- ${[decision, ...moreDecisions].join('\n- ')}`
  accepted(await startNotes(organizer, eventId))
  const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId } })
  accepted(await publishNotes(organizer, eventId, { markdown, revision }))
  // No job runs, as for notes that an earlier release published.
  await send({ type: 'hide', what: 'topic', targetId })

  return async () => ({
    searched: (await db().searchItem.findFirstOrThrow({ where: { kind: 'notes' } })).body,
    emailed: outcomeBlocks(renderMarkdownOrThrow(markdown).tree, await readHiddenWords(db(), eventId)),
    warned: accepted(await getNotesForEditor(organizer, eventId)).hiddenWords,
  })
}

const emailed = [{ heading: 'Decided', notes: [`Releases\n${decision}`] }]

it.each(['test', 'Releases'])('spares the hidden topic “%s” inside a visible title or note', async (title) => {
  const read = await publishWithHidden(title)

  expect(await read()).toEqual({ searched: decision, emailed, warned: [] })
  expect(await db().searchItem.count({ where: { title: 'Releases', body: { contains: decision } } })).toBe(1)
})

it('leaves it out elsewhere', async () => {
  const read = await publishWithHidden('test', 'One test more')

  expect(await read()).toEqual({ searched: `${decision} One more`, emailed, warned: ['test'] })
})

it('leaves out a hidden text that has a visible title in it', async () => {
  const read = await publishWithHidden('Releases by Bo are bad', 'Releases by Bo are bad')

  expect(await read()).toEqual({ searched: decision, emailed, warned: ['Releases by Bo are bad'] })
})

it.each([
  ['removed', () => db().line.updateMany({ data: { removed: true } })],
  ['deleted', () => db().line.deleteMany()],
])('stops sparing it once the note is %s', async (_, change) => {
  const read = await publishWithHidden('test')
  await change()

  expect(await read()).toEqual({ searched: 'We restores (monthly) in C++ too', emailed: [], warned: ['test'] })
})

it('spares it again once the note is added after publishing', async () => {
  const read = await publishWithHidden('test')
  const data = await db().line.findMany()
  await db().line.deleteMany()
  await db().line.createMany({ data })

  expect(await read()).toEqual({ searched: decision, emailed, warned: [] })
})

it('doesn’t spare it where the note is only the start of other words', async () => {
  const read = await publishWithHidden('test', `${decision}ls`)

  expect(await read()).toEqual({
    searched: `${decision} We restores (monthly) in C++ tools`,
    emailed,
    warned: ['test'],
  })
})

it('spares a text that was taken back too, but no hidden name', async () => {
  const read = await publishWithHidden('Cheap watches')
  const { boardId } = await db().line.findFirstOrThrow()
  await db().participant.create({ data: { boardId, id: newId(), name: 'Monthly', hidden: true, joinedAt: new Date() } })
  await db().notes.updateMany({ data: { takenBack: ['We test restores'] } })

  expect((await read()).warned).toEqual(['Monthly'])
})
