import { Client } from 'pg'
import sharp from 'sharp'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createMissingEventsOfAllSeries } from '#domains/events/series/commands-create-events'
import { getFeed } from '#domains/feeds/queries'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { startNotes } from '#domains/notes/editing/commands'
import { createEmptySite } from '#domains/sample/empty-site'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { jobs, outbox } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { allowLog } from '#tests/support/runner/strict-log'
import { calendarOf, type Files, readme, uploadOf } from '#tests/support/text/imports'

allowLog('a connection to the database was lost')

const attempt = (files: Files, options: ImportOptions = {}) => importFile(null, uploadOf(files), options)
const run = async (files: Files, options?: ImportOptions) => valued(await attempt(files, options))
const textOf = async (key: string) => (await db().siteText.findUnique({ where: { key } }))?.markdown
const countAll = () => Promise.all([db().event.count(), db().notes.count(), db().resource.count(), db().entry.count()])

const site = { 'README.md': readme, 'Kettles.md': '# Kettles\n\nThey whistle.' }
const stamp = (days: number) =>
  `${fromNow(days * day)
    .toISOString()
    .slice(0, 10)
    .replaceAll('-', '')}T120000Z`
const weekly = {
  'a.ics': calendarOf([
    'UID:a',
    'SUMMARY:Tea',
    'LOCATION:The Pot',
    `DTSTART:${stamp(-10)}`,
    'DURATION:PT1H',
    'RRULE:FREQ=WEEKLY',
  ]),
}
const cards = [{ id: '1', idList: 'a', name: 'Water', desc: 'Soft?', badges: { votes: 3 } }]
const trello = { 'board.json': JSON.stringify({ lists: [{ id: 'a' }], cards }) }

it('publishes the contents of two simultaneous imports once, without emails or webhooks', async () => {
  await createEmptySite(db(), 'Ours')
  await db().webhook.create({
    data: { id: newId(), url: 'https://example.org/hook', kinds: ['event.published', 'notes.published'] },
  })
  await db().subscription.create({
    data: { id: newId(), email: 'ana@example.org', source: 'page', askedAt: new Date(), confirmedAt: new Date() },
  })
  const olga = await aMember('Olga', 'organizer')
  const both = await Promise.all([1, 2].map(() => importFile(olga, uploadOf({ ...site, ...weekly }), {})))
  expect(both.map((done) => valued(done).counts.new).sort()).toEqual([0, 17])
  await createMissingEventsOfAllSeries()
  expect(await countAll()).toEqual([7, 1, 3, 1])
  expect(await db().event.count({ where: { status: 'published', uid: { not: null } } })).toBe(7)
  expect(await db().notes.findMany()).toMatchObject([{ status: 'published', publishedAt: new Date('2023-04-06') }])
  expect(await db().series.findMany()).toMatchObject([{ publishes: true, inviteDays: null }])
  expect(await db().auditEntry.findMany()).toMatchObject([{ act: 'files-imported', actorId: olga.id }])
  expect([await jobs(), await outbox()]).toEqual([[], []])

  const { id } = await anEvent({ status: 'draft' })
  await db().event.update({ where: { id }, data: { status: 'published' } })
  expect(await jobs()).toEqual(['tell-webhooks'])
})

it('writes nothing in a dry run, with an open question, or for others than organizers', async () => {
  expect((await run(site, { dryRun: true })).added).toMatchObject({ event: 2, resource: 3, entry: 1 })
  expect(codeOf(await attempt({ ...site, 'a.md': 'Coffee 02-03-2024\n\nHi.' }))).toBe('answer-needed')
  for (const actor of [visitor, await aMember('Mia')])
    expect(codeOf(await importFile(actor, uploadOf(site), {}))).toBe('organizers-only')
  expect([await countAll(), await db().importedItem.count()]).toEqual([[0, 0, 0, 0], 0])
})

it('brings back nothing that was edited or deleted, but what was left out', async () => {
  await run(site, { skip: ['README.md:31'] })
  await db().event.updateMany({ data: { title: 'Renamed', date: '2020-01-01' } })
  await db().resource.deleteMany()
  await db().entry.updateMany({ data: { title: 'Pots' } })
  await db().siteText.update({ where: { key: 'about' }, data: { markdown: 'Edited' } })
  expect((await run(site, { replaceTexts: true })).counts.new).toBe(1)
  expect([await countAll(), await textOf('about')]).toEqual([[2, 1, 0, 1], 'Edited'])
})

it('replaces default texts, and the site’s own only if asked to', async () => {
  await createEmptySite(db(), 'Ours')
  await db().siteText.update({ where: { key: 'format' }, data: { markdown: 'Our way.' } })
  const standing = async () => [(await db().site.findFirst())?.name, await textOf('about'), await textOf('format')]
  expect((await run(site, { dryRun: true, skip: ['text'] })).canReplaceTexts).toBe(false)
  expect((await run(site, { dryRun: true })).canReplaceTexts).toBe(true)
  await run(site)
  expect(await standing()).toEqual(['Ours', 'We’re a café crowd.', 'Our way.'])
  await run(site, { replaceTexts: true })
  expect(await standing()).toEqual(['Tea Club', 'We’re a café crowd.', 'We vote.'])
})

it('makes drafts', async () => {
  await run({ ...site, ...weekly }, { draft: true })
  const published = { where: { status: 'published' } } as const
  expect([
    await db().event.count(published),
    await db().notes.count(published),
    await db().entry.count(published),
  ]).toEqual([0, 0, 0])
  expect(await db().series.findMany()).toMatchObject([{ publishes: false }])
})

it('gives notes to the only event of their day, and keeps notes that it has', async () => {
  const calendar = calendarOf(['UID:a', 'SUMMARY:Tea #4', 'DTSTART:20240302T180000Z'])
  await run({ 'a.ics': calendar, '2024-03-02.md': 'We talked.' })
  await run({ '2024-03-02 Tea #4.md': 'Other words.' })
  expect(await db().event.findMany({ include: { notes: true } })).toMatchObject([
    { title: 'Tea #4', notes: { markdown: 'We talked.' } },
  ])
})

it.each(['2024-03-02.md', '2024-03-02 Tea #4.md'])('fills an empty draft of notes from %s', async (name) => {
  await run({ 'a.ics': calendarOf(['UID:a', 'SUMMARY:Tea #4', 'DTSTART:20240302T180000Z']) })
  valued(await startNotes(await aMember('Olga', 'organizer'), (await db().event.findFirstOrThrow()).id))
  await run({ [name]: 'We talked.' })
  expect(await db().event.findMany({ include: { notes: true } })).toMatchObject([
    { title: 'Tea #4', notes: { markdown: 'We talked.' } },
  ])
})

describe.each([
  ['on the site', false],
  ['among the files', true],
])('notes that go to an event %s', (_, together) => {
  const calendar = { 'a.ics': calendarOf(['UID:a', 'SUMMARY:Tea', 'LOCATION:The Pot', 'DTSTART:20240302T180000Z']) }
  async function join(text: string) {
    if (!together) await run(calendar)
    const report = await run({ ...(together && calendar), '2024-03-02.md': text })
    return { report, events: await db().event.findMany({ include: { notes: true } }) }
  }

  it('leave its call as it is, and the report says so', async () => {
    const { report, events } = await join('Zoom: https://zoom.us/j/5550100\n\nWe talked.')
    expect(events).toMatchObject([{ mode: 'in-person', joinUrl: null, notes: { markdown: 'We talked.' } }])
    expect(JSON.stringify(report)).not.toMatch(/only (?:for )?guests/i)
    expect(report.problems.at(-1)?.message).toMatch(/“Tea” .* left out .*zoom.us\/j\/5550100/)
  })

  it('stay a draft if their file is one', async () => {
    const { report, events } = await join('---\ndraft: true\n---\nWe talked.')
    expect(events).toMatchObject([{ status: 'published', notes: { status: 'draft', publishedAt: null } }])
    expect(report.items.map(({ note }) => note)).toContain('Its notes go to “Tea”, as a draft.')
  })
})

it('does not publish the photos of a draft without text', async () => {
  await run({ 'a.ics': calendarOf(['UID:a', 'SUMMARY:Tea #4', 'DTSTART:20240302T180000Z']) })
  const { id: eventId } = await db().event.findFirstOrThrow()
  valued(await startNotes(await aMember('Olga', 'organizer'), eventId))
  await db().notes.update({ where: { eventId }, data: { photos: [{ id: eventId, alt: 'Us' }] } })
  await run({ '2024-03-02.md': 'We talked.' })
  expect(await db().notes.findUnique({ where: { eventId } })).toMatchObject({ status: 'draft', markdown: '' })
})

describe('notes of a day with a canceled event', () => {
  const canceled = ['UID:a', 'SUMMARY:Tea', 'DTSTART:20240302T180000Z', 'STATUS:CANCELLED']
  const both = { 'a.ics': calendarOf(canceled, ['UID:b', 'SUMMARY:Coffee', 'DTSTART:20240302T190000Z']) }
  const notes = { '2024-03-02.md': 'We talked.' }

  it.each([
    ['get an event of their own', [{ 'a.ics': calendarOf(canceled) }, notes]],
    ['go to its replacement on the site', [both, notes]],
    ['go to its replacement among the files', [{ ...both, ...notes }]],
  ])('%s', async (_, imports) => {
    for (const files of imports) await run(files)
    expect(await db().event.findMany({ include: { notes: true }, orderBy: { status: 'asc' } })).toMatchObject([
      { status: 'published', notes: { markdown: 'We talked.' } },
      { status: 'cancelled', notes: null },
    ])
  })
})

it('puts old events and their notes behind the next event in the feed', async () => {
  await anEvent({ title: 'Next', updatedAt: fromNow(-day) })
  const days = Array.from({ length: 25 }, (_, at) => `2024-03-${String(at + 1).padStart(2, '0')}`)
  await run({
    ...Object.fromEntries(days.map((date) => [`${date}.md`, `We talked on day ${date.slice(-2)}.`])),
    'a.ics': calendarOf(['UID:a', 'SUMMARY:Tea', 'DTSTART:20240402T180000Z', 'STATUS:CANCELLED']),
  })
  const { items } = await getFeed()
  expect([items.length, items[0]?.title]).toEqual([50, expect.stringMatching(/^Next · /)])
})

it('does not let a series create a date that was left out', async () => {
  const { items } = await run(weekly, { dryRun: true })
  await run(weekly, { skip: items.slice(-1).map(({ key }) => key) })
  await createMissingEventsOfAllSeries()
  const dates = (await db().event.findMany({ orderBy: { date: 'asc' } })).map(
    ({ date }) => `${date.replaceAll('-', '')}T120000Z`,
  )
  expect(dates).toEqual([-10, -3, 4, 11, 25].map(stamp))
})

it('saves a picture once, and reports one that is damaged', async () => {
  const cup = await sharp({ create: { width: 400, height: 400, channels: 3, background: 'teal' } })
    .png()
    .toBuffer()
  const { problems } = await run({
    'A.md': '![Cup](cup.png) [b](B.md)',
    'B.md': '![Cup](cup.png) ![](bad.png)',
    'cup.png': cup,
    'bad.png': 'no',
  })
  const [picture, ...others] = await db().picture.findMany()
  const pages = await db().entry.findMany({ orderBy: { title: 'asc' } })
  expect(pages.map(({ markdown }) => markdown.trim())).toEqual([
    `![Cup](/pictures/${picture?.id}) [[B|b]]`,
    `![Cup](/pictures/${picture?.id})`,
  ])
  expect([others, problems]).toMatchObject([[], [{ file: 'bad.png' }]])
})

it('saves a picture from inside a private file, and publishes nothing of that file', async () => {
  const cup = await sharp({ create: { width: 400, height: 400, channels: 3, background: 'teal' } })
    .png()
    .toBuffer()
  const text = `My [[thoughts]] on https://example.org/pay.\n\n![][cup]\n\n[cup]: <data:image/png;base64,${cup.toString('base64')}>`
  await run({ 'note.md': `---\nprivate: true\n---\n${text}` })
  const { id } = await db().picture.findFirstOrThrow()
  expect(await db().entry.findMany()).toMatchObject([
    { status: 'draft', markdown: expect.stringContaining(`![](/pictures/${id})`) },
  ])
  expect(await db().resource.count()).toBe(0)
})

it('keeps the call of a repeating event for the guests of all its dates', async () => {
  const call = ['LOCATION:https://talk.example.org/tea', 'DESCRIPTION:Bring tea.\\nSalasana: 4711']
  await run({ 'a.ics': calendarOf(['UID:a', `DTSTART:${stamp(3)}`, 'DURATION:PT1H', 'RRULE:FREQ=WEEKLY', ...call]) })
  const kept = { summary: 'Bring tea.', joinUrl: 'https://talk.example.org/tea', joinDetails: 'Salasana: 4711' }
  expect([await db().series.findMany(), await db().event.findMany()]).toMatchObject([[kept], [kept, kept, kept]])
})

it('publishes no date of a repeating event whose place is only a web address, also no later one', async () => {
  const call = ['LOCATION:https://meet.example.org', 'DESCRIPTION:https://meet.example.org']
  await run({ 'a.ics': calendarOf(['UID:a', `DTSTART:${stamp(3)}`, 'DURATION:PT1H', 'RRULE:FREQ=WEEKLY', ...call]) })
  await db().series.updateMany({ data: { ahead: 5 } })
  await createMissingEventsOfAllSeries()

  expect((await db().event.findMany()).map(({ status }) => status)).toEqual(Array(5).fill('draft'))
})

describe('topics', () => {
  it('go on the next board, without an author, with their votes as earlier ones', async () => {
    await anEvent({ startsAt: fromNow(60 * day), endsAt: fromNow(61 * day) })
    const next = await anEvent()
    await run(trello)
    await run(trello)
    expect(await db().topic.findMany()).toMatchObject([
      { boardId: next.id, title: 'Water', details: 'Soft?', interest: 3, anonymous: true },
    ])
  })

  it('wait for a later import if there is no board yet', async () => {
    expect((await run({ ...site, ...trello })).counts.unusable).toBe(1)
    await anEvent()
    expect((await run({ ...site, ...trello })).added).toMatchObject({ topic: 1, event: 0 })
  })

  it('need a board that is open, or nothing is imported', async () => {
    expect(codeOf(await attempt(trello))).toBe('answer-needed')
    const { id } = await anEvent()
    await db().board.create({
      data: { id, stage: 'closed', phase: 'closed', votesEach: 3, votesHidden: true, earlyVoting: true },
    })
    expect(codeOf(await attempt({ ...site, ...trello }, { eventId: id }))).toBe('board-closed')
    expect([await countAll(), await db().importedItem.count(), await textOf('about')]).toEqual([
      [1, 0, 0, 0],
      0,
      undefined,
    ])
  })
})

it('leaves nothing behind if its connection dies halfway, and then works', async () => {
  const links = JSON.stringify(Array.from({ length: 60 }, (_, at) => `https://example.org/${at}`))
  const pages = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`Page ${at}.md`, 'Text.']))
  const upload = uploadOf({ 'links.json': links, ...pages })
  // The import writes to this table last, so it cannot commit before it is killed.
  const gate = new Client({ connectionString: databaseUrl })
  await gate.connect()
  onTestFinished(() => gate.end())
  await gate.query('BEGIN; LOCK TABLE "ImportedItem" IN SHARE MODE')
  let killed: Promise<unknown> | undefined
  const kill = async () => db().$queryRaw`
    SELECT pg_terminate_backend(pid) FROM pg_locks
     WHERE locktype = 'advisory' AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`
  await expect(
    importFile(null, upload, {}, ({ reading }) => {
      if (!reading) killed ??= kill()
    }),
  ).rejects.toThrow()
  await killed
  await gate.end()
  expect(await countAll()).toEqual([0, 0, 0, 0])
  expect(valued(await importFile(null, upload, {})).counts.new).toBe(160)
})
