import { expect, it } from 'vitest'
import { readTakenBackTexts } from '#domains/notes/store'
import { newOffersOf } from '#domains/notes/text/rules-board-offers'
import { textOfMissingItem, withMissingItems } from '#domains/notes/text/rules-missing-board-items'
import { containsAny } from '#domains/notes/text/rules-text-matching'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { accepted } from '#tests/integration/support/board'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aRunningMeeting } from './drafted-meeting.ts'

const vendor = 'Our vendor is the problem'
const nothing = { fresh: [], leftOut: [], warned: [] }

/** The saved notes have Zora's closing takeaway, unless `edit` changes that. */
async function savedWith(takeaway: string, edit = (markdown: string) => markdown) {
  const meeting = await aRunningMeeting()
  const { send, zora, draft, organizerActor } = meeting
  const say = (text: string) => send({ type: 'set-takeaway', text }, zora)
  await meeting.close()
  await say(takeaway)
  await meeting.save(edit(await draft()))

  const editor = async () => {
    const { missing, hiddenWords } = await organizerActor()
    const fresh = newOffersOf(await draft(), missing)
    const leftOut = missing.filter((offer) => !fresh.includes(offer))
    return { fresh: fresh.map(textOfMissingItem), leftOut: leftOut.map(textOfMissingItem), warned: hiddenWords }
  }
  const addAll = async () => meeting.save(withMissingItems(await draft(), (await organizerActor()).missing))
  const rewriteAction = async (text: string) => {
    const { id: lineId } = await db().line.findFirstOrThrow({ where: { kind: 'action' } })
    await send({ type: 'reopen' })
    await send({ type: 'edit-line', lineId, kind: 'action', text })
  }
  return { ...meeting, say, editor, addAll, rewriteAction }
}

it.each([
  ['rewritten', vendor, ['Set a budget'], true],
  ['rewritten twice', vendor, ['Ask around', 'Set a budget'], true],
  ['shortened', 'Measure first, then decide', ['Measure first'], true],
  ['extended', 'Measure first.', ['Measure first, then decide'], false],
  ['extended, then rewritten', 'Measure first', ['Measure first, then decide', 'Set a budget'], true],
  ['rewritten, then extended', 'Measure first', ['Set a budget', 'Always measure first'], false],
  ['given other punctuation', 'Dont guess, measure', ['Don’t guess: measure!'], false],
])('offers a takeaway that was %s, also after another save', async (_, old, texts, isWarned) => {
  const { say, editor, save, draft, addAll } = await savedWith(old)
  const warned = isWarned ? [old] : []

  for (const text of texts) await say(text)
  await save(`${await draft()}\n\nThanks, all.`)
  expect(await editor()).toEqual({ fresh: texts.slice(-1), leftOut: [], warned })

  await addAll()
  expect(await editor()).toEqual({ ...nothing, warned })
})

it.each([
  ['changed back', ['Set a budget', vendor]],
  ['put in capitals', [vendor.toUpperCase()]],
])('says nothing of a takeaway that was %s, and leaves it out once it is cut', async (_, texts) => {
  const { say, editor, save, draft } = await savedWith(vendor)

  for (const text of texts) await say(text)
  expect(await editor()).toEqual(nothing)

  await save((await draft()).replace(vendor, ''))
  expect(await editor()).toEqual({ ...nothing, leftOut: texts.slice(-1) })
})

it.each(['Set a budget', 'Our vendor'])(
  'still offers “%s” once the old words are removed and deleted',
  async (text) => {
    const { say, editor, save, draft, notes } = await savedWith('Our vendor, sadly')
    await say(text)

    await save((await draft()).replace('Our vendor, sadly', ''))

    expect(await editor()).toEqual({ ...nothing, fresh: [text] })
    expect(JSON.stringify(await notes())).not.toContain('sadly')
  },
)

it.each([
  [vendor, ''],
  ['Yes', 'Most said yes to more'],
])('keeps “%s” under Left out if it was cut before it changed', async (old, instead) => {
  const { say, editor } = await savedWith(old, (markdown) => markdown.replace(old, instead))

  await say('Set a budget')

  expect(await editor()).toEqual({ ...nothing, leftOut: ['Set a budget'] })
})

it('keeps a cut takeaway under Left out if only another note of the board has its words', async () => {
  const { send, rooms, say, editor, save, draft } = await savedWith(vendor, (markdown) => markdown.replace(vendor, ''))
  await send({ type: 'add-topic-takeaway', topicId: rooms, text: `I doubt ${vendor}` })
  await save(`${await draft()}\n\nI doubt ${vendor}`)

  await say('Set a budget')

  expect(await editor()).toEqual({ ...nothing, leftOut: ['Set a budget'] })
})

it('leaves out the new words once they were added and cut', async () => {
  const { say, editor, save, draft, addAll } = await savedWith(vendor)
  await say(`${vendor}, sadly`)
  const without = await draft()

  await addAll()
  await save(without)

  expect(await editor()).toEqual({ ...nothing, leftOut: [`${vendor}, sadly`] })
})

it('finds the old words inside an editor’s sentence', async () => {
  const { say, editor } = await savedWith(vendor, (markdown) => markdown.replace(vendor, `Some say ${vendor} here`))

  await say('Set a budget')

  expect(await editor()).toEqual({ fresh: ['Set a budget'], leftOut: [], warned: [vendor] })
})

it('offers an action that was edited after reopening, even under a reworded heading', async () => {
  const { rewriteAction, close, editor } = await savedWith(vendor, (markdown) => markdown.replace('Rooms', 'Venues'))

  await rewriteAction('Book the hall')
  await close()

  expect(await editor()).toEqual({ fresh: ['Book the hall'], leftOut: [], warned: ['Book the room'] })
})

it('stores no old words that the notes lack', async () => {
  const { rewriteAction, notes } = await savedWith(vendor, () => 'Twelve came.')

  await rewriteAction('Book the hall')

  expect((await notes()).takenBack).toEqual([])
})

it('keeps the old words out of emails, except inside another note of the board', async () => {
  const { eventId, say, editor } = await savedWith('The room')

  await say('Set a budget')

  const withdrawn = await readTakenBackTexts(db(), eventId)
  expect(['The room', 'Book the room'].map((text) => containsAny(text, withdrawn))).toEqual([true, false])
  expect((await editor()).warned).toEqual(['The room'])
})

it('warns of the first words of an extended takeaway once its author is erased with their texts', async () => {
  const { organizer, say, editor } = await savedWith(vendor)
  await say(`${vendor}, sadly`)
  const { id: personId, email } = await db().person.findFirstOrThrow({ where: { name: 'Zora' } })

  accepted(await deletePersonAsOrganizer(organizer, { personId, email, words: true }))
  await runDueJobs()

  expect((await editor()).warned).toEqual([vendor])
  expect(JSON.stringify(await db().notes.findMany())).not.toContain('sadly')
})

it('keeps nothing of the old words in a draft that no one has saved', async () => {
  const { send, close, notes } = await aRunningMeeting()
  await close()

  for (const text of [vendor, 'Set a budget']) await send({ type: 'set-takeaway', text })

  expect((await notes()).markdown).toContain('Set a budget')
  expect(JSON.stringify(await notes())).not.toContain(vendor)
})
