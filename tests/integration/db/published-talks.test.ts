import { createWriteStream, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { withRowsInput } from '#domains/events/schema-with'
import { createSeries } from '#domains/events/series/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { writeBackup } from '#lib/db/backup/backup'
import { restoreBackup } from '#lib/db/backup/restore'
import { db } from '#lib/db/client'
import { newClient } from '#lib/db/connection'
import { migrate } from '#lib/db/migrate/migrate'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { newId } from '#lib/ids'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { switchDatabase } from '#tests/integration/support/other-database'
import { aMember, anEvent, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { insertions, type TableRow } from '#tests/support/database/rows'

// Up to 0.15.0, an organizer could publish a planned talk as a line on its event's page.

const acme = { name: 'Acme' }
const long = `${'Raft '.repeat(23)}consensus ${'🙂'.repeat(85)}`

type Talk = { line: string; event?: string; offer?: object; person?: object; hasRole?: boolean; hasRow?: boolean }

const shown: Talk[] = [
  { line: 'Planned' },
  { line: 'Given', offer: { state: 'closed', answers: { topic: 'From before there were sides' } } },
  { line: long },
  { line: '語'.repeat(210) },
  { line: 'Sixth', event: 'nearly-full' },
]
const notShown: Talk[] = [
  { line: 'Seventh', event: 'nearly-full' },
  { line: 'Has a row', hasRow: true },
  { line: 'Hidden name', person: { nameHidden: true } },
  { line: 'Blocked', person: { removedAt: new Date() } },
  { line: 'Canceled their seat', hasRole: false },
  { line: 'Declined', offer: { state: 'closed', declined: true } },
  { line: 'Talking', offer: { planned: false } },
  { line: 'Event deleted', offer: { eventId: null } },
]
const wish: Talk = { line: 'A wish', offer: { answers: { side: 'learn', topic: 'Clocks' } } }
const talks = [...shown, ...notShown, wish].map((talk, at) => ({ ...talk, id: newId(), at }))
const idOf = (line: string) => talks.find((talk) => talk.line === line)?.id

/** A database from just before the change. */
async function anEmptyOldDatabase(): Promise<string> {
  const all = await migrationNames()
  return aDatabaseWith(all.slice(0, all.indexOf('20270108212000_talks_as_with_rows')))
}

/** The same with the talks. Its event and people are copies of today's, as far as it has their columns. */
async function anOldDatabase(): Promise<string> {
  const [event, olga] = [await anEvent(), await aMember('Olga', 'organizer')]
  const url = await anEmptyOldDatabase()
  const client = newClient(url, 'quorum-test')
  await client.connect()
  const copy = (table: string, row: object) =>
    client.query(`INSERT INTO "${table}" SELECT * FROM jsonb_populate_record(NULL::"${table}", $1)`, [row])
  const person = await db().person.findUniqueOrThrow({ where: { id: olga.id } })
  await copy('Person', person)
  const { id: seriesId } = valued(await createSeries(olga, seriesInput()))
  await copy('Series', await db().series.findFirstOrThrow())
  const inSeries = { seriesId, seriesDate: event.date }

  const eventIds = new Map<string, string>()
  for (const { id, at, line, hasRole = true, hasRow, event: slug = `event-${at}`, ...talk } of talks) {
    const [personId, email] = [newId(), `sam${at}@example.org`]
    await copy('Person', { ...person, id: personId, name: 'Sam', email, role: 'member', ...talk.person })

    const eventId = eventIds.get(slug) ?? newId()
    const before = slug === 'nearly-full' ? Array(5).fill(acme) : [{ ...acme, offerId: hasRow ? id : undefined }]
    if (!eventIds.has(slug))
      await copy('Event', { ...event, id: eventId, uid: eventId, slug, with: before, ...(at === 0 && inSeries) })
    eventIds.set(slug, eventId)

    const offer = { id, kind: 'speaker', name: 'Sam', email, answers: { side: 'explain', topic: 'Private' } }
    const plan = { confirmedAt: new Date(at), state: 'answered', planned: true, eventId, publicTopic: line }
    const rows: TableRow[] = [
      ['Offer', { ...offer, ...plan, ...talk.offer }],
      ['AuditEntry', { id: newId(), actorId: olga.id, act: 'topic-published', subject: 'offer', subjectId: id }],
      ['EventRole', { eventId, personId, role: hasRole ? 'speaker' : 'host' }],
    ]
    await client.query(...insertions(rows))
  }
  await client.end()
  return url
}

async function upgraded(url: string): Promise<string> {
  await migrate(url)
  return url
}

async function restored(url: string): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'talks-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [file, target] = [join(folder, 'backup.gz'), await anEmptyOldDatabase()]
  await writeBackup(url, createWriteStream(file))
  await restoreBackup(target, file)
  return target
}

const addedRows = async () =>
  (await db().event.findMany({ orderBy: { slug: 'asc' } }))
    .flatMap((event) => withRowsInput.parse(event.with))
    .filter(({ name }) => name !== acme.name)

it.each([
  ['an upgrade', upgraded],
  ['a restore', restored],
])('%s turns the lines that were shown into rows, and the others into notes', async (_what, open) => {
  await switchDatabase(await open(await anOldDatabase()))

  expect(await addedRows()).toEqual([
    { name: 'Planned', offerId: idOf('Planned') },
    { name: 'Given', offerId: idOf('Given') },
    { name: 'Raft '.repeat(23).trim(), line: `consensus ${'🙂'.repeat(85)}`, offerId: idOf(long) },
    { name: '語'.repeat(120), line: '語'.repeat(90), offerId: idOf('語'.repeat(210)) },
    { name: 'Sixth', offerId: idOf('Sixth') },
  ])
  // Otherwise the next edit of the series would replace the rows.
  expect(await db().event.findMany({ where: { ownFields: { has: 'with' } } })).toMatchObject([{ slug: 'event-0' }])
  const notes = await db().offerMessage.findMany({
    include: { author: true },
    orderBy: { offer: { confirmedAt: 'asc' } },
  })
  expect(notes).toMatchObject(
    notShown.map(({ line }) => ({ offerId: idOf(line), kind: 'note', text: line, author: { name: 'Olga' } })),
  )
  expect(await db().offer.findMany({ where: { publicTopic: { not: null } } })).toMatchObject([
    { publicTopic: 'A wish' },
  ])

  const { id, email } = await db().person.findFirstOrThrow({ where: { email: 'sam0@example.org' } })
  valued(await deleteOwnAccount({ ...(await aMember('Mia')), id, email }, { email, words: false }))
  expect((await addedRows()).map(({ name }) => name)).not.toContain('Planned')
})
