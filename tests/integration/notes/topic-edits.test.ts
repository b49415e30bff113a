import { expect, it } from 'vitest'
import { publishNotes } from '#domains/notes/editing/commands'
import { runNotesAction } from '#domains/notes/editing/commands-api'
import { updateNotesDraft } from '#domains/notes/editing/commands-draft-from-board'
import { notesActionBody, topicEdit } from '#domains/notes/schema'
import { db } from '#lib/db/client'
import { aRunningMeeting } from '#tests/integration/notes/drafted-meeting'
import { openTopic } from '#tests/integration/support/topic-edits'
import { codeOf, valued } from '#tests/support/community/factories'

async function aDraft(markdown?: string) {
  const meeting = await aRunningMeeting()
  const { eventId, organizer, moderator } = meeting
  await meeting.close()
  if (markdown) await meeting.save(markdown)

  const publish = async () =>
    valued(
      await publishNotes(
        organizer,
        eventId,
        await meeting.notes().then(({ markdown, revision }) => ({ markdown, revision })),
      ),
    )
  return { ...meeting, publish, open: (at: number, who = moderator) => openTopic(who, eventId, at) }
}

it('saves two editors’ changes of different topics, also of one title, and a second press adds nothing', async () => {
  const { open, draft, notes, organizer } = await aDraft('## Tea\n\n- Green\n\n## Tea\n\n- Black\n\n## Cake')
  const [green, black, cake] = [await open(0), await open(1, organizer), await open(2)]

  expect(valued(await green.save('## Water\n\n## Tea\n\n- Greener'))).toBeNull()
  expect(valued(await black.save('## Tea\n\n- Blacker'))).toBeNull()
  expect((await Promise.all([cake.addTakeaway('Bake'), cake.addTakeaway('Bake')])).map(valued)).toEqual([null, null])
  const { revision } = await notes()
  expect(valued(await black.save('## Tea\n\n- Blacker'))).toBeNull()

  expect(await draft()).toBe(
    '## Water\n\n## Tea\n\n- Greener\n\n## Tea\n\n- Blacker\n\n## Cake\n\n### Takeaways\n\n- Bake',
  )
  expect((await notes()).revision).toBe(revision)
  expect(await db().textVersion.count({ where: { revision } })).toBe(1)
})

it('merges two edits of one topic, and saves neither over the other', async () => {
  const { open, draft, organizer } = await aDraft('## Tea\n\n- Green\n- Black\n- White')
  const [mine, theirs] = [await open(0), await open(0, organizer)]
  const saved = '## Tea\n\n- Greener\n- Black\n- White'
  valued(await theirs.save(saved))

  expect(valued(await mine.save('## Tea\n\n- Matcha\n- Black\n- Whiter'))).toMatchObject({
    base: saved,
    merged: {
      text: '## Tea\n\n- Greener\n- Black\n- Whiter',
      overlaps: [{ at: 2, saved: ['- Greener'], mine: ['- Matcha'] }],
    },
  })
  expect(await draft()).toBe(saved)
})

it('never takes a copy for a topic that is gone, nor lets a topic swallow the next', async () => {
  const { open, draft, save } = await aDraft('## Tea\n\n- Green\n\n## Tea\n\n- Black\n\n## Cake')
  const first = await open(0)
  expect(codeOf(await first.save('## Tea\n\n```'))).toBe('spills-over')
  await save('## Tea\n\n- Black\n\n## Cake')

  expect(codeOf(await first.addTakeaway('Brew'))).toBe('topic-gone')
  expect(await draft()).toBe('## Tea\n\n- Black\n\n## Cake')
})

it('brings nothing back that was cut from a save whose answer was lost', async () => {
  const { open, draft, save } = await aDraft('## Deals\n\n- Slow')
  const deals = await open(0)
  valued(await deals.save('## Deals\n\n- Slow\n- Acme is being sold\n- Ask early'))
  await save('## Deals\n\n- Slow\n- Ask early')

  expect(valued(await deals.save('## Deals\n\n- Slow\n- Acme is being sold\n- Ask early'))).toBeNull()
  expect(await draft()).toBe('## Deals\n\n- Slow\n- Ask early')

  expect(valued(await deals.save('## Sales\n\n- Slow\n- Acme is being sold'))).toBeNull()
  expect(await draft()).toBe('## Sales\n\n- Slow')
})

it('doesn’t add a takeaway again beside its replacement', async () => {
  const { open, draft, save } = await aDraft('## Jobs')
  const jobs = await open(0)
  valued(await jobs.addTakeaway('Avoid working for Acme'))
  await save('## Jobs\n\n### Takeaways\n\n- Ask around')

  expect(valued(await jobs.addTakeaway('Avoid working for Acme'))).toBeNull()
  expect(await draft()).toBe('## Jobs\n\n### Takeaways\n\n- Ask around')
})

it('refuses a program’s retry that would bring back a cut line', async () => {
  const { open, draft, save, organizer, eventId } = await aDraft('## Deals')
  const { place } = await open(0)
  const action = { ...place, action: 'save-topic', base: '## Deals', markdown: '## Deals\n\n- Acme' } as const
  valued(await runNotesAction(organizer, eventId, action))
  await save('## Deals')

  expect(codeOf(await runNotesAction(organizer, eventId, action))).toBe('edited-meanwhile')
  expect(await draft()).toBe('## Deals')
})

it('cuts a line that was moved to another topic, and follows a new title', async () => {
  const { open, draft, save } = await aDraft('## Tea\n\n- Green\n- Black\n- Secret\n\n## Cake\n\n- Plum')
  const tea = await open(0)
  await save('## Cake\n\n- Plum\n- Secret\n\n## Teas\n\n- Green\n- Black')

  expect(valued(await tea.save('## Tea\n\n- White\n- Green\n- Black'))).toBeNull()
  expect(await draft()).toBe('## Cake\n\n- Plum\n\n## Teas\n\n- White\n- Green\n- Black')
})

it('keeps definitions out of the field, also after a conflict, and in the notes', async () => {
  const notesWith = (line: string) =>
    `## Tea\n\nSee [the study][1].\n\n## Mugs\n\n${line}\n\n[1]: https://example.org/study`
  const { open, draft } = await aDraft(notesWith('They chip.'))
  const [mine, theirs] = [await open(1), await open(1)]
  valued(await theirs.save('## Mugs\n\nThey last.'))

  expect(await draft()).toBe(notesWith('They last.'))
  expect(valued(await mine.save('## Mugs\n\nThey break.'))?.merged).toEqual({
    text: '## Mugs\n\nThey last.',
    overlaps: [{ at: 2, saved: ['They last.'], mine: ['They break.'] }],
  })
})

it('shows both versions of a changed topic once the version that it was opened on is gone', async () => {
  const { open, save } = await aDraft('## Tea\n\n- Green')
  const tea = await open(0)
  await save('## Tea\n\n- Black')
  await db().textVersion.deleteMany()

  expect(valued(await tea.save('## Tea\n\n- Green\n- White'))?.merged.overlaps).toEqual([
    { at: 2, saved: ['- Black'], mine: ['- Green', '- White'] },
  ])
})

it('saves nothing into the draft of a board that was reopened', async () => {
  const { open, draft, undo } = await aDraft()
  const rooms = await open(0)
  await undo()

  expect(codeOf(await rooms.addTakeaway('Ask early'))).toBe('topic-gone')
  expect(await draft()).toBe('')
})

it('doesn’t bring back what left a draft that follows its board', async () => {
  const { open, draft, eventId } = await aDraft()
  const rooms = await open(0)
  await db().line.deleteMany()
  await updateNotesDraft(eventId)

  expect(valued(await rooms.addTakeaway('Ask early'))).toBeNull()
  expect(valued(await rooms.save(rooms.text.replace('## Rooms', '## Halls')))).toBeNull()
  expect(await draft()).toMatch(/^## Halls.*- Ask early/s)
  expect(await draft()).not.toContain('Book the room')
})

it('reaches readers only from an organizer’s page that showed them, and emails no one', async () => {
  const { open, draft, organizer, publish } = await aDraft('## Tea')
  const [ofModerator, stale] = [await open(0), await open(0, organizer)]
  await publish()
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`

  expect(codeOf(await ofModerator.addTakeaway('Brew'))).toBe('already-published')
  expect(codeOf(await stale.addTakeaway('Brew'))).toBe('edited-meanwhile')
  expect(await draft()).toBe('## Tea')

  valued(await (await open(0, organizer)).addTakeaway('Brew'))
  expect(await draft()).toContain('- Brew')
  expect(await db().$queryRaw`SELECT 1 FROM graphile_worker.jobs WHERE "task_identifier" = 'thank-guests'`).toEqual([])
})

it('refuses an emptied topic, from the form and from a program', () => {
  const emptied = { topicId: 'tea', seen: 'draft', base: '## Tea', markdown: ' \r\n' }
  const answers = [
    topicEdit.safeParse({ ...emptied, kind: 'text' }),
    notesActionBody.safeParse({ ...emptied, action: 'save-topic' }),
  ]

  for (const { error } of answers)
    expect(error?.issues).toMatchObject([{ path: ['markdown'], message: expect.stringContaining('can’t be empty') }])
})
