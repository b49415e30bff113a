import { holdDueAnnouncements, queueUnfinishedAnnouncements } from '#domains/events/invitations/commands'
import { failWaitingMailsAfterRestore } from '#domains/mail/store-held'
import { type HeldItem, lastRestoreSql } from '#lib/db/backup/record-restore'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { queueMessageMails } from './commands.ts'
import { unscheduleMessage } from './store.ts'

// The site that made a backup went on sending. So what is overdue in a restored site may have gone out already, and waits
// for an organizer. A message that hadn't begun becomes a draft, and an automatic invitation is put on hold. Of one that
// had begun, the remaining emails count as failed: sending those again skips everyone who is known to have it.

export type NamedHeldItem = HeldItem & { title: string; eventId: string | null }

/**
 * Holds what is overdue, unless a worker has run since the last restore. Returns what this call held. Call it after a
 * restore, and again before the worker starts, since more falls due in between. Idempotent.
 */
export async function holdAfterRestore(): Promise<NamedHeldItem[]> {
  if (!(await isRestorePending())) return []

  await queueBegunMessages()
  await queueUnfinishedAnnouncements()

  const held = await transaction(holdOverdue, db(), { timeout: 120_000 })
  return getNamedHeldItems(held)
}

/** Every restore queues this job, also one that emails no one. So until a worker has tried it, no worker has run. */
async function isRestorePending(): Promise<boolean> {
  const jobs = await db().$queryRaw<unknown[]>`
    SELECT 1 FROM graphile_worker.jobs WHERE task_identifier = 'tell-of-restore' AND attempts = 0`
  return jobs.length > 0
}

async function queueBegunMessages(): Promise<void> {
  const begun = await db().guestMessage.findMany({ where: { reached: { not: null } }, select: { id: true } })

  for (const { id } of begun) await queueMessageMails(id)
}

async function holdOverdue(tx: Tx): Promise<HeldItem[]> {
  const held: HeldItem[] = [
    ...(await unscheduleOverdueMessages(tx)).map((id) => ({ kind: 'message' as const, id, waiting: 0 })),
    ...(await holdDueAnnouncements(tx)).map((id) => ({ kind: 'invitation' as const, id, waiting: 0 })),
    ...(await failWaitingMailsAfterRestore(tx)),
  ]

  await recordForEmail(tx, held)
  return held
}

/** Only a restore that emails the organizers has this job key, and an entry in the audit log. Others leave an earlier entry alone. */
async function recordForEmail(tx: Tx, held: HeldItem[]): Promise<void> {
  await tx.$executeRaw`
    UPDATE "AuditEntry" a SET "detail" = jsonb_set(a."detail", '{held}', r."held" || ${JSON.stringify(held)}::text::jsonb)
      FROM (${Prisma.raw(lastRestoreSql)}) r
     WHERE a."id" = r."id" AND EXISTS (SELECT FROM graphile_worker.jobs WHERE key = 'tell-of-restore')`
}

async function unscheduleOverdueMessages(tx: Tx): Promise<string[]> {
  const where = { sendAt: { lte: await readDatabaseTime(tx) }, finishedAt: null }
  const overdue = await tx.guestMessage.findMany({ where, select: { id: true }, orderBy: { sendAt: 'asc' } })

  for (const { id } of overdue) await unscheduleMessage(tx, id)
  return overdue.map(({ id }) => id)
}

/** Adds each message's subject, and each invited event's title. Leaves out those that were deleted since. */
export async function getNamedHeldItems(held: readonly HeldItem[]): Promise<NamedHeldItem[]> {
  const ids = held.map(({ id }) => id)
  const named = await db().$queryRaw<Omit<NamedHeldItem, 'waiting'>[]>`
    SELECT 'message' AS "kind", "id", "subject" AS "title", "eventId" FROM "GuestMessage" WHERE "id" = ANY(${ids}::uuid[])
    UNION ALL SELECT 'invitation', "id", "title", "id" FROM "Event" WHERE "id" = ANY(${ids}::uuid[])`

  return held.flatMap(({ kind, id, waiting }) =>
    named.filter((one) => one.kind === kind && one.id === id).map((one) => ({ ...one, waiting })),
  )
}
