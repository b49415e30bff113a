import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { takenBackTitle } from '#domains/board/model/state'
import { getBoard } from '#domains/board/queries'
import { listNames } from '#domains/export/community/schema'
import { getFeed } from '#domains/feeds/queries'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { seedEmptySite } from '#domains/sample/seed'
import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { accepted, aGuest, run } from '#tests/integration/support/board'
import { asText, exported, type Files } from '#tests/integration/support/community'
import { openCommunity, openSample } from '#tests/integration/support/filled-sites'
import { claimOf } from '#tests/integration/support/life'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, aPerson, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { fingerprint } from '#tests/support/database/dump'

/** Imports the files as an uploaded archive. */
function tryImport(files: Files, options: ImportOptions = {}) {
  return importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, options)
}

/** Exports the site, and replaces it with an empty one. */
async function movedOut(): Promise<Files> {
  const files = await exported()
  await resetDatabase(env().databaseUrl)
  await seedEmptySite('A new site')
  return files
}

it('exports the same files after an import into an empty site', async () => {
  await openCommunity()
  const files = await movedOut()
  expect(listNames.filter((name) => String(files.get(`private/${name}.json`)) === '[]\n')).toEqual([])
  valued(await tryImport(files))
  expect(asText(await exported())).toEqual(asText(files))
})

it('previews what an export holds, and who becomes an organizer', async () => {
  await openCommunity()
  const files = await movedOut()
  const before = await fingerprint(env().databaseUrl)
  const report = valued(await tryImport(files, { dryRun: true }))
  expect(report.found).toEqual({ people: 4, events: 7, notes: 3, resources: 1, entries: 2, topics: 1 })
  expect(report.items).toContainEqual(
    expect.objectContaining({ title: 'Spring <Tea>', detail: 'Thursday, April 11, 2024 · With notes', outcome: 'new' }),
  )
  expect(report.problems.at(-1)?.message).toContain('organizers: olga@private.example.org')
  expect(await tryImport(files, { draft: true })).toMatchObject({ ok: false, failure: { code: 'invalid' } })
  expect(await fingerprint(env().databaseUrl)).toEqual(before)
})

it('brings the sample back, also from private/ alone', async () => {
  await openSample()
  const files = await movedOut()
  valued(
    await tryImport(
      new Map([...files].flatMap(([path, bytes]) => (path.startsWith('private/') ? [[path.slice(8), bytes]] : []))),
    ),
  )
  expect(asText(await exported())).toEqual(asText(files))
})

it('changes nothing the second time, and brings back nothing that was edited or deleted', async () => {
  const { past, next } = await openCommunity()
  const files = await movedOut()
  valued(await tryImport(files))
  await db().event.delete({ where: { id: past.id } })
  await db().event.update({ where: { id: next.id }, data: { title: 'Renamed', slug: 'renamed' } })
  await db().person.delete({ where: { email: 'ana@private.example.org' } })
  await db().resource.deleteMany()
  await db().site.updateMany({ data: { name: 'Coffee Club' } })
  const before = await fingerprint(env().databaseUrl)
  expect(valued(await tryImport(files)).counts.new).toBe(0)
  expect(await fingerprint(env().databaseUrl)).toEqual(before)
})

it('sends no reminder or invitation that is already due', async () => {
  const { next } = await openCommunity()
  await db().invitation.deleteMany()
  await db().subscription.updateMany({ data: { endedAt: null } })
  await db().subscription.updateMany({ where: { email: { startsWith: 'bo' } }, data: { email: 'fay@example.org' } })
  await db().event.update({
    where: { id: next.id },
    data: { startsAt: fromNow(5 * day), endsAt: fromNow(5 * day + hour), inviteDays: 14 },
  })
  valued(await tryImport(await movedOut()))
  await workers['remind-guests']({}, { attempt: 1, last: false })
  await runDueJobs()
  expect(await db().outgoingMail.findMany()).toEqual([])
})

it('leaves boards that work, and notes that the library knows', async () => {
  const { past, next } = await openCommunity()
  valued(await tryImport(await movedOut()))
  const closed = valued(await getBoard(claimOf(await aMember('Ida', 'organizer')), past.id))
  expect(closed).toMatchObject({
    stage: 'closed',
    settings: { chathamHouse: true, notesHidden: true },
    topics: [{ title: 'PRIVATE raw topic', votes: 1 }],
    lines: [{ text: 'PRIVATE raw note' }],
    closing: [{ text: 'PRIVATE closing takeaway' }],
  })
  const { id: topicId } = await db().topic.findFirstOrThrow({ where: { boardId: next.id } })
  accepted(await run(await aGuest(next.id), next.id, { type: 'vote', topicId }))
  expect(await db().resource.findFirstOrThrow()).toMatchObject({ meetingCount: 1 })
})

it('keeps which topics were taken back, and tells it by the title in an export of 0.3.0', async () => {
  const { next } = await openCommunity()
  await db().topic.updateMany({ where: { boardId: next.id }, data: { title: takenBackTitle() } })
  const files = await movedOut()
  const takenBack = () => db().topic.findMany({ where: { takenBack: true }, select: { boardId: true } })
  valued(await tryImport(files))
  expect(await takenBack()).toEqual([])

  await movedOut()
  const topics: object[] = JSON.parse(String(files.get('private/topics.json')))
  const older = JSON.stringify(topics.map((topic) => ({ ...topic, takenBack: undefined })))
  valued(await tryImport(new Map(files).set('private/topics.json', Buffer.from(older))))
  expect(await takenBack()).toEqual([{ boardId: next.id }])
})

it('keeps who turned reminders off, and reminds everyone in an export of 0.12.0', async () => {
  await openCommunity()
  const { email } = await db().person.findFirstOrThrow({ where: { role: 'member' } })
  await db().person.update({ where: { email }, data: { wantsReminders: false } })
  const files = await movedOut()
  const turnedOff = () => db().person.findMany({ where: { wantsReminders: false }, select: { email: true } })
  valued(await tryImport(files))
  expect(await turnedOff()).toEqual([{ email }])

  await movedOut()
  const people: object[] = JSON.parse(String(files.get('private/people.json')))
  const older = JSON.stringify(people.map((person) => ({ ...person, wantsReminders: undefined })))
  valued(await tryImport(new Map(files).set('private/people.json', Buffer.from(older))))
  expect(await turnedOff()).toEqual([])
})

it('keeps the ids of notes in the feeds, also those from an export of 0.6.0', async () => {
  const feedIds = async () => (await getFeed()).items.map(({ id }) => id).sort()
  const { past } = await openCommunity()
  const ids = await feedIds()
  const files = await movedOut()

  valued(await tryImport(files))
  expect(await feedIds()).toEqual(ids)

  await movedOut()
  const notes: object[] = JSON.parse(String(files.get('private/notes.json')))
  const earlier = JSON.stringify(notes.map((one) => ({ ...one, feedId: undefined })))
  valued(await tryImport(new Map([...files, ['private/notes.json', Buffer.from(earlier)]])))
  expect(await feedIds()).toContain(`urn:uuid:${past.id}#notes`)
})

it('leaves what a site in use has, and who unsubscribed there', async () => {
  const { past } = await openCommunity()
  const files = await movedOut()
  const ana = await aPerson('Anabel', { email: 'ana@private.example.org' })
  const now = new Date()
  await db().subscription.create({
    data: { id: newId(), email: ana.email, source: 'home', askedAt: now, confirmedAt: now, endedAt: now },
  })
  await db().subscription.deleteMany()
  const other = await anEvent({ slug: past.slug })
  await db().resource.create({
    data: { id: newId(), slug: 'ours', title: 'Ours', kind: 'paper', line: '', url: 'https://www.example.org/time/' },
  })
  valued(await tryImport(files))
  expect(await db().site.findFirstOrThrow()).toMatchObject({ name: 'A new site' })
  expect(await db().event.findUnique({ where: { slug: past.slug } })).toEqual(other)
  expect(await db().event.findUnique({ where: { id: past.id } })).toMatchObject({
    slug: `spring-tea-${past.id.slice(0, 8)}`,
  })
  expect(await db().person.findUnique({ where: { id: ana.id }, include: { rsvps: true } })).toMatchObject({
    name: 'Anabel',
    rsvps: { length: 2 },
  })
  expect(await db().subscription.count({ where: { email: ana.email } })).toBe(0)
  expect(await db().resource.count()).toBe(1)
})

it('leaves out an event with all that belongs to it, and can add it later', async () => {
  const { past } = await openCommunity()
  const files = await movedOut()
  valued(await tryImport(files, { skip: [`quorum event ${past.id}`] }))
  expect(await db().event.count({ where: { id: past.id } })).toBe(0)
  valued(await tryImport(files))
  expect(asText(await exported())).toEqual(asText(files))
})

it('refuses a damaged export with file, line and cause, and saves nothing', async () => {
  const { pictures } = await openCommunity()
  const files = await movedOut()
  const before = await fingerprint(env().databaseUrl)
  const damages: [name: string, change: (text: string) => string | null, message: RegExp][] = [
    ['quorum.json', (text) => text.replace('1', '3'), /newer version of Quorum/],
    ['rsvps.json', () => null, /^private\/rsvps\.json: This file is missing/],
    ['events.json', (text) => text.slice(0, 100), /^private\/events\.json.*damaged or cut off/],
    [
      'resources.json',
      (text) => text.replace('https:', 'javascript:'),
      /^private\/resources\.json, line 2: “url” is not valid/,
    ],
    ['series.json', (text) => text.replace('MONTHLY', 'SECONDLY'), /line 2: “rule” is not valid/],
    [
      'people.json',
      (text) => text.replace('"bo@', '"ana@'),
      /people\.json, line 3: An earlier record has the same “email”/,
    ],
    ['people.json', () => '[]', /regulars\.json, line 2: Its “email” is not in people\.json/],
    [`pictures/${pictures.photo}.webp`, () => 'no picture', /\.webp: This picture is damaged/],
  ]
  for (const [name, change, message] of damages) {
    const damaged = new Map(files)
    const text = change(String(files.get(`private/${name}`)))
    if (text === null) damaged.delete(`private/${name}`)
    else damaged.set(`private/${name}`, Buffer.from(text))
    expect(await tryImport(damaged), name).toMatchObject({
      ok: false,
      failure: { message: expect.stringMatching(message) },
    })
  }
  expect(await fingerprint(env().databaseUrl)).toEqual(before)
})

it('keeps the slugs of earlier releases, unless no browser can request them', async () => {
  const { id } = await anEvent({ slug: '2026-01-08-node.js-night...' })
  await db().formerSlug.create({ data: { slug: '2026-01-08-snake_case~', eventId: id } })
  const paper = { title: 'A paper', kind: 'paper', line: '' }
  const dots = { ...paper, id: newId(), slug: '..' }
  await db().resource.createMany({ data: [{ ...paper, id: newId(), slug: 'vue.js', title: 'Vue.js' }, dots] })
  valued(await tryImport(await movedOut()))
  expect(await db().event.findUnique({ where: { id }, include: { formerSlugs: true } })).toMatchObject({
    slug: '2026-01-08-node.js-night...',
    formerSlugs: [{ slug: '2026-01-08-snake_case~' }],
  })
  const slugs = (await db().resource.findMany()).map(({ slug }) => slug)
  expect(slugs.toSorted()).toEqual([`..-${dots.id.slice(0, 8)}`, 'vue.js'])
})
