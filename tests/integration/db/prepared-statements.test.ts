import { beforeEach, describe, expect, it } from 'vitest'
import { db, disconnect, type Tx, transaction } from '#lib/db/client'
import { prepared } from '#lib/db/prepared-statements'
import { emptyDatabase, switchDatabase } from '#tests/integration/support/other-database'

// Queries that follow each other use the same connection.

beforeEach(async () => {
  await switchDatabase(await emptyDatabase())
  await disconnect()
  await db().$executeRaw`CREATE TABLE cups AS SELECT 1 AS id, 2 AS size`
})

const read = (from: Pick<ReturnType<typeof db>, '$queryRaw'> = db()) =>
  from.$queryRaw`${prepared} SELECT size FROM cups WHERE id = ${1}`
const kept = () => db().$queryRaw`SELECT statement, generic_plans > 0 AS reused FROM pg_prepared_statements`

const many = 6

/** Runs the work in transactions that are all open at the same time. */
function onManyConnections(work: (tx: Tx) => Promise<unknown>) {
  const allOpen = Promise.withResolvers<void>()
  let open = 0
  const one = async (tx: Tx) => {
    if (++open === many) allOpen.resolve()
    await allOpen.promise
    return work(tx)
  }
  return Promise.all(Array.from({ length: many }, () => transaction(one)))
}

it.each([
  ['on its own', () => read()],
  ['in a transaction', () => transaction(read)],
])('keeps the plan of a marked statement %s, and of no other', async (_, run) => {
  for (let turn = 0; turn < 10; turn++) {
    expect(await run()).toEqual([{ size: 2 }])
    await db().$queryRaw`SELECT id FROM cups WHERE size = ${2}`
  }
  expect(await kept()).toEqual([{ statement: expect.stringContaining('SELECT size'), reused: true }])
})

describe.each([
  ['adds a column', 'ALTER TABLE cups ADD color text', 2],
  ['changes the type of a result', 'ALTER TABLE cups ALTER size TYPE text', '2'],
  ['changes the type of a parameter', 'ALTER TABLE cups ALTER id TYPE text', 2],
  ['drops the statement', 'DEALLOCATE ALL', 2],
])('after a migration that %s', (_, migration, size) => {
  it('a statement still answers', async () => {
    await read()
    await db().$executeRawUnsafe(migration)
    expect([await read(), await read()]).toEqual([[{ size }], [{ size }]])
    expect(await kept()).toHaveLength(1)
  })

  it('a transaction writes once, however many connections kept the statement', async () => {
    await db().$executeRaw`CREATE TABLE orders (n int)`
    await onManyConnections(read)
    if (migration.startsWith('ALTER')) await db().$executeRawUnsafe(migration)
    else await onManyConnections((tx) => tx.$executeRawUnsafe(migration))
    const order = async (tx: Tx) => {
      await tx.$executeRaw`INSERT INTO orders VALUES (1)`
      return read(tx)
    }
    expect(await transaction(order)).toEqual([{ size }])
    expect(await db().$queryRaw`SELECT n FROM orders`).toEqual([{ n: 1 }])
    expect(await onManyConnections(read)).toEqual(Array(many).fill([{ size }]))
  })
})

it('reports an error that is not about its plan', async () => {
  await read()
  await db().$executeRaw`DROP TABLE cups`
  await expect(read()).rejects.toThrow(/cups.* does not exist/)
  await expect(transaction(read)).rejects.toThrow(/cups.* does not exist/)
})
