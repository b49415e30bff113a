import { db, type Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { hourMs } from '#lib/time/lengths'

/** The timeout of the export's transaction. It is long because a slow download keeps the transaction open. */
const timeout = hourMs

/** Runs `work` on a consistent snapshot of the database, without blocking other transactions. */
export function withDatabaseSnapshot<T>(work: (tx: Tx) => Promise<T>): Promise<T> {
  return db().$transaction(work, { isolationLevel: 'RepeatableRead', timeout })
}

/**
 * Reads a query's rows as JSON in batches, to limit memory and keep live boards responsive. The cursor has a fixed
 * name, so only one such query can run at a time in a transaction.
 */
export async function* queryInBatches<Row>(tx: Tx, query: Prisma.Sql, size: number): AsyncGenerator<Row[]> {
  await tx.$executeRaw`DECLARE export NO SCROLL CURSOR FOR SELECT row_to_json(found) AS "row" FROM (${query}) found`
  for (;;) {
    const batch = await tx.$queryRaw<{ row: Row }[]>`FETCH ${Prisma.raw(String(size))} FROM export`
    if (batch.length === 0) break
    yield batch.map(({ row }) => row)
  }
  await tx.$executeRaw`CLOSE export`
}

/** Reads all rows of a query into memory. Use it only for small rows. */
export async function queryAllRows<Row>(tx: Tx, query: Prisma.Sql): Promise<Row[]> {
  return (await Array.fromAsync(queryInBatches<Row>(tx, query, 500))).flat()
}

export async function readPicture(tx: Tx, id: string, size: 'large' | 'small'): Promise<Uint8Array | null> {
  const [row] = await tx.$queryRaw<{ bytes: Uint8Array }[]>`
    SELECT ${Prisma.raw(size)} AS "bytes" FROM "Picture" WHERE "id" = ${id}::uuid`
  return row?.bytes ?? null
}
