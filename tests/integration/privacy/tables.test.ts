import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { createSeries } from '#domains/events/series/commands'
import { requestSubscription, setOwnSubscription } from '#domains/people/subscriptions/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { afterDeletion, storedUntilDeletion } from '#domains/privacy/rules-data-kept-after-deletion'
import { retentionRules } from '#domains/privacy/rules-retention'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { aLife } from '#tests/integration/support/life'
import { deliver } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'
import { databaseUrl } from '#tests/support/database/database'
import { tablesThatHold } from '#tests/support/database/dump'

// Every table counts as personal unless it is listed here. A personal table needs a row in `aPersonEverywhere`, and a place
// in the download, in deletion and on the privacy page.
const impersonal = new Set([
  ...['Event', 'Series', 'Venue', 'FormerSlug', 'Announcement', 'Board', 'Round', 'Notes', 'NotesTopic'],
  ...['Site', 'SiteText', 'Picture', 'Resource', 'Entry', 'DeclinedAddress', 'Webhook', 'InboundHook'],
  ...['Mention', 'TopicWord', 'LibraryKey', 'LinkBinding', 'Tag', 'FormerTag', 'LinkCheck'],
  // What organizers wrote. It holds an address only while it is being sent.
  'GuestMessage',
  // The mailbox exists only in local mode.
  ...['LocalMail', '_prisma_migrations'],
  ...['Installation', 'ImportedItem', 'BackupState', 'SiteProblem', 'ZoneRules'],
])

/** Personal tables that the download leaves out, and why. */
const notInDownload = {
  FormDraft: 'belongs to a browser, and anyone can type any address',
  RateLimit: 'counters under a keyed hash',
  RetiredEmail: 'the keyed hash of an address that an account no longer has',
  SearchItem: 'a copy of the name',
  WalkIn: 'a name without account or address',
}

/** Columns that only connect rows. */
const ties = ['Person.id', 'Participant.id', 'Participant.boardId', 'Participant.personId']

async function columns(): Promise<string[]> {
  const rows = await db().$queryRaw<{ name: string }[]>`
    SELECT table_name || '.' || column_name AS "name" FROM information_schema.columns
     WHERE table_schema = 'public' ORDER BY 1`
  return rows.map(({ name }) => name)
}

const tableOf = (column: string) => column.split('.')[0] ?? ''
const personalColumns = async () => (await columns()).filter((column) => !impersonal.has(tableOf(column)))
const staying = afterDeletion().flatMap(({ tables = [] }) => tables)

async function aPersonEverywhere() {
  const life = await aLife()
  await db().offer.updateMany({ data: { confirmedAt: new Date() } })
  const ana = await changeAddress(life.ana, 'anastasia@new.example.org')
  await runDueJobs()
  const [personId, email, id, at] = [ana.id, ana.email, newId(), new Date()]
  await db().person.update({ where: { id: personId }, data: { findable: true } })
  await db().accessToken.create({ data: { id, personId, name: 'Script', hash: 'a' } })
  const suggested = { url: 'https://example.org', title: 'Anastasia’s blog', kind: 'site', line: '' }
  await db().suggestion.create({ data: { id, personId, ...suggested } })
  await db().textVersion.create({ data: { id, formId: id, authorId: personId, revision: 0, markdown: 'By Anastasia' } })
  valued(await createSeries(life.olga, seriesInput()))
  await db().seriesRegular.create({ data: { personId, seriesId: (await db().series.findFirstOrThrow()).id } })
  await db().stoppedSeries.create({ data: { email, seriesId: (await db().series.findFirstOrThrow()).id } })
  await db().owner.updateMany({ data: { personId } })
  await db().organizerInvite.create({
    data: { personId, eventId: id, sequence: 0, uid: id, title: 'Tea', startsAt: at, endsAt: at },
  })
  valued(await requestSubscription({ email }))
  valued(await setOwnSubscription(ana, 'on'))
  await db().$executeRaw`INSERT INTO "OptOut" VALUES (email_hash(${email}), now())`
  await db().suppressedAddress.create({ data: { email, reason: 'No such mailbox' } })
  const [hers = '', his = ''] = (await db().offer.findMany({ orderBy: { name: 'asc' } })).map((offer) => offer.id)
  await db().offerMessage.create({ data: { id, offerId: hers, kind: 'note', text: 'Call Anastasia' } })
  await db().offerMatch.create({ data: { learnId: hers, explainId: his } })
  const message = { id, messageId: 'a', kind: 'rsvp.changed', body: JSON.stringify({ personId }) }
  await db().webhook.create({ data: { id, url: 'https://example.org', kinds: [], deliveries: { create: message } } })
  const { boardId, id: participantId } = await db().participant.findFirstOrThrow({ where: { personId } })
  await db().notesRequest.create({ data: { id, eventId: boardId, email } })
  await db().invitation.create({ data: { eventId: boardId, email, declinedAt: at } })
  const topicId = life.topic.id
  await db().round.create({ data: { boardId, id, topicId, openedAt: at, closedAt: at, headCount: 1 } })
  await db().thumb.create({ data: { boardId, roundId: id, participantId, value: 'up' } })
  await db().mergedVote.create({ data: { boardId, topicId, participantId, moved: 1, released: 0 } })
  await db().boardAct.create({ data: { boardId, id, position: 99, kind: 'lock-board', by: participantId, at } })
  return ana
}

it('counts every table that refers to a person as personal', async () => {
  const keys = await db().$queryRaw<{ name: string }[]>`
    SELECT c.relname::text AS "name" FROM pg_constraint k JOIN pg_class c ON c.oid = k.conrelid
     WHERE k.confrelid IN ('"Person"'::regclass, '"Rsvp"'::regclass)`
  const named = (await columns()).filter((column) =>
    /(?:(?:person|author|actor|by|rsvp)Id|email|recipient)s?$/i.test(column),
  )
  const referring = [...keys.map(({ name }) => name), ...named]
  expect(referring.filter((name) => impersonal.has(tableOf(name)))).toEqual([
    'LocalMail.recipient',
    'Site.contactEmail',
  ])
})

it('describes every stored column about a person on the privacy page', async () => {
  const tables = [...retentionRules.flatMap(({ table, dependents = [] }) => [table, ...dependents]), ...staying]
  const said = new Set([
    ...storedUntilDeletion().flatMap((each) => each.columns),
    ...tables.map((table) => `${table}.*`),
    ...ties,
  ])
  expect((await personalColumns()).filter((column) => !said.has(column) && !said.has(`${tableOf(column)}.*`))).toEqual(
    [],
  )
})

it('lists only columns that exist', async () => {
  const all = await columns()
  const known = new Set([...all, ...all.map((column) => `${tableOf(column)}.*`)])
  expect(
    storedUntilDeletion()
      .flatMap((each) => each.columns)
      .filter((column) => !known.has(column)),
  ).toEqual([])
})

it('has every personal table in the download', async () => {
  const ana = await aPersonEverywhere()
  const download = async () => JSON.stringify({ ...valued(await getOwnData(ana)), about: '' })
  const withoutTriggers = (sql: string) =>
    db().$executeRawUnsafe(`DO $$ BEGIN SET LOCAL session_replication_role = replica; ${sql}; END $$`)
  const missing: string[] = []
  // A table is in the download if the download changes, or fails, without its rows.
  for (const table of new Set((await personalColumns()).map(tableOf))) {
    const whole = await download()
    await withoutTriggers(`CREATE UNLOGGED TABLE aside AS TABLE "${table}"; DELETE FROM "${table}"`)
    if ((await download().catch(() => null)) === whole) missing.push(table)
    await withoutTriggers(`INSERT INTO "${table}" TABLE aside; DROP TABLE aside`)
  }
  expect(missing).toEqual(Object.keys(notInDownload))
})

it('deletes a person from every table, except what the privacy page says', async () => {
  const ana = await aPersonEverywhere()
  valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))
  await runDueJobs()
  await deliver()
  await db().localMail.deleteMany()
  expect(await tablesThatHold(databaseUrl, 'anastasia')).toEqual({})
  const hash = createHash('sha256').update(ana.email).digest('hex')
  const left = { ...(await tablesThatHold(databaseUrl, ana.id)), ...(await tablesThatHold(databaseUrl, hash)) }
  expect(Object.keys(left)).toEqual(staying.map((table) => `public."${table}"`))
})
