import { deleteStoppedSeriesOfUnknownEmails } from '#domains/people/subscriptions/store'
import { deleteUnusedPictures } from '#domains/site/pictures/store'
import type { Tx } from '#lib/db/client'
import { transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import type { RetentionRule } from './rules-retention.ts'
import { retentionRules } from './rules-retention.ts'

/** Rows deleted per transaction, to keep each transaction short even after a long time without cleanup. */
const batchSize = 5_000

/**
 * The hourly job that deletes data past its retention period, and unused pictures. Idempotent. If one retention rule
 * fails, the others still run; the job then throws the first error and is retried.
 */
export async function purgeExpiredData(): Promise<void> {
  const errors: unknown[] = []
  for (const rule of retentionRules) await deleteAllExpiredRows(rule).catch((error: unknown) => errors.push(error))
  await transaction(deleteStoppedSeriesOfUnknownEmails).catch((error: unknown) => errors.push(error))
  await transaction(deleteUnusedPictures).catch((error: unknown) => errors.push(error))
  if (errors.length > 0) throw errors[0]
}

async function deleteAllExpiredRows(rule: RetentionRule): Promise<void> {
  for (let gone = batchSize; gone === batchSize;)
    gone = await transaction((tx) => deleteExpiredRowBatch(tx, rule, batchSize))
}

async function deleteExpiredRowBatch(tx: Tx, rule: RetentionRule, most: number): Promise<number> {
  const { table, since, only = 'true', seconds } = rule
  return tx.$executeRaw`
    DELETE FROM ${Prisma.raw(`"${table}"`)} WHERE ctid IN (
      SELECT ctid FROM ${Prisma.raw(`"${table}"`)} WHERE ${Prisma.raw(only)}
         AND ${Prisma.raw(since)} <= clock_timestamp() - make_interval(secs => ${seconds}::int) LIMIT ${most})`
}
