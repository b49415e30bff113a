import { globSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { setActionDone } from '#domains/notes/action-items/action-items'
import {
  autosaveText,
  clearAutosaves,
  findArrivedSave,
  getTextHistory,
  getTextVersion,
  mergeTypedWithSavedText,
  previewText,
  restoreVersion,
} from '#domains/notes/editing/autosave-and-history'
import { publishNotes, saveNotes, saveNotesDraft, startNotes } from '#domains/notes/editing/commands'
import { draftNotesFromBoard } from '#domains/notes/editing/commands-draft-from-board'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import type { TextRef } from '#domains/notes/editing/rules'
import { textRefOfLibraryPage } from '#domains/notes/editing/view-library-page-ref'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { createEntry, saveEntry, upsertEntry } from '#domains/resources/library/commands-library-pages'
import { type Actor, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aClosedMeeting, aMeeting } from '#tests/integration/support/closed-meeting'
import { anEntry } from '#tests/integration/support/organize-commands-library'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

const start = 'One\n\nTwo\n\nThree'

/** A text that is a draft at `revision`, with two editors. */
type Subject = {
  ref: TextRef
  revision: number
  ana: Actor
  bo: Actor
  write: (
    actor: Actor,
    markdown: string,
    revision: number,
    how?: 'draft' | 'publish',
    saveId?: string,
  ) => Promise<string>
  stored: () => Promise<{ markdown: string; status: string; revision: number }>
}

const subjects: Record<string, () => Promise<Subject>> = {
  notes: async () => {
    const { eventId, organizer: ana } = await aMeeting()
    valued(await startNotes(ana, eventId))
    const commands = { save: saveNotes, draft: saveNotesDraft, publish: publishNotes }
    const write: Subject['write'] = async (actor, markdown, revision, how, saveId) =>
      codeOf(await commands[how ?? 'save'](actor, eventId, { markdown, revision, saveId }))
    await write(ana, start, 0)
    const stored = () => db().notes.findUniqueOrThrow({ where: { eventId } })
    return {
      ref: { textKind: 'notes', textId: eventId },
      revision: 1,
      ana,
      bo: await aMember('Bo', 'organizer'),
      write,
      stored,
    }
  },
  'a page': async () => {
    const ana = await aMember('Olga', 'organizer')
    const { id } = valued(await createEntry(ana, { ...anEntry, markdown: start }, 'draft'))
    const write: Subject['write'] = async (actor, markdown, revision, how, saveId) =>
      codeOf(await saveEntry(actor, { id, revision, saveId }, { ...anEntry, markdown }, how ?? 'save'))
    const stored = () => db().entry.findUniqueOrThrow({ where: { id } })
    return { ref: textRefOfLibraryPage(id), revision: 0, ana, bo: await aMember('Bo', 'organizer'), write, stored }
  },
}

async function textsOf(actor: Actor, ref: TextRef): Promise<string[]> {
  const { versions } = await getTextHistory(actor, ref)
  return Array.fromAsync(versions, async ({ id }) => valued(await getTextVersion(actor, ref, id)).markdown)
}

describe.each(Object.entries(subjects))('%s', (_name, aSubject) => {
  it('autosaves for its author alone, and leaves the published text as it is', async () => {
    const { ref, revision, ana, bo, write, stored } = await aSubject()
    await write(ana, start, revision, 'publish')
    const [before, formId] = [await stored(), newId()]
    for (const markdown of ['Half', 'Half a thought'])
      valued(await autosaveText(ana, ref, { formId, markdown, revision: before.revision }))
    expect(await stored()).toEqual(before)
    const { resumed } = await getTextHistory(ana, ref)
    expect(resumed).toMatchObject({ markdown: 'Half a thought', revision: before.revision })
    expect(await textsOf(ana, ref)).toEqual([start])
    expect(await getTextHistory(bo, ref)).toMatchObject({ resumed: null, versions: [{ author: 'Olga' }] })
    expect(codeOf(await getTextVersion(bo, ref, resumed?.id ?? ''))).toBe('no-such-version')
    await clearAutosaves(bo, ref, { formId })
    expect((await getTextHistory(ana, ref)).resumed).toEqual(resumed)
    await clearAutosaves(ana, ref, { formId: newId(), resumedId: resumed?.id })
    expect((await getTextHistory(ana, ref)).resumed).toBeNull()
  })

  it('keeps what each of two tabs has typed, also after a save', async () => {
    const { ref, revision, ana, write } = await aSubject()
    const [one, other] = [newId(), newId()]
    await autosaveText(ana, ref, { formId: one, markdown: 'Tea', revision })
    const resumedId = (await getTextHistory(ana, ref)).resumed?.id
    await autosaveText(ana, ref, { formId: one, markdown: 'Tea and milk', revision })
    await autosaveText(ana, ref, { formId: other, resumedId, markdown: 'Tea and cake', revision })
    await write(ana, 'Coffee', revision)
    valued(await clearAutosaves(ana, ref, { formId: newId() }))
    expect((await getTextHistory(ana, ref)).resumed).toBeNull()
    expect(await textsOf(ana, ref)).toEqual(['Coffee', 'Tea and cake', 'Tea and milk', start])
  })

  it('restores a version into the editor only, and keeps the text that it replaces', async () => {
    const { ref, revision, ana, bo, write, stored } = await aSubject()
    await write(bo, 'Shorter', revision, 'publish')
    const { versions, formId } = await getTextHistory(ana, ref)
    expect(versions.map(({ author }) => author)).toEqual(['Bo', 'Olga'])
    const typed = { formId, markdown: 'Typed', revision: revision + 1 }
    expect(valued(await restoreVersion(ana, ref, versions[1]?.id ?? '', typed))).toBe(start)
    await autosaveText(ana, ref, { ...typed, markdown: start })
    expect(await stored()).toMatchObject({ markdown: 'Shorter' })
    expect(await textsOf(ana, ref)).toEqual(['Typed', 'Shorter', start])
  })

  it('offers nothing after one Discard, whatever other tabs and a restore have left', async () => {
    const { ref, revision, ana, write } = await aSubject()
    await write(ana, 'Shorter', revision)
    const { versions, formId } = await getTextHistory(ana, ref)
    const typed = { formId, markdown: 'Typed', revision: revision + 1 }
    await autosaveText(ana, ref, { ...typed, formId: newId(), markdown: 'Other tab' })
    await restoreVersion(ana, ref, versions[1]?.id ?? '', typed)
    await autosaveText(ana, ref, { ...typed, markdown: start })
    const { resumed } = await getTextHistory(ana, ref)
    expect(resumed?.markdown).toBe(start)
    valued(await clearAutosaves(ana, ref, { formId: newId(), resumedId: resumed?.id }))
    expect((await getTextHistory(ana, ref)).resumed).toBeNull()
    expect(await textsOf(ana, ref)).toEqual(['Typed', 'Other tab', 'Shorter', start])
  })

  it('does not offer the text that restoring the saved version has replaced', async () => {
    const { ref, revision, ana, write } = await aSubject()
    await write(ana, 'Shorter', revision)
    const { versions, formId } = await getTextHistory(ana, ref)
    const typed = { formId, markdown: 'Typed', revision: revision + 1 }
    const markdown = valued(await restoreVersion(ana, ref, versions[0]?.id ?? '', typed))
    await autosaveText(ana, ref, { ...typed, markdown })
    expect((await getTextHistory(ana, ref)).resumed).toBeNull()
  })

  it('joins the changes of two editors', async () => {
    const { ref, revision, ana, bo, write } = await aSubject()
    await write(bo, 'Uno\n\nTwo\n\nThree', revision)
    await write(bo, 'Uno\n\nDos\n\nThree', revision + 1)
    const markdown = 'One\n\nTwo\n\nDrei'
    expect(await write(ana, markdown, revision)).toBe('edited-meanwhile')
    const merge = valued(await mergeTypedWithSavedText(ana, ref, { markdown, revision }))
    expect(merge).toMatchObject({ markdown: 'Uno\n\nDos\n\nDrei', overlaps: [] })
    await db().textVersion.deleteMany()
    expect(valued(await mergeTypedWithSavedText(ana, ref, { markdown, revision }))).toMatchObject({
      markdown: 'Uno\n\nDos\n\nThree',
      overlaps: [{ at: 0, mine: markdown.split('\n') }],
    })
  })

  it('keeps a line out of a resumed autosave once it was saved and cut', async () => {
    const { ref, revision, ana, bo, write } = await aSubject()
    await write(ana, `${start}\nBen said so`, revision)
    await write(bo, start, revision + 1)
    const typed = { markdown: `${start}\nBen said so\nFour`, revision }
    expect(valued(await mergeTypedWithSavedText(ana, ref, typed))).toMatchObject({
      markdown: `${start}\nFour`,
      overlaps: [{ saved: [], mine: ['Ben said so'] }],
    })
  })

  it.each([start, 'Changed'])('finds a save by its id, for its author alone (%#)', async (markdown) => {
    const { ref, revision, ana, bo, write } = await aSubject()
    const ids = { saveId: newId(), sentIds: [newId(), newId()] }
    expect(await findArrivedSave(ana, ref, ids)).toBeNull()

    await write(ana, markdown, revision, 'draft', ids.sentIds[0])
    expect(await write(ana, markdown, revision + 1, 'draft', ids.sentIds[0])).toBe('ok')
    expect(await findArrivedSave(ana, ref, ids)).toMatchObject({ revision: revision + 1 })
    expect(await findArrivedSave(bo, ref, ids)).toBeNull()

    await autosaveText(ana, ref, { ...ids, formId: newId(), markdown: 'More', revision })
    expect((await getTextHistory(ana, ref)).resumed).toMatchObject({ revision: revision + 1 })
  })

  it('never publishes with "Save draft", whichever revision the form has', async () => {
    const { revision, ana, bo, write, stored } = await aSubject()
    await write(bo, start, revision, 'publish')
    for (const seen of [revision, revision + 1])
      expect(await write(ana, 'Secret', seen, 'draft')).toBe('edited-meanwhile')
    expect(await stored()).toMatchObject({ markdown: start, status: 'published' })
  })

  it('shows no version to anyone but its editors', async () => {
    const { ref, revision, ana, write } = await aSubject()
    await write(ana, 'Public', revision, 'publish')
    const id = (await getTextHistory(ana, ref)).versions[1]?.id ?? ''
    for (const actor of [visitor, await aMember('Max')]) {
      expect((await getTextHistory(actor, ref)).versions).toEqual([])
      const typed = { formId: newId(), markdown: '', revision }
      const answers = [
        await getTextVersion(actor, ref, id),
        await restoreVersion(actor, ref, id, typed),
        await mergeTypedWithSavedText(actor, ref, typed),
        await autosaveText(actor, ref, typed),
        await previewText(actor, ref, 'Words'),
      ]
      expect(answers.map(({ ok }) => ok)).toEqual([false, false, false, false, false])
    }
    expect(codeOf(await getTextVersion(ana, textRefOfLibraryPage('new'), id))).toBe('no-such-version')
  })
})

it('still offers an autosave after its author has checked off an action, and merges the two', async () => {
  const { eventId, organizer } = await aMeeting()
  const ref = { textKind: 'notes', textId: eventId } as const
  await startNotes(organizer, eventId)
  valued(await saveNotes(organizer, eventId, { markdown: '- [ ] Book\n\nEnd', revision: 0 }))
  const typed = { markdown: '- [ ] Book\n\nThe end', revision: 1 }
  await autosaveText(organizer, ref, { ...typed, formId: newId() })
  valued(await setActionDone(organizer, { eventId, text: 'Book', done: true }))
  expect((await getTextHistory(organizer, ref)).resumed).toMatchObject(typed)
  expect(valued(await mergeTypedWithSavedText(organizer, ref, typed)).markdown).toBe('- [x] Book\n\nThe end')
})

it('sets aside, on upgrading, the autosaves that a later version had ended', async () => {
  const { eventId: notesId, organizer } = await aMeeting()
  await startNotes(organizer, notesId)
  const authorId = (await aMember('Bo')).id
  const data = ['Ended', 'Saved', 'Open'].map((markdown, at) => {
    const formId = markdown === 'Saved' ? null : newId()
    return { id: newId(), notesId, authorId, formId, markdown, revision: 0, savedAt: new Date(at) }
  })
  await db().textVersion.createMany({ data })
  const [file = ''] = globSync('prisma/migrations/*_autosaves_set_aside/migration.sql')
  await db().$executeRawUnsafe(readFileSync(file, 'utf8').replace(/^ALTER .*$/m, ''))
  expect(await db().textVersion.findMany({ where: { setAside: true } })).toMatchObject([{ markdown: 'Ended' }])
})

it('lists a board’s draft as a version only once someone has saved it', async () => {
  const { eventId, moderator } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  const { markdown } = await db().notes.findFirstOrThrow()
  valued(await saveNotesDraft(moderator, eventId, { markdown, revision: 0 }))
  valued(await saveNotesDraft(moderator, eventId, { markdown: 'Mine', revision: 1 }))
  const ref = { textKind: 'notes', textId: eventId } as const
  expect(await textsOf(moderator, ref)).toEqual(['Mine', markdown])
  expect((await getTextHistory(moderator, ref)).versions.map(({ author }) => author)).toEqual(['Mo', 'Mo'])
})

it('keeps 100 versions, and autosaves for 30 days', async () => {
  const { eventId, organizer } = await aMeeting()
  const ref = { textKind: 'notes', textId: eventId } as const
  await startNotes(organizer, eventId)
  const data = Array.from({ length: 100 }, (_, revision) => {
    return { id: newId(), notesId: eventId, revision, markdown: `Old ${revision}`, savedAt: new Date(revision) }
  })
  await db().textVersion.createMany({ data })
  await db().notes.updateMany({ data: { revision: 99, markdown: 'Old 99', fromBoard: false } })
  valued(await saveNotes(organizer, eventId, { markdown: 'New', revision: 99 }))
  await autosaveText(organizer, ref, { formId: newId(), markdown: 'Typed', revision: 100 })
  await db().textVersion.updateMany({
    where: { markdown: 'Typed' },
    data: { savedAt: new Date(Date.now() - 31 * 86_400_000) },
  })
  await purgeExpiredData()
  const texts = await textsOf(organizer, ref)
  expect([texts.length, texts[0], texts.at(-1)]).toEqual([100, 'New', 'Old 1'])
})

it('autosaves a page that was never saved', async () => {
  const [olga, bo] = [await aMember('Olga', 'organizer'), await aMember('Bo', 'organizer')]
  valued(await autosaveText(olga, textRefOfLibraryPage('new'), { formId: newId(), markdown: 'A start', revision: 0 }))
  expect((await getTextHistory(olga, textRefOfLibraryPage('new'))).resumed).toMatchObject({ markdown: 'A start' })
  expect(await getTextHistory(bo, textRefOfLibraryPage('new'))).toMatchObject({ resumed: null, versions: [] })
  expect(await db().entry.count()).toBe(0)
})

it('puts notes and pages for an import, without emails, and keeps the text that it replaces', async () => {
  const { eventId, organizer } = await aMeeting()
  const [id, publishedAt] = [newId(), new Date('2020-01-01')]
  const { markdown: _markdown, ...entry } = anEntry
  for (const markdown of ['First', 'Second'])
    await transaction(async (tx) => {
      await upsertManyNotes(tx, [{ eventId, text: renderMarkdownOrThrow(markdown), publishedAt, extras: { came: 9 } }])
      await upsertEntry(tx, {
        ...entry,
        id,
        author: null,
        publishedAt,
        formerTitles: ['Time'],
        text: renderArticleOrThrow(markdown),
      })
    })
  expect(await db().notes.findMany()).toMatchObject([{ status: 'published', publishedAt, came: 9 }])
  expect(await db().entry.findMany()).toMatchObject([{ slug: 'clocks', status: 'published', formerTitles: ['Time'] }])
  for (const ref of [{ textKind: 'notes', textId: eventId } as const, textRefOfLibraryPage(id)])
    expect(await textsOf(organizer, ref)).toEqual(['Second', 'First'])
  expect(await db().$queryRaw`SELECT 1 FROM graphile_worker.jobs WHERE task_identifier = 'thank-guests'`).toEqual([])
})
