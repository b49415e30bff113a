import { describe, expect, it } from 'vitest'
import {
  autosaveText,
  getTextHistory,
  getTextVersion,
  mergeTypedWithSavedText,
} from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes } from '#domains/notes/editing/commands'
import { updateNotesDraft } from '#domains/notes/editing/commands-draft-from-board'
import { withdrawnTextHashOf } from '#lib/auth/withdrawn-text-hash'
import { db } from '#lib/db/client'
import { migrationNames, readMigrationSql } from '#lib/db/migrate/read-migration-files'
import { newId } from '#lib/ids'
import { wholeItemKeyOf } from '#lib/text/find-in-markdown'
import { accepted, codeOf, run } from '#tests/integration/support/board'
import { openTopic } from '#tests/integration/support/topic-edits'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aDraftWithTypos, type DraftWithTypos, storedNotes, typos, withTyposMended } from './taken-notes.ts'

const withdrawals: [string, RegExp, (draft: DraftWithTypos) => Promise<void>][] = [
  ['a withdrawn takeaway', /Globex/, ({ send, zora }) => send({ type: 'remove-takeaway' }, zora)],
  ['a withdrawn note', /damp/, ({ send, zora, noteId }) => send({ type: 'remove-line', lineId: noteId }, zora)],
  ['a hidden note', /damp/, ({ send, noteId }) => send({ type: 'hide', what: 'line', targetId: noteId })],
  ['a hidden topic', /Fraud/, ({ send, fraud }) => send({ type: 'hide', what: 'topic', targetId: fraud })],
]

describe.each(withdrawals)('%s whose typos were mended', (_, words, withdraw) => {
  it.each(['edit', 'publish'] as const)('leaves the notes after %s, and can’t be published again', async (how) => {
    const meeting = await aDraftWithTypos()
    await meeting[how](withTyposMended)
    const markdown = await meeting.draft()
    await withdraw(meeting)

    expect(await meeting.draft()).not.toMatch(words)
    expect(await meeting.draft()).toMatch(/Book the room.*Ask an auditor/s)
    expect(codeOf(await meeting.write(publishNotes, { markdown }))).toBe('private-text')
  })

  it('leaves the text of an editor who hasn’t saved yet', async () => {
    const meeting = await aDraftWithTypos()
    const { markdown, revision } = await meeting.notes()
    await withdraw(meeting)

    const typed = { markdown: withTyposMended(markdown).trim(), revision }
    const merge = accepted(await mergeTypedWithSavedText(meeting.organizer, meeting.ref, typed))
    expect(JSON.stringify(merge)).not.toMatch(words)
    expect(merge.markdown).toContain('Ask an auditor')
  })

  it('is in no version that an editor can open', async () => {
    const { organizer, ref, ...meeting } = await aDraftWithTypos()
    await meeting.edit(withTyposMended)
    await withdraw({ organizer, ref, ...meeting })

    for (const { id } of (await getTextHistory(organizer, ref)).versions)
      expect(accepted(await getTextVersion(organizer, ref, id)).markdown).not.toMatch(words)
  })
})

it('refuses to publish a mended line in the moment before its withdrawal reaches the notes', async () => {
  const { eventId, zora, edit, write } = await aDraftWithTypos()
  await edit(withTyposMended)
  accepted(await run(zora.claim, eventId, { type: 'remove-takeaway' }))

  expect(codeOf(await write(publishNotes))).toBe('private-text')
})

it('offers no mended item again', async () => {
  const { edit, offers } = await aDraftWithTypos()
  await edit(withTyposMended)

  expect(await offers()).toEqual({ fresh: [], leftOut: [] })
})

it.each(withdrawals.slice(1, 3))('removes one line for %s, however often it runs', async (_, __, withdraw) => {
  const meeting = await aDraftWithTypos()
  const similar = '- The old cellar is too damp'
  await meeting.publish((markdown) => `${withTyposMended(markdown)}\n## Also\n\n${similar}`)
  await withdraw(meeting)
  await updateNotesDraft(meeting.eventId)

  expect((await meeting.draft()).match(/.*damp.*/g)).toEqual([similar])
  expect((await meeting.organizerActor()).unpublishable.items).toEqual([])
})

it('leaves a line in mostly other words', async () => {
  const { zora, send, publish, draft } = await aDraftWithTypos()
  await publish((markdown) => markdown.replace(typos.takeaway[0], 'One of us is looking for a new job'))
  await send({ type: 'remove-takeaway' }, zora)

  expect(await draft()).toContain('One of us is looking for a new job')
})

it.each(['We meet upstairs at six', 'we meet upstiars at six'])(
  'lets no guest delete or block an organizer’s line by typing “%s”, even across a save',
  async (text) => {
    const { zora, send, edit, write, draft, organizerActor } = await aDraftWithTypos()
    await send({ type: 'remove-takeaway' }, zora)
    await edit(() => '- We meet upstairs at six')
    await send({ type: 'set-takeaway', text }, zora)
    await edit((markdown) => `${markdown}\n- Bring tea`)
    await send({ type: 'remove-takeaway' }, zora)

    expect(await draft()).toBe('- We meet upstairs at six\n- Bring tea')
    expect(await organizerActor()).toMatchObject({ unpublishable: { items: [] }, hiddenWords: [] })
    accepted(await write(publishNotes))
  },
)

it('removes a takeaway that an editor saved in the moment before its withdrawal reached the notes', async () => {
  const { eventId, zora, rooms, send, edit, draft } = await aDraftWithTypos()
  await edit((markdown) => markdown)
  await send({ type: 'add-topic-takeaway', topicId: rooms, text: 'my boss is a fool' }, zora)
  const { id: lineId } = await db().line.findFirstOrThrow({ where: { text: 'my boss is a fool' } })
  accepted(await run(zora.claim, eventId, { type: 'remove-line', lineId }))
  await edit((markdown) => `${markdown}\n- My boss is a fool.`)
  await runDueJobs()

  expect(await draft()).not.toContain('fool')
})

it('refuses a withdrawn takeaway that an editor has added and mended, but not saved', async () => {
  const { organizer, ref, zora, rooms, send, publish, write, notes } = await aDraftWithTypos()
  await publish((markdown) => markdown)
  await send({ type: 'add-topic-takeaway', topicId: rooms, text: 'my bos is a fol' }, zora)
  const { id: lineId } = await db().line.findFirstOrThrow({ where: { text: 'my bos is a fol' } })
  const { markdown: saved, revision } = await notes()
  const markdown = `${saved}\n- My boss is a fool`
  accepted(await autosaveText(organizer, ref, { markdown, revision, formId: newId(), addedIds: [lineId] }))
  await send({ type: 'remove-line', lineId }, zora)

  expect(codeOf(await write(saveNotes, { markdown }))).toBe('private-text')
})

it.each(['save', 'autosave'])(
  'drops an added takeaway that is withdrawn and then mended, at the next %s',
  async (how) => {
    const { organizer, ref, zora, rooms, send, publish, write, notes } = await aDraftWithTypos()
    await publish((markdown) => markdown)
    await send({ type: 'add-topic-takeaway', topicId: rooms, text: 'my bos is a fol' }, zora)
    const { id: lineId } = await db().line.findFirstOrThrow({ where: { text: 'my bos is a fol' } })
    await send({ type: 'remove-line', lineId }, zora)

    const { markdown, revision } = await notes()
    const typed = {
      markdown: `${markdown}\n- My boss is a fool\n- Bring tea`,
      revision,
      addedTexts: ['my bos is a fol'],
    }
    accepted(
      how === 'save'
        ? await write(saveNotes, typed)
        : await autosaveText(organizer, ref, { ...typed, formId: newId() }),
    )

    expect(await storedNotes()).toContain('Bring tea')
    expect(await storedNotes()).not.toContain('boss')
  },
)

it.each(['before', 'after'])(
  'keeps a similar line that an editor types after the item left, %s being cut',
  async (when) => {
    const { organizer, ref, eventId, noteId, send, edit, notes, draft } = await aDraftWithTypos()
    await edit((markdown) => (when === 'after' ? markdown.replace(`- ${typos.note[0]}`, '') : markdown))
    await send({ type: 'hide', what: 'line', targetId: noteId })
    const { markdown, revision } = await notes()
    const typed = { markdown: `${markdown}\n- The cellar is not too damp`, revision }

    expect(accepted(await mergeTypedWithSavedText(organizer, ref, typed)).markdown).toBe(typed.markdown)
    await edit(() => typed.markdown)
    await updateNotesDraft(eventId)
    expect(await draft()).toBe(typed.markdown)
  },
)

it('takes a hidden item’s very words out of published notes, even if an editor wrote them first', async () => {
  const { send, publish, draft } = await aDraftWithTypos()
  await publish(() => '- Bo is a fool\n- Bring tea')
  await send({ type: 'set-takeaway', text: 'Bo is a fool' })
  const { id: targetId } = await db().line.findFirstOrThrow({ where: { text: 'Bo is a fool' } })
  await send({ type: 'hide', what: 'line', targetId })

  expect(await draft()).toBe('- Bring tea')
})

it.each([
  ['stays when that guest takes theirs back', 'olga', true],
  ['leaves when its own author takes it back', 'zora', false],
] as const)('a mended line whose wording another guest has typed %s', async (_, who, stays) => {
  const meeting = await aDraftWithTypos()
  await meeting.edit((markdown) => markdown)
  await meeting.send({ type: 'set-takeaway', text: typos.takeaway[1] })
  await meeting.publish(withTyposMended)
  await meeting.send({ type: 'remove-takeaway' }, meeting[who])

  expect((await meeting.draft()).includes('Globex')).toBe(stays)
})

it('removes all sentences of a takeaway that an editor has split', async () => {
  const { zora, send, publish, draft } = await aDraftWithTypos()
  const text = 'I earn 90k at Initech. My boss is Peter. He is being investigated. Sad!'
  await send({ type: 'set-takeaway', text }, zora)
  await publish((markdown) => markdown.replace(text, text.replaceAll('. ', '.\n- ')))
  await send({ type: 'remove-takeaway' }, zora)

  expect(await draft()).not.toMatch(/Initech|Peter|investigated/)
})

it.each([true, false])(
  'keeps a withdrawn line out of an open topic after an erasure (with texts: %s)',
  async (words) => {
    const { eventId, organizer, zora, noteId, send, erase, draft } = await aDraftWithTypos()
    const topic = await openTopic(organizer, eventId, 0)
    await send({ type: 'remove-line', lineId: noteId }, zora)
    await erase(words)
    await runDueJobs()

    const conflict = accepted(await topic.save(withTyposMended(topic.text).replace('- The', '- Bring tea\n- The')))
    expect(JSON.stringify(conflict) + (await draft())).toContain('Bring tea')
    expect(JSON.stringify(conflict) + (await draft())).not.toMatch(/damp|Zora/)
  },
)

it('keeps a published line whose earlier words 0.16.0 stored', async () => {
  const { eventId, noteId, publish, draft } = await aDraftWithTypos()
  await publish((markdown) => markdown)
  await db().notes.updateMany({ data: { takenBack: [`${noteId}\nteh celar is to`] } })
  const name = (await migrationNames()).find((one) => one.endsWith('_settle_taken_back')) ?? ''
  await db().$executeRawUnsafe(await readMigrationSql(name))
  await updateNotesDraft(eventId)

  expect(await draft()).toContain(typos.note[0])
})

it('takes the mended wording again once its item is restored', async () => {
  const { noteId, send, publish, write, draft } = await aDraftWithTypos()
  await publish(withTyposMended)
  const markdown = await draft()
  await send({ type: 'hide', what: 'line', targetId: noteId })
  await send({ type: 'restore', what: 'line', targetId: noteId })

  accepted(await write(saveNotes, { markdown }))
})

it('refuses a text whose hash an earlier release stored', async () => {
  const { eventId, write } = await aDraftWithTypos()
  await db().notes.updateMany({ data: { withdrawnHashes: [withdrawnTextHashOf(eventId, wholeItemKeyOf('Call Bo'))] } })

  expect(codeOf(await write(publishNotes, { markdown: '- [ ] Call Bo (Olga)' }))).toBe('private-text')
})

it('keeps others’ notes in the draft when their topic is hidden', async () => {
  const { rooms, send, draft } = await aDraftWithTypos()
  await send({ type: 'hide', what: 'topic', targetId: rooms })

  expect(await draft()).toMatch(/^## Untitled\n.*too? damp.*Book the room/s)
  expect(await draft()).not.toContain('Rooms')
})

describe('erasing a person with their texts', () => {
  it.each(['edit', 'publish'] as const)('takes their mended words out of all that %s stored', async (how) => {
    const meeting = await aDraftWithTypos()
    await meeting[how](withTyposMended)
    await meeting.edit((markdown) => markdown.replace('at Globex.', 'at Globex soon'))
    await meeting.erase(true)

    expect(await storedNotes()).not.toMatch(/globex|damp|fraud/i)
    expect(await meeting.draft()).toMatch(/Book the room\n.*Untitled\n.*Ask an auditor/s)
    expect(await meeting.offers()).toEqual({ fresh: [], leftOut: [] })
  })

  it('takes what they withdrew earlier, and what an editor cut, out of the versions', async () => {
    const { zora, send, edit, erase } = await aDraftWithTypos()
    await edit(withTyposMended)
    await edit((markdown) => markdown.replace(`- ${typos.note[1]}`, ''))
    await send({ type: 'remove-takeaway' }, zora)
    await erase(true)

    expect(await storedNotes()).not.toMatch(/globex|damp/i)
  })

  it('doesn’t let an open editor bring them back', async () => {
    const { organizer, ref, edit, erase, notes } = await aDraftWithTypos()
    await edit(withTyposMended)
    const { markdown, revision } = await notes()
    const typed = { markdown: `Hello\n\n${markdown}`, revision }
    await erase(true)

    accepted(await autosaveText(organizer, ref, { ...typed, formId: newId() }))
    expect(JSON.stringify(await mergeTypedWithSavedText(organizer, ref, typed))).not.toMatch(/globex|damp|fraud/i)
    expect(await storedNotes()).not.toMatch(/globex|damp|fraud/i)
  })

  it('leaves their anonymous topic', async () => {
    const { publish, erase, draft } = await aDraftWithTypos()
    await db().topic.updateMany({ where: { title: 'Fraud' }, data: { anonymous: true } })
    await publish((markdown) => markdown)
    await erase(true)

    expect(await draft()).toContain('Fraud')
    expect(await draft()).not.toContain('Globex')
  })
})

it('keeps the words of a person who is erased without their texts', async () => {
  const { publish, erase, draft } = await aDraftWithTypos()
  await publish(withTyposMended)
  await erase(false)

  expect(await draft()).toMatch(/damp.*Globex.*Frauds/s)
})
