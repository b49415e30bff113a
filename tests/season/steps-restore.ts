import { expect } from 'vitest'
import { recordRestore } from '#lib/db/backup/record-restore'
import { db } from '#lib/db/client'
import { withMigrationLock } from '#lib/db/migrate/migrate'
import { env } from '#lib/env'
import { ok } from '#lib/result'
import { settle, step } from '#tests/season/step'

/** The backup is of this moment, so the data stays as it is, and only the notice is played. */
export const moveServer = step('The site moves to another server', {}, async ({ world }) => {
  await withMigrationLock(env().directUrl, (client) => recordRestore(client, new Date().toISOString()))
  await settle(world)

  const { email } = await db().person.findUniqueOrThrow({ where: { id: world.organizer.id } })
  expect(await db().outgoingMail.findMany({ where: { kind: 'site-restored' } })).toMatchObject([
    { recipient: email, sentAt: expect.any(Date) },
  ])
  return ok(null)
})
