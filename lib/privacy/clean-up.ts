import type { Tx } from '#lib/db/client'
import { transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { deleteUnusedPictures } from '#lib/site/pictures/store'
import type { RetentionRule } from './rules-retention.ts'
import { retention } from './rules-retention.ts'

/** Rows deleted per transaction, to keep each transaction short even after a long time without cleanup. */
const atOnce = 5_000

/**
 * The hourly job that deletes expired data, and pictures that nothing shows anymore. If one kind cannot be deleted, the others
 * still are; the job then fails and is retried. Idempotent.
 * @throws the first error, after all kinds
 */
export async function cleanUp(): Promise<void> {
  const errors: unknown[] = []
  for (const kept of retention) await sweep(kept).catch((error: unknown) => errors.push(error))
  await transaction(deleteUnusedPictures).catch((error: unknown) => errors.push(error))
  if (errors.length > 0) throw errors[0]
}

async function sweep(kept: RetentionRule): Promise<void> {
  for (let gone = atOnce; gone === atOnce; ) gone = await transaction((tx) => deleteExpired(tx, kept, atOnce))
}

/** Deletes up to `most` expired rows. Returns how many. */
export async function deleteExpired(tx: Tx, kept: RetentionRule, most: number): Promise<number> {
  const { table, since, only = 'true', seconds } = kept
  return tx.$executeRaw`
    DELETE FROM ${Prisma.raw(`"${table}"`)} WHERE ctid IN (
      SELECT ctid FROM ${Prisma.raw(`"${table}"`)} WHERE ${Prisma.raw(only)}
         AND ${Prisma.raw(since)} <= clock_timestamp() - make_interval(secs => ${seconds}::int) LIMIT ${most})`
}
