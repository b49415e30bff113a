import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { publishNotes } from '#domains/notes/editing/commands'
import { draftNotesFromBoard } from '#domains/notes/editing/commands-draft-from-board'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { seedEmptySite } from '#domains/sample/seed'
import { db, transaction } from '#lib/db/client'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aClosedMeeting, aMeeting } from '#tests/integration/support/closed-meeting'
import { exported } from '#tests/integration/support/community'
import { valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { uploadOf } from '#tests/support/text/imports'

const date = '2026-01-01'
const markdown = '## Layoffs\n\n- Zora said that her team is next.\n'
const upload = uploadOf({ [`${date}-notes.md`]: `---\nlocation: The library\n---\n# Minutes\n\n${markdown}` })

/** Previews the notes, then imports them. Returns the remarks of both, and what became of the notes. */
async function imported() {
  await db().event.updateMany({ data: { date } })
  const remarks = async (dryRun: boolean) =>
    valued(await importFile(null, upload, { dryRun, timeZone: 'UTC' })).problems.map(({ message }) => message)
  const [preview, report] = [await remarks(true), await remarks(false)]
  const { status } = await db().notes.findFirstOrThrow({ where: { markdown: { contains: 'Zora' } } })
  return { preview, report, status }
}

const held = (words: string) => {
  const remarks = [expect.stringContaining(words)]
  return { preview: remarks, report: remarks, status: 'draft' }
}

it('keeps imported notes of an event under the Chatham House Rule as a draft, which an organizer publishes', async () => {
  const { eventId, organizer } = await aMeeting()
  await db().event.updateMany({ data: { chathamHouse: true } })
  expect(await imported()).toEqual(held('Chatham House Rule'))
  valued(await publishNotes(organizer, eventId, { markdown, revision: 1 }))
  expect(await db().notes.findMany()).toMatchObject([{ eventId, status: 'published' }])
})

it('keeps them as a draft if that event has notes already, so that they come with an event of their own', async () => {
  await draftNotesFromBoard((await aClosedMeeting()).eventId)
  await db().event.updateMany({ data: { chathamHouse: true } })
  expect(await imported()).toEqual(held('Chatham House Rule'))
  expect(await db().event.count()).toBe(2)
})

it('keeps them as a draft if the rule is the site’s default', async () => {
  await seedEmptySite('A new site')
  await db().site.updateMany({ data: { chathamHouse: true } })
  expect(await imported()).toEqual(held('Chatham House Rule'))
  expect(await db().event.findMany()).toMatchObject([{ status: 'published' }])
})

it('keeps them as a draft if the event’s board has private notes', async () => {
  await aClosedMeeting()
  await db().event.updateMany({ data: { notesHidden: true } })
  expect(await imported()).toEqual(held('board has private notes'))
})

it('publishes them if the event’s board is not under the rule and has no notes, whatever the site’s default', async () => {
  await seedEmptySite('A new site')
  await aMeeting()
  await db().site.updateMany({ data: { chathamHouse: true, notesHidden: true } })
  expect(await imported()).toEqual({ preview: [], report: [], status: 'published' })
})

it('publishes neither empty notes nor notes under the rule, whoever puts them', async () => {
  const [ruled, empty] = [await aMeeting(), await aMeeting()]
  await db().event.update({ where: { id: ruled.eventId }, data: { chathamHouse: true } })
  const put = (eventId: string, text: string) => ({
    eventId,
    text: renderMarkdownOrThrow(text),
    publishedAt: new Date(),
  })
  await transaction((tx) => upsertManyNotes(tx, [put(ruled.eventId, markdown), put(empty.eventId, ' ')]))
  expect(await db().notes.findMany()).toMatchObject(Array(2).fill({ status: 'draft', publishedAt: null }))
})

it('brings back published notes under the rule from a site’s own export', async () => {
  await seedEmptySite('The old site')
  const { eventId, organizer } = await aClosedMeeting()
  await draftNotesFromBoard(eventId)
  await db().site.updateMany({ data: { chathamHouse: true } })
  valued(await publishNotes(organizer, eventId, { markdown, revision: 0, board: { chathamHouse: true } }))
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')
  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  const notes = await db().notes.findMany({ include: { event: true } })
  expect(notes).toMatchObject([{ status: 'published', event: { chathamHouse: true } }])
})
