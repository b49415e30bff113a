import { expect } from 'vitest'
import type { Hub } from '#domains/board/live/hub'
import { db, transaction } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { prepared } from '#lib/db/prepared-statements'
import { env } from '#lib/env'
import { siteLanguage } from '#lib/language'
import { singleton } from '#lib/singleton'

// Many tests begin with the same scene, which takes hundreds of statements to make, and one to put back.

/** `rows` is the text of an array of the table's rows. */
type TableRows = { table: string; columns: string; rows: string }

/** The rows of the database once a scene was made, and what its function returned. */
export type Scene<T> = { tables: TableRows[]; made: T; madeAt: number }

/** A scene's times are relative to its making, so an older one is made again. */
const maxAgeMs = 60_000

/**
 * Lets the tests of a file share the work of `make`: its first call runs, and later ones with the same arguments only put its
 * rows back. `make` must change nothing but the database, and take and return only data. If the database already has rows, it
 * always runs.
 */
export function reused<Args extends unknown[], T>(make: (...args: Args) => Promise<T>): (...args: Args) => Promise<T> {
  const scenes = new Map<string, Scene<T>>()

  return async (...args) => {
    if ((await readTables()).length > 0) return make(...args)

    const key = JSON.stringify([expect.getState().testPath, env(), siteLanguage(), args])
    const scene = scenes.get(key)
    if (scene && isFresh(scene)) return putBack(scene)

    const made = await make(...args)
    scenes.set(key, await saveScene(made))
    return made
  }
}

function isFresh({ madeAt }: Scene<unknown>): boolean {
  const ageMs = Date.now() - madeAt
  return ageMs >= 0 && ageMs < maxAgeMs
}

export async function saveScene<T>(made: T): Promise<Scene<T>> {
  return { tables: await readTables(), made: structuredClone(made), madeAt: Date.now() }
}

/** Fills the database that the scene was saved from, which must be empty again. */
export async function putBack<T>({ tables, made }: Scene<T>): Promise<T> {
  const inserts = tables.map(
    ({ table, columns }, at) =>
      `table${at} AS (INSERT INTO ${table} (${columns}) OVERRIDING SYSTEM VALUE
         SELECT ${columns} FROM unnest($${at + 1}::text::${table}[]))`,
  )
  await transaction(async (tx) => {
    // What triggers wrote is among the rows.
    await tx.$executeRaw`SET LOCAL session_replication_role = replica`
    await tx.$executeRawUnsafe(`WITH ${inserts.join()} SELECT`, ...tables.map(({ rows }) => rows))
  })

  forgetBoards()
  return structuredClone(made)
}

/** The boards have the same ids as in the last test, and the process remembers how that left them. */
function forgetBoards(): void {
  singleton<Hub>('hub').value?.close()
  for (const name of ['hub', 'board-queues', 'presence']) singleton(name).value = undefined
}

let readingSql: Prisma.Sql | undefined

/** The tables that have rows. */
async function readTables(): Promise<TableRows[]> {
  readingSql ??= await writeReadingSql()
  return db().$queryRaw`${prepared} ${readingSql}`
}

/** Reads the tables that are emptied before each test. */
async function writeReadingSql(): Promise<Prisma.Sql> {
  const parts = await db().$queryRaw<{ sql: string }[]>`
    SELECT format('SELECT %1$L AS "table", %2$L AS columns, array_agg(whole)::text AS rows FROM %1$s whole HAVING count(*) > 0',
                  t.name, string_agg(quote_ident(a.attname), ', ')) AS sql
      FROM (SELECT format('%I.%I', schemaname, tablename) AS name FROM pg_tables
             WHERE schemaname = 'public' AND tablename <> '_prisma_migrations'
                OR schemaname = 'graphile_worker' AND tablename IN ('_private_jobs', '_private_job_queues')) t
      JOIN pg_attribute a ON a.attrelid = t.name::regclass AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
     GROUP BY t.name`
  return Prisma.raw(parts.map(({ sql }) => sql).join(' UNION ALL '))
}
