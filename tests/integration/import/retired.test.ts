import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { setRole } from '#domains/people/commands'
import { removeSubscriber, setOwnSubscription } from '#domains/people/subscriptions/commands'
import { deleteOwnAccount, deletePersonAsOrganizer } from '#domains/privacy/commands'
import { seedEmptySite } from '#domains/sample/seed'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { applyMigrations, migrateJobQueueTables } from '#lib/db/migrate/migrate'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { changeAddress } from '#tests/integration/support/change-address'
import { exported, type Files } from '#tests/integration/support/community'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { aMember, anEvent, rsvpsOf, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

// No import brings back an email address that was deleted or changed.

async function importList(names: string[], options: ImportOptions = {}) {
  const bytes = Buffer.from(names.map((name) => `${name} <${name}@example.org>`).join('\n'))
  return valued(await importFile(null, { name: '', bytes }, { consent: 'agreed', source: 'Our form', ...options }))
}

async function importExport(files: Files, options: ImportOptions = {}) {
  const bytes = Buffer.from(zipSync(Object.fromEntries(files)))
  return valued(await importFile(null, { name: 'export.zip', bytes }, options))
}

const leave = async (member: Member) => valued(await deleteOwnAccount(member, { email: member.email, words: false }))
const emailsOf = (rows: { email: string }[]) => rows.map(({ email }) => email).sort()

it('leaves deleted people and former addresses out of a list', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy, di] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy'), await aMember('Di')]
  const [names, { id: eventId }] = [['ana', 'bo', 'cy', 'di'], await anEvent()]
  for (const options of [{}, { eventId }]) await importList(names, options)
  await leave(ana)
  valued(await deletePersonAsOrganizer(olga, { personId: bo.id, email: bo.email, words: false }))
  await setOwnSubscription(di, 'off')
  await changeAddress(cy, 'cy@new.example.org')
  await changeAddress(di, 'di@new.example.org')
  const ask = { consent: 'ask', message: 'We moved.' } as const
  for (const options of [{}, ask, { eventId }, { eventId, ...ask }])
    expect((await importList(names, options)).counts).toMatchObject({ new: 0, excluded: 4 })
})

it('imports someone who has an account again, unless they unsubscribed', async () => {
  const bo = await aMember('Bo')
  valued(await setOwnSubscription(bo, 'off'))
  for (const member of [await aMember('Ana'), bo]) await leave(member)
  for (const name of ['Ana', 'Bo']) await aMember(name)
  for (const options of [{}, { eventId: (await anEvent()).id }])
    expect((await importList(['ana', 'bo'], options)).counts).toMatchObject({ new: 1, excluded: 1 })
})

it('lets them subscribe by themselves', async () => {
  await leave(await aMember('Ana'))
  valued(await setOwnSubscription(await aMember('Ana'), 'on'))
  expect((await importList(['ana'])).rows).toMatchObject([{ outcome: 'known', note: 'Already subscribed' }])
})

it('leaves them out of an earlier export, with their roles and RSVPs', async () => {
  await seedEmptySite('Tea Club')
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy] = [await aMember('Ana', 'organizer'), await aMember('Bo', 'organizer'), await aMember('Cy')]
  const event = await anEvent()
  await importList(['ana', 'bo', 'cy', 'di'])
  await importList(['ana', 'bo', 'cy', 'olga'], { eventId: event.id })
  await db().eventModerator.create({ data: { eventId: event.id, personId: cy.id } })
  await db().suppressedAddress.create({ data: { email: ana.email, reason: 'No such mailbox' } })
  const files = await exported()
  await db().event.deleteMany()
  valued(await setRole(ana, { personId: ana.id, role: 'member' }))
  await leave(ana)
  await changeAddress(bo, 'bo@new.example.org')
  await leave(cy)
  await aMember('Cy')
  await removeSubscriber(olga, (await db().subscription.findUniqueOrThrow({ where: { email: 'di@example.org' } })).id)

  const said = (await importExport(files, { dryRun: true })).problems.map(({ message }) => message).join(' ')
  expect(said).toMatch(/leave out 3 people.*organizers: olga@example\.org\.$/)
  await importExport(files)
  expect(emailsOf(await db().person.findMany())).toEqual(['bo@new.example.org', cy.email, olga.email])
  expect(emailsOf(await db().subscription.findMany())).toEqual(['bo@new.example.org'])
  expect((await rsvpsOf(event)).map(({ person }) => person.name)).toEqual(['Olga'])
  expect([await db().eventModerator.count(), await db().suppressedAddress.count()]).toEqual([0, 0])
})

it('keeps them out after a move to another site, except those who had come back', async () => {
  await seedEmptySite('Tea Club')
  await leave(await aMember('Ana'))
  await leave(await aMember('Bo'))
  const [bo, event] = [await aMember('Bo'), await anEvent()]
  await db().eventModerator.create({ data: { eventId: event.id, personId: bo.id } })
  const files = await exported()
  expect([...files.values()].join()).not.toContain('ana@')
  await resetDatabase()
  await seedEmptySite('A new site')
  await leave(await aMember('Cy'))
  await importExport(files, { skip: [`quorum event ${event.id}`] })
  await importExport(files)
  expect(await db().eventModerator.count()).toBe(1)
  expect((await importList(['ana', 'cy', 'di'])).counts).toMatchObject({ new: 1, excluded: 2 })
})

it('retires the former addresses that an earlier release still knows', async () => {
  const names = await migrationNames()
  const url = await aDatabaseWith(names.slice(0, names.indexOf('20261226085512_links_with_periods') + 1))
  await migrateJobQueueTables(url)
  await rowsOf(
    url,
    `WITH ana AS (INSERT INTO "Person" ("id", "email", "name") VALUES (gen_random_uuid(), 'ana@example.org', 'Ana') RETURNING "id")
     INSERT INTO "AddressChange" ("id", "personId", "sessionId", "oldEmail", "newEmail", "expiresAt", "oldConfirmedAt", "newConfirmedAt")
     SELECT gen_random_uuid(), "id", "id", "old", "new", now(), now(), "at" FROM ana,
       (VALUES ('old@example.org', 'ana@example.org', now()), ('ana@example.org', 'new@example.org', NULL)) c("old", "new", "at")`,
  )
  await applyMigrations(url)
  const isOld = `SELECT "hash" = keyed_email_hash("key", 'old@example.org') AS "isOld" FROM "RetiredEmail"`
  expect(await rowsOf(url, isOld)).toEqual([{ isOld: true }])
})
