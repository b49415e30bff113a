import { globSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  autosaveText,
  getTextHistory,
  getTextVersion,
  mergeTypedWithSavedText,
} from '#domains/notes/editing/autosave-and-history'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aRunningMeeting } from '#tests/integration/notes/drafted-meeting'
import { accepted } from '#tests/integration/support/board'

/** A draft with Zora's takeaway, and what an editor can read of its history. */
async function aTakeaway() {
  const meeting = await aRunningMeeting()
  const { eventId, organizer, zora, send } = meeting
  const ref = { textKind: 'notes', textId: eventId } as const
  await meeting.close()
  await send({ type: 'set-takeaway', text: 'An *insult*' }, zora)
  const { id: targetId } = await db().line.findFirstOrThrow({ where: { topicId: null } })
  const { markdown, revision } = await meeting.notes()
  return {
    ...{ ...meeting, ref, typed: { markdown: `My intro\n\n${markdown.trim()}`, revision } },
    hidden: () => send({ type: 'hide', what: 'line', targetId }),
    'taken back': () => send({ type: 'remove-takeaway' }, zora),
    versions: async () => {
      const { versions } = await getTextHistory(organizer, ref)
      return Array.fromAsync(versions, async ({ id }) => accepted(await getTextVersion(organizer, ref, id)).markdown)
    },
  }
}

describe.each(['hidden', 'taken back'] as const)('a takeaway that was %s', (how) => {
  it('is in no draft of the board, not even by its id', async () => {
    const meeting = await aTakeaway()
    await meeting[how]()
    expect(await meeting.versions()).toEqual([])
    for (const { id } of await db().textVersion.findMany())
      expect(await getTextVersion(meeting.organizer, meeting.ref, id)).toMatchObject({ ok: false })
  })

  it('is in no merge, and leaves the text of an editor who had the draft open', async () => {
    const { organizer, ref, typed, ...meeting } = await aTakeaway()
    await meeting[how]()
    for (const markdown of [typed.markdown, ''])
      expect(JSON.stringify(await mergeTypedWithSavedText(organizer, ref, { ...typed, markdown }))).not.toContain(
        'insult',
      )
    const { markdown } = accepted(await mergeTypedWithSavedText(organizer, ref, typed))
    expect(markdown).toBe(`My intro\n\n${(await meeting.draft()).trim()}`)
  })

  it('leaves an autosaved text', async () => {
    const { organizer, ref, typed, ...meeting } = await aTakeaway()
    accepted(await autosaveText(organizer, ref, { ...typed, formId: newId() }))
    await meeting[how]()
    expect((await getTextHistory(organizer, ref)).resumed?.markdown).toMatch(/^My intro(?!.*insult).*Book the room/s)
  })

  it('leaves saved versions once the notes no longer have it', async () => {
    const meeting = await aTakeaway()
    await meeting.save(meeting.typed.markdown)
    await meeting[how]()
    await meeting.save('Shorter')
    const rest = expect.stringMatching(/^My intro(?!.*insult).*Book the room/s)
    // The site saved a version of its own when the takeaway left.
    expect(await meeting.versions()).toEqual(['Shorter', rest, rest])
  })
})

it('leaves hidden words out of a version in which an editor had typed them', async () => {
  const { save, hidden, versions } = await aTakeaway()
  await save('Intro\nOne of us wrote “an insult”')
  await save('Shorter')
  await hidden()
  expect(await versions()).toEqual(['Shorter', 'Intro'])
})

it('keeps the whole text of an editor whose draft was emptied because the board is open again', async () => {
  const { organizer, close, undo, notes, eventId } = await aRunningMeeting()
  await close()
  const { markdown, revision } = await notes()
  const typed = { markdown: `My intro\n\n${markdown.trim()}`, revision }
  await undo()
  const merge = accepted(await mergeTypedWithSavedText(organizer, { textKind: 'notes', textId: eventId }, typed))
  expect(merge).toMatchObject({ markdown: typed.markdown, changes: [] })
})

it('recognizes, on upgrading, the drafts of boards among the versions', async () => {
  const { eventId: notesId, save, versions, ...meeting } = await aTakeaway()
  await meeting['taken back']()
  await save('## By someone who was deleted since')
  const imported = { id: newId(), notesId, revision: 9, markdown: '## Imported\n\n- A note\n', savedAt: new Date(0) }
  await db().textVersion.create({ data: imported })
  await db().textVersion.updateMany({ data: { fromBoard: false, authorId: null } })
  const [file = ''] = globSync('prisma/migrations/*_board_drafts/migration.sql')
  await db().$executeRawUnsafe(/^UPDATE .*?;$/ms.exec(readFileSync(file, 'utf8'))?.[0] ?? '')
  expect(await versions()).toEqual(['## By someone who was deleted since', imported.markdown])
})
