import { expect, it } from 'vitest'
import { getPendingNotesEmails } from '#domains/events/notes-recipients/queries'
import { importItems } from '#domains/import/content/commands'
import { readFilesIntoPlan } from '#domains/import/content/read-files-into-plan'
import { openUpload } from '#domains/import/files/open-upload-or-path'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { saveNotes, saveNotesDraft, startNotes } from '#domains/notes/editing/commands'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { queued } from '#tests/integration/support/mails'
import { aPage, aPaper } from '#tests/integration/support/mentions'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { statementsOf } from '#tests/integration/support/statements'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { calendarOf, type Files, uploadOf } from '#tests/support/text/imports'

const run = async (files: Files, options: ImportOptions = {}) =>
  valued(await importFile(null, uploadOf(files), options))

const dateOf = (at: number) => new Date(Date.UTC(2020, 0, 1 + at)).toISOString().slice(0, 10)

/** Files of notes on as many days. They link to the library, to the next day's topic, and to nothing. */
function notesFiles(count: number, first = 0): Files {
  const textOf = (at: number) =>
    `# Coffee ${at}\n\nSee [[On clocks]].\n\n## Zürich ${at}\n\n- We read [Raft](https://example.org/raft?utm_source=x) again.\n\n` +
    `## Queues ${at}\n\n- [[Zürich ${at + 1}]], [[Nothing]], https://example.org/posts/${at}\n\n## Queues ${at}\n\nOnce more, [[On clocks]].`
  return Object.fromEntries(Array.from({ length: count }, (_, at) => [`${dateOf(first + at)}.md`, textOf(first + at)]))
}

async function aLibrary(): Promise<void> {
  await aPaper('The Raft paper', 'https://example.org/raft')
  await aPage('On clocks')
}

/** Search indexes the sentences that mention a resource in any order. This drops their words' positions, but not counts or weights. */
const unordered = (row: string) =>
  row.includes('kind:resource') ? row.replace(/':[\dA-C,]+/g, (places) => places.replace(/\d/g, '')) : row

/** All that follows from saving notes, as sorted rows with slugs in place of ids. */
async function derived(): Promise<Record<string, string[]>> {
  const names = await db().$queryRaw<{ id: string; name: string }[]>`
    SELECT "id", "slug" AS name FROM "Event" UNION ALL SELECT "id", "slug" FROM "Resource" UNION ALL SELECT "id", "slug" FROM "Entry"
    UNION ALL SELECT t."id", e."slug" || '/' || t."slug" FROM "NotesTopic" t JOIN "Event" e ON e."id" = t."eventId"`
  const nameOf = new Map(names.map(({ id, name }) => [id, name]))
  const rows: Record<string, string[]> = {}
  for (const table of [
    'Notes',
    'NotesTopic',
    'Mention',
    'LinkBinding',
    'Resource',
    'Entry',
    'SearchItem',
    'TextVersion',
  ]) {
    // The editor starts with an empty version, which no one sees.
    const all = await db().$queryRawUnsafe<{ row: string }[]>(`
      SELECT (to_jsonb(t) - '{createdAt,updatedAt,publishedAt,savedAt,authorId}'::text[])::text AS row FROM "${table}" t
       WHERE to_jsonb(t) ->> 'markdown' IS DISTINCT FROM ''`)
    rows[table] = all.map(({ row }) => unordered(row).replace(/[\da-f-]{36}/g, (id) => nameOf.get(id) ?? 'id')).sort()
  }
  return rows
}

// An import writes ten notes at a time.
it.each([
  ['published notes', false, 23],
  ['drafts', true, 3],
])('writes %s as the editor does, one by one', async (_, draft, count) => {
  await aLibrary()
  await run(notesFiles(count), { draft, skip: ['resources'] })
  const imported = await derived()
  const events = await db().event.findMany({ include: { notes: true }, orderBy: { date: 'asc' } })
  expect(imported.NotesTopic).toHaveLength(3 * count)
  expect(imported.TextVersion?.filter((row) => row.includes('Zürich'))).toHaveLength(count)
  expect(await db().resource.findMany()).toMatchObject([{ meetingCount: draft ? 0 : count }])

  await resetDatabase()
  await aLibrary()
  const olga = await aMember('Olga', 'organizer')
  for (const { notes, id, slug, title, mode, date, place, startsAt, endsAt, summary, summaryTree, status } of events) {
    await anEvent({ id, slug, title, mode, date, place, startsAt, endsAt, summary, summaryTree: summaryTree ?? {} })
    valued(await startNotes(olga, id))
    valued(
      await (draft ? saveNotesDraft : publishAndSendNow)(olga, id, { markdown: notes?.markdown ?? '', revision: 0 }),
    )
    await db().event.update({ where: { id }, data: { status } })
  }
  expect(imported).toEqual(await derived())
})

it('needs as many statements for a batch of notes as for 2', async () => {
  const few = await statementsOf(() => run(notesFiles(2), { skip: ['resources'] }))
  expect(await statementsOf(() => run(notesFiles(10, 2), { skip: ['resources'] }))).toBe(few)
})

it('writes each row once', async () => {
  const { name, bytes } = uploadOf(notesFiles(2))
  const source = valued(await openUpload(name, bytes))
  const plan = valued(await readFilesIntoPlan(source, { skip: ['resources'] }, { now: new Date(), timeZone: 'UTC' }))
  const once = { Event: 2, Notes: 2, TextVersion: 2, NotesTopic: 6, Mention: 10, SearchItem: 10 }
  await transaction(async (tx) => {
    const countWrites = () => tx.$queryRaw<{ table: string; count: number }[]>`
      SELECT relname::text AS "table", (n_tup_ins + n_tup_upd + n_tup_del)::int AS count FROM pg_stat_xact_user_tables
       WHERE relname = ANY (${Object.keys(once)}::text[]) ORDER BY 1`
    // The counts can include earlier transactions of this connection.
    const before = await countWrites()
    valued(await importItems(tx, plan, { siteZone: 'UTC' }, () => {}))
    const written = (await countWrites()).map(({ table, count }, at) => [table, count - (before[at]?.count ?? 0)])
    expect(Object.fromEntries(written)).toEqual(once)
  })
})

it('numbers the slugs that other events have or had, also within a batch', async () => {
  await anEvent({ slug: '2024-03-02-tea' })
  await db().formerSlug.create({ data: { slug: '2024-03-02-tea-2', eventId: (await anEvent()).id } })
  const at = (time: string) => [`UID:${time}`, 'SUMMARY:Tea', `DTSTART:20240302T${time}00Z`, 'DURATION:PT1H']
  await run({ 'a.ics': calendarOf(at('0900'), at('1800')) })
  expect(await db().event.findMany({ where: { title: 'Tea' }, orderBy: { startsAt: 'asc' } })).toMatchObject([
    { slug: '2024-03-02-tea-3', status: 'published', revision: 1 },
    { slug: '2024-03-02-tea-4', status: 'published', revision: 1 },
  ])
})

it('stops a preview when its client leaves, but neither another preview nor an import', async () => {
  const [upload, client] = [uploadOf(notesFiles(101)), new AbortController()]
  const [left, stayed] = await Promise.all([
    importFile(null, upload, { dryRun: true }, () => client.abort(), client.signal),
    importFile(null, upload, { dryRun: true }, undefined, new AbortController().signal),
  ])
  expect([codeOf(left), valued(stayed).added.event]).toEqual(['preview-stopped', 101])
  valued(await importFile(null, uploadOf(notesFiles(2)), {}, undefined, client.signal))
  expect(await db().notes.count()).toBe(2)
})

it('emails imported notes to those who wait for them when an organizer saves them, once', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const [startsAt, endsAt] = [fromNow(-2 * day), fromNow(-2 * day + hour)]
  const date = startsAt.toISOString().slice(0, 10)
  const { id: eventId } = await anEvent({ title: 'Clocks', date, startsAt, endsAt })
  await db().rsvp.create({ data: { id: newId(), eventId, personId: ana.id, status: 'going', queuedAt: startsAt } })
  await db().notesRequest.createMany({
    data: [
      { id: newId(), eventId, email: 'gus@example.org', confirmedAt: endsAt },
      { id: newId(), eventId, email: 'unconfirmed@example.org' },
    ],
  })
  const { items } = await run({ [`${date}.md`]: '## Raft\n\n- It elects.' })
  await runDueJobs()
  expect(await queued()).toEqual([])
  expect(items[0]?.note).toContain('the 1 who asked, save them')
  expect(await getToDos(olga)).toMatchObject([{ kind: 'send-notes', eventId, count: 1 }])
  expect(await getPendingNotesEmails(olga, eventId)).toEqual({
    guests: 1,
    others: 1,
    added: 0,
    offer: null,
    isQueued: false,
    waitsUntil: null,
  })

  for (const revision of [1, 2]) {
    valued(await saveNotes(olga, eventId, { markdown: '## Raft\n\n- It elects.', revision }))
    expect([await getToDos(olga), (await getPendingNotesEmails(olga, eventId))?.isQueued]).toEqual([[], true])
    await runDueJobs()
    expect((await queued()).sort()).toEqual([`event-thanks ${ana.email}`, 'notes-sent gus@example.org'])
  }
  expect(await getPendingNotesEmails(olga, eventId)).toEqual({
    guests: 0,
    others: 0,
    added: 0,
    offer: null,
    isQueued: false,
    waitsUntil: null,
  })
})
