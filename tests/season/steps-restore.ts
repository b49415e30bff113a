import { expect } from 'vitest'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { holdAfterRestore } from '#domains/events/messages/hold-after-restore'
import { messageBody } from '#domains/events/messages/schema'
import { recordRestore } from '#lib/db/backup/record-restore'
import { db } from '#lib/db/client'
import { withMigrationLock } from '#lib/db/migrate/migrate'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { ok } from '#lib/result'
import { settle, step } from '#tests/season/step'
import type { World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

/** The backup is of this moment, so the data stays as it is, and only the hold and the notice are played. */
async function restore(world: World): Promise<void> {
  await withMigrationLock(env().directUrl, (client) => recordRestore(client, new Date().toISOString()))
  await holdAfterRestore()
  await settle(world)

  const { email } = await db().person.findUniqueOrThrow({ where: { id: world.organizer.id } })
  expect(await db().outgoingMail.findMany({ where: { kind: 'site-restored' } })).toMatchObject([
    { recipient: email, sentAt: expect.any(Date) },
  ])
}

export const moveServer = step('The site moves to another server', {}, async ({ world }) => {
  await restore(world)
  return ok(null)
})

export const restoreWithOverdueMessage = step(
  'A backup with an overdue message is restored, and the organizer sends it',
  {},
  async ({ world }) => {
    const event = world.events.find(({ rsvps }) => rsvps.length > 0)
    const text = { id: newId(), eventId: event?.id, subject: 'Bring an ID', markdown: 'The front desk asks for it.' }
    const send = (revision: number) =>
      saveOrSendMessage(world.organizer, messageBody.parse({ ...text, revision, going: true, intent: 'send' }))

    valued(await send(0))
    await restore(world)
    expect(await db().outgoingMail.count({ where: { kind: 'guest-message' } })).toBe(0)

    valued(await send(2))
    await settle(world)
    expect(await db().outgoingMail.count({ where: { kind: 'guest-message', sentAt: { not: null } } })).toBe(
      event?.rsvps.length,
    )
    return ok(null)
  },
)
