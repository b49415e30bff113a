import { join } from 'node:path'
import { Client } from 'pg'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { type Meeting, meetingRow } from '#tests/support/community/meeting'
import { insertions, rowsOf, type TableRow } from '#tests/support/database/rows'

let siteDatabaseUrl: Promise<string> | undefined

/** The URL of the database of the running test site. Finding it starts several programs, so a process does that once. */
export function siteDatabase(): Promise<string> {
  siteDatabaseUrl ??= joinSiteDatabase()
  return siteDatabaseUrl
}

async function joinSiteDatabase(): Promise<string> {
  const folder = join('.data', 'e2e', process.env.QUORUM_E2E_PORT ?? '')
  const joined = await startEmbeddedPostgres(folder)
  if (!joined.reused) throw new Error('The test site is not running.')
  return joined.url
}

/** Runs a query on the running test site's database. */
export async function query<Row>(text: string, ...values: unknown[]): Promise<Row[]> {
  return rowsOf<Row>(await siteDatabase(), text, values)
}

export async function insertRows(...rows: TableRow[]): Promise<void> {
  await rowsOf(await siteDatabase(), ...insertions(rows))
}

/** Creates an upcoming published event, so that tests do not share a board. */
export async function aMeeting(title: string, change: object = {}): Promise<Meeting> {
  const row = meetingRow({ title, ...change })
  await insertRows(['Event', row])
  return row
}

/** Cancels an event without notifying anyone. */
export async function cancelMeeting(id: string): Promise<void> {
  await query(`UPDATE "Event" SET status = 'cancelled' WHERE id = $1`, id)
}

/** Gives an event the usual time of `aMeeting`. One that stays underway would be the next event of later tests. */
export async function postponeMeeting(id: string): Promise<void> {
  const { startsAt, endsAt } = meetingRow({})
  const text = 'UPDATE "Event" SET "startsAt" = $2, "endsAt" = $3 WHERE id = $1'
  await query(text, id, startsAt, endsAt)
}

/** Shortens the next timeboxes of a board. Its Roman votes then end only when the moderator decides. */
export async function shortenTimeboxes(boardId: string, seconds: number): Promise<void> {
  const text = 'UPDATE "Board" SET ladder = ARRAY[$2, 180], "romanVoteSeconds" = 0, version = version + 1 WHERE id = $1'
  await query(text, boardId, seconds)
}

/** A connection or pool. */
type Database = Pick<Client, 'query'>

/** A hash of every row, by table, of our tables and the job queue; equal only if nothing changed. */
export async function fingerprint(
  database: string | Database,
  leaveOut: readonly string[] = [],
): Promise<Record<string, string>> {
  if (typeof database !== 'string') return fingerprintOf(database, leaveOut)
  const client = new Client({ connectionString: database })
  await client.connect()
  try {
    return await fingerprintOf(client, leaveOut)
  } finally {
    await client.end()
  }
}

async function fingerprintOf(client: Database, leaveOut: readonly string[]): Promise<Record<string, string>> {
  const names = (await tablesOf(client, '_private_jobs')).filter((name) => !leaveOut.includes(name))
  // One statement, and no sorting: some tests compare hundreds of times.
  const prints = names.map(
    (name) =>
      `SELECT '${name}' AS name, concat(count(*), ' ', sum(hashtextextended(t::text, 0))) AS print FROM ${name} AS t`,
  )
  const { rows } = await client.query<{ name: string; print: string }>(prints.join(' UNION ALL '))
  return Object.fromEntries(rows.map(({ name, print }) => [name, print]))
}

/** The number of rows that contain a text, ignoring case, by table. Includes the job queue. */
export async function tablesThatHold(url: string, text: string): Promise<Record<string, number>> {
  const client = new Client({ connectionString: url })
  await client.connect()
  try {
    const found: Record<string, number> = {}
    for (const name of await tablesOf(client, '_private%')) {
      const { rows } = await client.query<{ count: number }>(
        `SELECT count(*)::int AS count FROM ${name} AS t WHERE position(lower($1) IN lower(t::text)) > 0`,
        [text],
      )
      if (rows[0]?.count) found[name] = rows[0].count
    }
    return found
  } finally {
    await client.end()
  }
}

/** Our tables, and those of the job queue whose names are like `queue`. */
async function tablesOf(client: Database, queue: string): Promise<string[]> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT format('%I.%I', schemaname, tablename) AS name FROM pg_tables
      WHERE schemaname = 'public' OR (schemaname = 'graphile_worker' AND tablename LIKE $1) ORDER BY 1`,
    [queue],
  )
  return rows.map(({ name }) => name)
}
