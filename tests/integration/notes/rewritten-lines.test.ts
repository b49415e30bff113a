import { expect, it } from 'vitest'
import { publishNotes, shareNotes } from '#domains/notes/editing/commands'
import { readTakenBackTexts } from '#domains/notes/store'
import { containsAny } from '#domains/notes/text/rules-text-matching'
import { db } from '#lib/db/client'
import { accepted, codeOf, run } from '#tests/integration/support/board'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aDraftWithTypos, typos, withTyposMended } from './taken-notes.ts'

const [old] = typos.takeaway
const nothing = { fresh: [], leftOut: [] }

/** The saved draft has Zora's closing takeaway, unless `edit` changes that. */
async function aSavedDraft(edit = (markdown: string) => markdown) {
  const meeting = await aDraftWithTypos()
  await meeting.edit(edit)
  const say = (text: string) => meeting.send({ type: 'set-takeaway', text }, meeting.zora)
  return { ...meeting, say }
}

it.each([
  ['rewritten', ['Set a *budget*'], 'Set a \\*budget\\*'],
  ['rewritten twice', ['Ask around', 'Set a budget'], 'Set a budget'],
  ['shortened', ['i am quiting my job'], 'i am quiting my job'],
  ['extended', [`${old}, sadly`], `${old}, sadly`],
  ['corrected', ['I am quitting my job at Globex'], 'I am quitting my job at Globex'],
  ['changed back', ['Set a budget', old], old],
])('gives a saved draft the new words of a takeaway that was %s', async (_, texts, written) => {
  const { say, offers, draft, write, organizerActor } = await aSavedDraft(withTyposMended)
  const before = await draft()

  for (const text of texts) await say(text)

  expect(await draft()).toBe(before.replace(typos.takeaway[1], written))
  expect(await offers()).toEqual(nothing)
  expect((await organizerActor()).hiddenWords).toEqual([])
  accepted(await write(publishNotes))
})

it('follows two changes that come before the notes hear of the first', async () => {
  const { eventId, zora, draft } = await aSavedDraft()
  const before = await draft()

  for (const text of ['Ask around', 'Set a budget'])
    accepted(await run(zora.claim, eventId, { type: 'set-takeaway', text }))
  await runDueJobs()

  expect(await draft()).toBe(before.replace(old, 'Set a budget'))
})

it('refuses to publish the old words, keeps none of them, and lets the author take back the new ones', async () => {
  const { zora, say, send, draft, notes, write } = await aSavedDraft()
  const markdown = await draft()
  await say('Set a budget')

  expect(JSON.stringify(await notes())).not.toContain('Globex')
  expect(codeOf(await write(publishNotes, { markdown }))).toBe('private-text')

  await send({ type: 'remove-takeaway' }, zora)
  expect(await draft()).not.toContain('budget')
})

it('keeps a takeaway under Left out if it was cut before it changed', async () => {
  const { say, offers } = await aSavedDraft((markdown) => markdown.replace(`- ${old}`, ''))

  await say('Set a budget')

  expect(await offers()).toEqual({ ...nothing, leftOut: ['Set a budget'] })
})

it.each([old, 'Bring tea'])(
  'lets no guest rewrite their line to an organizer’s and delete that (%s)',
  async (other) => {
    const { zora, say, send, draft } = await aSavedDraft(() => `- We meet upstairs\n- ${other}`)

    await say('We meet upstairs')
    await send({ type: 'remove-takeaway' }, zora)

    expect(await draft()).toMatch(/^- We meet upstairs/)
    expect(await draft()).not.toContain('Globex')
  },
)

it('offers the new words if someone else has the old ones too', async () => {
  const { zora, send, edit, offers, draft } = await aDraftWithTypos()
  await send({ type: 'set-takeaway', text: old })
  await edit((markdown) => markdown)

  await send({ type: 'set-takeaway', text: 'Set a budget' }, zora)

  expect(await draft()).toContain(old)
  expect(await offers()).toEqual({ ...nothing, fresh: ['Set a budget'] })
})

it('points out the old words inside an editor’s sentence, and keeps them out of emails', async () => {
  const quote = `During the closing round somebody suddenly told everyone ${old} and left`
  const { eventId, say, organizerActor } = await aSavedDraft((markdown) => markdown.replace(old, quote))

  await say('Set a budget')

  expect((await organizerActor()).partlyQuoted).toEqual([old])
  expect(containsAny(quote, await readTakenBackTexts(db(), eventId))).toBe(true)
})

it('rewrites an action that was edited after reopening, and keeps its owner', async () => {
  const { send, draft } = await aSavedDraft()
  const { id: lineId } = await db().line.findFirstOrThrow({ where: { kind: 'action' } })

  await send({ type: 'reopen' })
  await send({ type: 'edit-line', lineId, kind: 'action', text: 'Find a hall' })

  expect(await draft()).toContain('### Actions\n\n- Find a hall (Zora)\n')
})

it('keeps nothing of the old words in a draft that no one has saved', async () => {
  const { zora, send, notes } = await aDraftWithTypos()

  await send({ type: 'set-takeaway', text: 'Set a budget' }, zora)

  expect(await notes()).toMatchObject({ markdown: expect.stringContaining('Set a budget'), fromBoard: true })
  expect(JSON.stringify(await notes())).not.toContain('Globex')
})

it.each([
  ['published', publishNotes],
  ['shared', shareNotes],
])('refuses to rewrite a line of %s notes, but no later one', async (_, command) => {
  const { eventId, zora, noteId, send, write, draft } = await aDraftWithTypos()
  accepted(await write(command))
  const before = await draft()

  const corrected = { type: 'set-takeaway', text: typos.takeaway[1] } as const
  expect(codeOf(await run(zora.claim, eventId, corrected))).toBe('in-the-notes')
  for (const text of ['A late one', 'A later one']) await send({ type: 'set-takeaway', text })
  await send({ type: 'set-takeaway', text: old }, zora)

  await send({ type: 'reopen' })
  const edit = { type: 'edit-line', lineId: noteId, kind: 'note', text: typos.note[1] } as const
  expect(codeOf(await run(zora.claim, eventId, edit))).toBe('in-the-notes')
  expect(await draft()).toBe(before)
})

it('gives an action its owner after the closing, until someone has saved the notes', async () => {
  const { eventId, zora, noteId, send, edit, draft } = await aDraftWithTypos()
  const { id: ownerId } = await db().participant.findFirstOrThrow({ where: { personId: zora.personId } })
  const action = { type: 'edit-line', lineId: noteId, kind: 'action', text: 'Dry the cellar' } as const

  await send({ ...action, ownerId }, zora)
  expect(await draft()).toContain('- Dry the cellar (Zora')

  await edit((markdown) => `${markdown}\nThanks, all`)
  expect(codeOf(await run(zora.claim, eventId, { ...action, ownerId: null }))).toBe('in-saved-notes')
  await send({ ...action, text: 'Air the cellar' }, zora)
  expect(await draft()).toContain('- Air the cellar (Zora')
})
