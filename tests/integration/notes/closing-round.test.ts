import { expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { readLinesWithUrls } from '#domains/board/store/notes-with-urls'
import { getActionsForBoard } from '#domains/notes/action-items/action-items'
import { mergeTypedWithSavedText } from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotesDraft } from '#domains/notes/editing/commands'
import { draftNotesFromBoard } from '#domains/notes/editing/commands-draft-from-board'
import { getNotesForEditor } from '#domains/notes/queries'
import { getPastMeetingsPage } from '#domains/notes/queries-list'
import { textOfMissingItem } from '#domains/notes/text/rules-missing-board-items'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aMember, aTopic, joins, run, stranger, watch } from '#tests/integration/support/board'
import { actorOf, aRecentMeeting } from '#tests/integration/support/closed-meeting'
import { runDueJobs } from '#tests/support/community/due-jobs'

/** A board that Zora has joined, just after Olga closed it. */
async function aClosingRound(titles = ['Clocks'], { isDiscussed = false } = {}) {
  const meeting = await aRecentMeeting()
  const { eventId, olga, organizer } = meeting
  const zora = await aMember('Zora')
  for (const person of [olga, zora]) await joins(person, eventId)
  let topicId = ''
  for (const title of titles) topicId = await aTopic(olga.claim, eventId, title)
  if (isDiscussed) {
    accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'discussing' }))
    accepted(await run(olga.claim, eventId, { type: 'start-topic', topicId }))
  }
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'closed' }))
  await runDueJobs()
  const send = async (who: typeof zora, command: Parameters<typeof run>[2]) => {
    accepted(await run(who.claim, eventId, command))
    await runDueJobs()
  }
  const say = (text: string) => send(zora, { type: 'set-takeaway', text })
  const hide = async () => send(olga, { type: 'hide', what: 'line', targetId: (await db().line.findFirstOrThrow()).id })
  const organizerActor = async () => accepted(await getNotesForEditor(organizer, eventId))
  const draft = async () => (await organizerActor()).notes?.markdown
  return { ...meeting, topicId, zora, send, say, hide, organizerActor, draft }
}

it('keeps an unsaved draft up to date with the closing round', async () => {
  const { zora, send, say, hide, organizerActor, draft } = await aClosingRound()
  const first = await draft()
  await say('Clocks *drift*')
  expect(await draft()).toBe(`## Takeaways\n\n- Clocks \\*drift\\*\n\n${first}`)
  expect((await organizerActor()).missing).toEqual([])
  expect(await db().notesTopic.count()).toBe(0)
  await send(zora, { type: 'remove-takeaway' })
  expect(await draft()).toBe(first)
  await say('Rudeness')
  await hide()
  expect(await draft()).toBe(first)
})

it('puts a late answer under its topic in an unsaved draft, and offers it for saved notes', async () => {
  const meeting = await aClosingRound(['Clocks'], { isDiscussed: true })
  const { eventId, topicId, organizer, zora, send, organizerActor, draft } = meeting
  await send(zora, { type: 'add-topic-takeaway', topicId, text: 'They drift' })
  const markdown = (await draft()) ?? ''
  expect(markdown).toMatch(/^## Clocks.*### Takeaways\n\n- They drift/s)

  const revision = (await organizerActor()).notes?.revision ?? 0
  accepted(await saveNotesDraft(organizer, eventId, { markdown: `${markdown}\nThanks, all`, revision }))
  await send(zora, { type: 'add-topic-takeaway', topicId, text: 'Use two' })
  expect(await draft()).not.toContain('Use two')
  expect((await organizerActor()).missing.map(textOfMissingItem)).toEqual(['Use two'])
})

it('puts a late action with its owner into an unsaved draft, and offers a late decision for saved notes', async () => {
  const meeting = await aClosingRound(['Clocks'], { isDiscussed: true })
  const { eventId, topicId, organizer, zora, send, organizerActor, draft } = meeting
  const { id: ownerId, name } = await db().participant.findFirstOrThrow({ where: { name: { startsWith: 'Zora' } } })
  await send(zora, { type: 'add-line', kind: 'action', topicId, text: 'Buy a clock', ownerId })
  const markdown = (await draft()) ?? ''
  expect(markdown).toMatch(/^## Clocks/)
  expect(markdown).toContain(`### Actions\n\n- Buy a clock (${name})`)

  const revision = (await organizerActor()).notes?.revision ?? 0
  accepted(await saveNotesDraft(organizer, eventId, { markdown: `${markdown}\nThanks, all`, revision }))
  await send(zora, { type: 'add-line', kind: 'decision', topicId, text: 'Use two' })
  expect((await organizerActor()).missing.map(textOfMissingItem)).toEqual(['Use two'])
})

it('empties the draft of a board without topics when its only takeaway is taken back', async () => {
  const { zora, send, say, draft } = await aClosingRound([])
  await say('Clocks drift')
  await send(zora, { type: 'remove-takeaway' })
  expect(await draft()).toBe('')
})

it('emails the editors once, also if two first drafts are written at the same time', async () => {
  const { eventId, say } = await aClosingRound()
  await db().notes.deleteMany()
  await db().outgoingMail.deleteMany()
  await Promise.all([draftNotesFromBoard(eventId), draftNotesFromBoard(eventId)])
  await say('Clocks drift')
  expect(await db().outgoingMail.count({ where: { kind: 'notes-drafted' } })).toBe(2)
})

it('adds takeaways to the text of an editor who opened the draft before them', async () => {
  const { eventId, organizer, say, draft } = await aClosingRound()
  const typed = { markdown: `${await draft()}\nThanks, all`, revision: 0 }
  await say('Clocks drift')
  expect(await saveNotesDraft(organizer, eventId, typed)).toMatchObject({ ok: false })
  const { markdown } = accepted(await mergeTypedWithSavedText(organizer, { textKind: 'notes', textId: eventId }, typed))
  expect(markdown).toMatch(/Clocks drift.*Thanks, all/s)
})

it.each([saveNotesDraft, publishNotes])(
  'leaves saved notes alone, and tells editors what they lack (%#)',
  async (save) => {
    const { eventId, organizer, say, organizerActor } = await aClosingRound()
    accepted(await save(organizer, eventId, { markdown: 'My words', revision: 0 }))
    await say('Clocks drift')
    const { notes, missing } = await organizerActor()
    expect([notes?.markdown, missing.map(textOfMissingItem)]).toEqual(['My words', ['Clocks drift', 'Clocks']])
  },
)

it('warns editors of a takeaway that was hidden after they quoted it', async () => {
  const { eventId, organizer, say, hide, organizerActor } = await aClosingRound()
  await say('Rudeness')
  accepted(await saveNotesDraft(organizer, eventId, { markdown: '- We spoke of rudeness', revision: 1 }))
  await hide()
  const { hiddenWords, missing } = await organizerActor()
  expect([hiddenWords, missing.map(textOfMissingItem)]).toEqual([['Rudeness'], ['Clocks']])
})

/** Zora has a sentence on the topic and one on the whole hour. */
async function twoSentences() {
  const meeting = await aClosingRound(['Clocks'], { isDiscussed: true })
  const { eventId, topicId, organizer, zora, send, say, organizerActor } = meeting
  await send(zora, { type: 'add-topic-takeaway', topicId, text: 'We *regret* ours' })
  const { id: lineId } = await db().line.findFirstOrThrow()
  await say('I regret coming')

  const takeBack = async () => {
    await send(zora, { type: 'remove-line', lineId })
    await send(zora, { type: 'remove-takeaway' })
  }
  const save = async (markdown = '', write = saveNotesDraft) =>
    accepted(await write(organizer, eventId, { markdown, revision: (await organizerActor()).notes?.revision ?? 0 }))
  return { ...meeting, takeBack, save }
}

const storedNotesAndLines = async () => JSON.stringify([await db().notes.findMany(), await db().line.findMany()])

it('drops sentences that are taken back from an unsaved draft', async () => {
  await (await twoSentences()).takeBack()

  expect(await storedNotesAndLines()).not.toContain('regret')
})

it.each([saveNotesDraft, publishNotes])(
  'warns of sentences that were taken back while the notes quote them in a longer text (%#)',
  async (write) => {
    const { takeBack, save, say, organizerActor } = await twoSentences()
    await save('Zora said: We regret ours, and I regret coming.', write)
    await takeBack()
    expect((await organizerActor()).hiddenWords).toEqual(['We *regret* ours', 'I regret coming'])

    await say('I regret coming late')
    expect((await organizerActor()).hiddenWords).toEqual(['We *regret* ours', 'I regret coming'])
    await say('I regret coming')
    expect((await organizerActor()).hiddenWords).toEqual(['We *regret* ours'])

    await say('Good hour')
    await save('My words', write)
    expect(await storedNotesAndLines()).not.toContain('regret')
  },
)

it('lists a topic called Decisions, and names it beside its action until it is hidden', async () => {
  const { eventId, topicId, organizer, olga, send, draft } = await aClosingRound(['Decisions'], { isDiscussed: true })
  accepted(await publishNotes(organizer, eventId, { markdown: `${await draft()}\n- [ ] Write up`, revision: 0 }))
  expect((await getPastMeetingsPage(1)).meetings).toMatchObject([{ topics: [{ title: 'Decisions' }] }])
  expect(await getActionsForBoard({ id: newId(), startsAt: new Date().toISOString() })).toMatchObject([
    { text: 'Write up', topic: 'Decisions' },
  ])

  await send(olga, { type: 'hide', what: 'topic', targetId: topicId })
  expect(await getActionsForBoard({ id: newId(), startsAt: new Date().toISOString() })).toMatchObject([
    { text: 'Write up', topic: null },
  ])
})

it('streams a takeaway to readers and to its author, and offers its links to the library', async () => {
  const { eventId, zora, say } = await aClosingRound()
  const [own, wall] = [await watch(zora.claim, eventId), await watch(stranger, eventId)]
  const text = 'Read https://example.org/clocks'
  await say('Clocks drift')
  await say(text)
  await own.until(({ event, data }) => event === 'me' && JSON.stringify(data).includes(text))
  await wall.until(({ event, data }) => event === 'patch' && JSON.stringify(data.closing ?? '').includes(text))
  for (const stream of [own, wall]) stream.close()
  expect(accepted(await getBoard(stranger, eventId)).closing).toMatchObject([{ text }])
  expect(await readLinesWithUrls(db(), 5)).toMatchObject([{ text, topic: 'Closing round' }])
})

it('has a takeaway in its author’s data, and deletes it with them from board, draft and versions', async () => {
  const { organizer, zora, say, draft } = await aClosingRound()
  await say('Clocks drift')
  expect(accepted(await getOwnData(actorOf(zora, 'member')))).toMatchObject({
    boards: [{ lines: [{ kind: 'takeaway', text: 'Clocks drift', topic: 'Closing round' }] }],
  })
  const { id: personId, email } = await db().person.findUniqueOrThrow({ where: { id: zora.personId } })
  accepted(await deletePersonAsOrganizer(organizer, { personId, email, words: true }))
  await runDueJobs()
  expect(await draft()).not.toContain('drift')
  expect([await db().line.count(), await db().textVersion.count()]).toEqual([0, 0])
})
