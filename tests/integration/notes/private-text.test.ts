import { expect, it } from 'vitest'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { importFile } from '#domains/import/run/commands'
import { getOpenActions } from '#domains/notes/action-items/action-items'
import { keepTypedAsVersion, mergeTypedWithSavedText } from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes, shareNotes } from '#domains/notes/editing/commands'
import { runNotesAction } from '#domains/notes/editing/commands-api'
import { removeUnpublishableFromNotes } from '#domains/notes/editing/commands-remove-unpublishable'
import type { NotesInput } from '#domains/notes/schema'
import { newOffersOf } from '#domains/notes/text/rules-board-offers'
import { textOfMissingItem, withMissingItems } from '#domains/notes/text/rules-missing-board-items'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { reusedMeetingAfter } from '#tests/integration/notes/drafted-meeting'
import { accepted, codeOf, run } from '#tests/integration/support/board'
import { openTopic } from '#tests/integration/support/topic-edits'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { anEvent } from '#tests/support/community/factories'
import { uploadOf } from '#tests/support/text/imports'

const call = 'https://tea.example.org/live_stream'

/** Rooms has Zora's action and her note, and she has a takeaway. The board is closed. */
const aClosedBoard = reusedMeetingAfter(async ({ eventId, zora, rooms, send, close }) => {
  await db().event.update({ where: { id: eventId }, data: { joinUrl: call } })
  await send({ type: 'add-line', topicId: rooms, kind: 'note', text: 'The cellar is *damp*' }, zora)
  await close()
  await send({ type: 'set-takeaway', text: 'I will quit in March' }, zora)
})

async function aDraft() {
  const meeting = await aClosedBoard()
  const { eventId, organizer, zora, notes, organizerActor } = meeting

  const write = async (command: typeof saveNotes, change: Partial<NotesInput> = {}) => {
    const { markdown, revision } = await notes()
    return command(organizer, eventId, { markdown, revision, ...change })
  }
  const offers = async () => newOffersOf((await notes()).markdown, (await organizerActor()).missing)
  const erase = async (words = false) => {
    const { id: personId, email } = await db().person.findUniqueOrThrow({ where: { id: zora.personId } })
    accepted(await deletePersonAsOrganizer(organizer, { personId, email, words }))
  }
  const { id: noteId } = await db().line.findFirstOrThrow({ where: { kind: 'note' } })
  return { ...meeting, noteId, write, offers, erase }
}
type Draft = Awaited<ReturnType<typeof aDraft>>

const forReaders = async () =>
  JSON.stringify([
    await db().notes.findMany({ select: { markdown: true, tree: true } }),
    await db().notesTopic.findMany({ select: { title: true, slug: true, text: true } }),
    await db().searchItem.findMany({ select: { title: true, body: true } }),
  ])
const withVersions = async () => `${await forReaders()}${JSON.stringify(await db().textVersion.findMany())}`

const withdrawals: [string, string, (draft: Draft) => Promise<void>][] = [
  ['takeaway is withdrawn', 'I will quit in March', ({ send, zora }) => send({ type: 'remove-takeaway' }, zora)],
  [
    'note is hidden',
    'The cellar is *damp*',
    ({ send, noteId }) => send({ type: 'hide', what: 'line', targetId: noteId }),
  ],
  ['topic is hidden', 'Fraud', ({ send, fraud }) => send({ type: 'hide', what: 'topic', targetId: fraud })],
  [
    'note is deleted by its author on the reopened board',
    'The cellar is *damp*',
    ({ send, zora, noteId }) =>
      send({ type: 'reopen' }).then(() => send({ type: 'remove-line', lineId: noteId }, zora)),
  ],
  [
    'topic is removed on the reopened board',
    'Fraud',
    ({ send, fraud }) => send({ type: 'reopen' }).then(() => send({ type: 'remove-topic', topicId: fraud })),
  ],
]
const wordOf = (text: string) => /quit|cellar|Fraud/.exec(text)?.[0] ?? text

it.each(withdrawals)(
  'refuses a draft that gets an item back after its %s, until the button is pressed',
  async (_, text, withdraw) => {
    const draft = await aDraft()
    const { eventId, organizer, moderator, member, write, organizerActor, notes } = draft
    accepted(await write(saveNotes))
    const whole = await draft.draft()
    await withdraw(draft)
    expect(await draft.draft()).not.toContain(wordOf(text))
    accepted(await write(saveNotes, { markdown: whole }))

    expect(await organizerActor()).toMatchObject({ unpublishable: { items: [text] }, partlyQuoted: [] })
    const { markdown, revision } = await notes()
    const byApi = await runNotesAction(organizer, eventId, { action: 'publish', markdown, revision })
    for (const refused of [byApi, await write(shareNotes)])
      expect(refused).toMatchObject({ failure: { code: 'private-text', message: expect.stringContaining(text) } })

    expect(codeOf(await removeUnpublishableFromNotes(member, eventId))).toBe('not-your-notes')
    accepted(await runNotesAction(moderator, eventId, { action: 'remove-private-text' }))
    accepted(await removeUnpublishableFromNotes(moderator, eventId))
    expect((await notes()).revision).toBe(revision + 1)

    accepted(await write(publishNotes))
    expect(await forReaders()).toContain('Book the room')
    expect(await forReaders()).not.toContain(wordOf(text))
  },
)

it.each(withdrawals)('takes an item out of published notes when its %s, for good', async (_, text, withdraw) => {
  const draft = await aDraft()
  accepted(await draft.write(publishNotes))
  const before = await draft.notes()
  await withdraw(draft)

  expect(await draft.notes()).toMatchObject({ status: 'published', revision: before.revision + 1 })
  expect(await forReaders()).not.toContain(wordOf(text))
  expect(codeOf(await draft.write(saveNotes, { markdown: before.markdown }))).toBe('private-text')
})

it('refuses a takeaway that an open editor adds after it was withdrawn', async () => {
  const { zora, send, write, offers, notes } = await aDraft()
  await send({ type: 'remove-takeaway' }, zora)
  accepted(await write(saveNotes))
  await send({ type: 'set-takeaway', text: 'My boss is a fool' }, zora)
  const offered = await offers()
  await send({ type: 'remove-takeaway' }, zora)

  expect(JSON.stringify(await notes())).not.toContain('fool')
  expect(codeOf(await write(publishNotes, { markdown: withMissingItems('Notes', offered) }))).toBe('private-text')
})

it('refuses the draft of a page that was opened just before the withdrawal', async () => {
  const { eventId, zora, write } = await aDraft()
  accepted(await run(zora.claim, eventId, { type: 'remove-takeaway' }))

  expect(codeOf(await write(publishNotes))).toBe('private-text')
})

it('only points out a partial match, and spares a text that someone else has too', async () => {
  const { zora, fraud, send, write, organizerActor } = await aDraft()
  await send({ type: 'set-takeaway', text: 'I will quit in March' })
  accepted(await write(saveNotes, { markdown: '- No fraud was found\n- I will quit in March' }))
  await send({ type: 'hide', what: 'topic', targetId: fraud })
  await send({ type: 'remove-takeaway' }, zora)

  expect(await organizerActor()).toMatchObject({ unpublishable: { items: [] }, partlyQuoted: ['Fraud'] })
  accepted(await write(publishNotes))
})

it('lets no guest delete an organizer’s line by writing the same words and taking them back', async () => {
  const { zora, send, write, draft } = await aDraft()
  accepted(await write(publishNotes, { markdown: '- We meet upstairs' }))
  await send({ type: 'remove-takeaway' }, zora)
  for (const takeBack of [{ type: 'remove-takeaway' }, { type: 'set-takeaway', text: 'Other' }] as const) {
    await send({ type: 'set-takeaway', text: 'We meet upstairs' }, zora)
    await send(takeBack, zora)
  }

  expect(await draft()).toBe('- We meet upstairs')
  accepted(await write(saveNotes, { markdown: '- We meet upstairs\n- At six' }))
})

it.each(['restore', 'undo'])('keeps the notes of a hidden topic, and offers its title after %s', async (how) => {
  const { rooms, noteId, send, undo, write, offers, draft } = await aDraft()
  accepted(await write(shareNotes))
  const whole = await draft()

  for (const [what, targetId, text] of [
    ['topic', rooms, 'Rooms'],
    ['line', noteId, 'The cellar is *damp*'],
  ] as const) {
    await send({ type: 'hide', what, targetId })
    expect(await draft()).toMatch(what === 'topic' ? /^## Untitled\n\n- The cellar.*Book the room/s : /^## Rooms/)
    await (how === 'undo' ? undo() : send({ type: 'restore', what, targetId }))

    expect((await offers()).map(textOfMissingItem)).toEqual([text])
    accepted(await write(saveNotes, { markdown: withMissingItems(await draft(), await offers()) }))
    expect(await draft()).toBe(whole)
  }
})

it('unpublishes notes that lose their only item', async () => {
  const { zora, send, write, notes } = await aDraft()
  accepted(await write(publishNotes, { markdown: '## Takeaways\n\n- I will quit in March' }))
  await send({ type: 'remove-takeaway' }, zora)

  expect(await notes()).toMatchObject({ status: 'draft', markdown: '', publishedAt: null })
})

it('refuses the link to join everywhere but in the field for the recording', async () => {
  const { eventId, organizer, write, notes, organizerActor } = await aDraft()
  const markdown = `- Same call: <${call.replace('_', '%5F')}?pwd=1>`
  for (const change of [{ markdown }, { slidesUrl: call }])
    expect(codeOf(await write(publishNotes, change))).toBe('private-text')

  accepted(await write(saveNotes, { markdown, slidesUrl: call, recordingUrl: call }))
  expect((await organizerActor()).unpublishable.joinLinks).toHaveLength(2)
  accepted(await removeUnpublishableFromNotes(organizer, eventId))
  accepted(await write(publishNotes))
  expect(await notes()).toMatchObject({ markdown: '- Same call:', slidesUrl: null, recordingUrl: call })
})

it('takes a correction to notes that already had the link, but gives them no more readers', async () => {
  const { eventId, write } = await aDraft()
  accepted(await write(shareNotes, { markdown: 'See https://call.example.org/new' }))
  await db().event.update({ where: { id: eventId }, data: { joinUrl: 'https://call.example.org/new' } })

  accepted(await write(saveNotes, { markdown: 'Also see https://call.example.org/new' }))
  expect(codeOf(await write(publishNotes))).toBe('private-text')
})

it('imports notes with their event’s link to join as a draft', async () => {
  const { organizer } = await aDraft()
  const [startsAt, endsAt] = [new Date('2025-03-04T18:00Z'), new Date('2025-03-04T19:00Z')]
  const { id: eventId } = await anEvent({ date: '2025-03-04', startsAt, endsAt, joinUrl: call })
  const files = { '2025-03-04-notes.md': `# Meeting notes\n\n## Rooms\n\n- We liked ${call} a lot.\n` }
  accepted(await importFile(organizer, uploadOf(files), { timeZone: 'UTC' }))

  expect(await db().notes.findUnique({ where: { eventId } })).toMatchObject({ status: 'draft' })
})

const unnamings: [string, (draft: Draft) => Promise<unknown>][] = [
  ['she is erased', ({ erase }) => erase()],
  ['she is erased with her texts', ({ erase }) => erase(true)],
  [
    'she is erased under a new name',
    async ({ zora, erase }) => {
      await db().person.update({ where: { id: zora.personId }, data: { name: 'Z.' } })
      await db().participant.updateMany({ where: { personId: zora.personId }, data: { name: 'Z.' } })
      await erase()
    },
  ],
  ['her name is hidden on the board', ({ send, zoraId }) => send({ type: 'hide', what: 'person', targetId: zoraId })],
  [
    'her name is hidden under People',
    ({ organizer, zora }) =>
      setNameHiddenOnAllBoards(organizer, { personId: zora.personId, hidden: true }).then(() => runDueJobs()),
  ],
  [
    'the Rule is turned on',
    ({ write }) => write(saveNotes, { board: { chathamHouse: true } }).then(() => runDueJobs()),
  ],
]

it.each(unnamings)('removes an owner’s name from notes and versions when %s, but no typed one', async (_, unname) => {
  const draft = await aDraft()
  accepted(await draft.write(publishNotes, { markdown: `${await draft.draft()}\nThanks to Zora!` }))
  expect(await forReaders()).toContain('Book the room (Zora)')
  await unname(draft)

  expect(await withVersions()).not.toContain('(Zora)')
  expect(await draft.draft()).toMatch(/- Book the room\n.*Thanks to Zora!/s)
  expect(await getOpenActions(draft.organizer)).toMatchObject([{ text: 'Book the room' }])
})

it('never publishes the names with the save that turns on the Rule', async () => {
  const { write } = await aDraft()
  accepted(await write(publishNotes, { board: { chathamHouse: true } }))

  expect(await forReaders()).not.toContain('Zora')
})

it('doesn’t bring an erased name back from an editor that was open', async () => {
  const { eventId, organizer, write, notes, erase } = await aDraft()
  accepted(await write(publishNotes))
  const { markdown, revision } = await notes()
  const typed = { markdown: `Hello\n\n${markdown.trim()}`, revision }
  await erase()

  expect(codeOf(await write(saveNotes, typed))).toBe('edited-meanwhile')
  const merged = accepted(await mergeTypedWithSavedText(organizer, { textKind: 'notes', textId: eventId }, typed))
  expect(merged.markdown).toBe(typed.markdown.replace(' (Zora)', ''))

  accepted(await keepTypedAsVersion(organizer, { textKind: 'notes', textId: eventId }, { ...typed, formId: newId() }))
  expect(await withVersions()).toContain('Hello')
  expect(await withVersions()).not.toContain('(Zora)')
})

it.each([
  ['Book the room (Zora)\n- Ask Zora’s friend', 'Book the room\n- Ask Zora’s friend'],
  ['Book the big room (Zora)', 'Book the big room'],
  ['Book the room (Sam)', 'Book the room (Sam)'],
])('saves %j from a topic that was open as %j once she is erased', async (typed, saved) => {
  const { eventId, organizer, write, draft, erase } = await aDraft()
  accepted(await write(publishNotes))
  const topic = await openTopic(organizer, eventId, 0)
  await erase()

  expect(accepted(await topic.save(topic.text.replace('Book the room (Zora)', typed)))).toBeNull()
  expect(await draft()).toContain(`- ${saved}\n`)
  expect(await withVersions()).not.toContain('(Zora)')
})

it('doesn’t offer an erased name as my version of a topic', async () => {
  const { eventId, organizer, write, draft, erase } = await aDraft()
  accepted(await write(publishNotes))
  const topic = await openTopic(organizer, eventId, 0)
  await erase()
  accepted(await write(saveNotes, { markdown: (await draft()).replace('the room', 'the hall') }))

  const conflict = accepted(await topic.save(topic.text.replace('the room', 'the big room')))
  expect(conflict?.merged.overlaps).toMatchObject([{ saved: ['- Book the hall'], mine: ['- Book the big room'] }])
})

it('keeps the name of someone else who took on the same action', async () => {
  const { rooms, send, close, erase, write, draft } = await aDraft()
  const { id: ownerId } = await db().participant.findFirstOrThrow({ where: { name: 'Olga' } })
  await send({ type: 'reopen' })
  await send({ type: 'add-line', topicId: rooms, kind: 'action', text: 'Book the room', ownerId })
  await close()
  accepted(await write(publishNotes))
  await erase()

  expect(await draft()).toContain('- Book the room\n- Book the room (Olga)\n')
})

it('removes a name after an action that has gone to someone else since', async () => {
  const { send, erase, write, draft } = await aDraft()
  accepted(await write(publishNotes))
  const { id: lineId, text } = await db().line.findFirstOrThrow({ where: { kind: 'action' } })
  await send({ type: 'reopen' })
  await send({ type: 'edit-line', lineId, kind: 'action', text, ownerId: null })
  expect(await draft()).toContain('Book the room (Zora)')

  await erase()
  expect(await withVersions()).not.toContain('(Zora)')
})
