import { expect, it } from 'vitest'
import { adviceByCause } from '#domains/mail/rules-delivery-failures'
import { applyMigrations, migrateJobQueueTables } from '#lib/db/migrate/migrate'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { newId } from '#lib/ids'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { meetingRow } from '#tests/support/community/meeting'
import { insertion, rowsOf } from '#tests/support/database/rows'

it('tells the subscriptions that a bounce ended in 0.2.0 from those that people ended, and keeps a working hook', async () => {
  const names = await migrationNames()
  const url = await aDatabaseWith(names.slice(0, names.indexOf('20261224022700_search_newest') + 1))
  await migrateJobQueueTables(url)
  await rowsOf(
    url,
    `WITH ended ("email", "at") AS (VALUES ('bounced@example.org', now()), ('left@example.org', now() - interval '1 minute')),
       blocked AS (INSERT INTO "SuppressedAddress" ("email", "reason") SELECT "email", 'It came back.' FROM ended)
     INSERT INTO "Subscription" ("id", "email", "source", "askedAt", "confirmedAt", "endedAt")
     SELECT gen_random_uuid(), "email", 'api', '2026-01-01', '2026-01-01', "at" FROM ended`,
  )
  const [event, person, repliedAt] = [
    meetingRow({}),
    { id: newId(), email: 'ana@example.org', name: 'Ana' },
    new Date(0),
  ]
  const rsvp = { id: newId(), eventId: event.id, personId: person.id, status: 'going', queuedAt: repliedAt, repliedAt }
  for (const [table, row] of Object.entries({ Event: event, Person: person, Rsvp: rsvp }))
    await rowsOf(url, ...insertion(table, row))
  await applyMigrations(url)
  expect(await rowsOf(url, 'SELECT "email" FROM "Subscription" WHERE "undeliverable"')).toEqual([
    { email: 'bounced@example.org' },
  ])
  expect(await rowsOf(url, 'SELECT "emailAt" FROM "InboundHook"')).toEqual([{ emailAt: repliedAt }])
})

it('derives the cause of failures that 0.4.0 stored only as text', async () => {
  const names = await migrationNames()
  const url = await aDatabaseWith(names.slice(0, names.indexOf('20261226232054_board_drafts') + 1))
  const [main, broadcast] = ['MAIL_URL', 'MAIL_BROADCAST_URL']
  const refused = 'refused it with 451 at RCPT TO. It said: 451 at DATA. It said: no'
  const refusal = ['RCPT TO', '451 at DATA. It said: no']
  const laterCauses = ['certificate-issuer', 'greeting']
  const rows = [
    ...Object.entries(adviceByCause()).flatMap(([cause, advice]) =>
      advice && !laterCauses.includes(cause) ? [[`${advice} The mail server ${refused}`, cause, main, ...refusal]] : [],
    ),
    [`The mail server in ${broadcast} ${refused}`, 'unknown', broadcast, ...refusal],
    [`${adviceByCause().unreachable?.replace(main, broadcast)} (ECONNREFUSED)`, 'unreachable', broadcast, null, null],
    ['It came back. The recipient’s server said: 550 5.5.0 No', null, null, null, '550 5.5.0 No'],
    ['The template failed.', null, null, null, null],
  ]
  for (const [attempts, [lastError]] of rows.entries()) {
    const mail = { id: newId(), kind: 'test', recipient: 'ana@example.org', payload: {}, attempts, lastError }
    await rowsOf(url, ...insertion('OutgoingMail', mail))
  }
  await applyMigrations(url)
  const columns = '"lastError", "errorCause", "errorSetting", "errorCommand", "errorResponse"'
  const stored = await rowsOf(url, `SELECT ARRAY[${columns}] AS "row" FROM "OutgoingMail" ORDER BY "attempts"`)
  expect(stored).toEqual(rows.map((row) => ({ row })))
})
