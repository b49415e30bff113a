import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect } from 'vitest'
import { backupFileOf } from '#tests/integration/db/released-site'
import { rowsOf } from '#tests/support/database/rows'

/** The number of rows of each table in a backup. */
function rowCounts(release: string): [table: string, rows: number][] {
  const text = gunzipSync(readFileSync(backupFileOf(release))).toString()
  const tables = text.slice(text.indexOf('\n') + 1).split('\n\\.\n')
  return tables.slice(0, -1).map((part) => {
    const [head = '', ...rows] = part.split('\n')
    return [JSON.parse(head).table, rows.length]
  })
}

/** Expects the database to have all rows of the release's backup. */
export async function expectRowsOf(release: string, url: string): Promise<void> {
  // A restore ends sessions, and forgets the other machine's backups and problems.
  const emptied = ['public."Session"', 'public."BackupState"', 'public."SiteProblem"']
  const tables = rowCounts(release).filter(([table, rows]) => rows > 0 && !emptied.includes(table))
  expect(tables.length).toBeGreaterThan(15)

  const counts = tables.map(([table]) => `(SELECT count(*)::int FROM ${table})`)
  const [restored] = await rowsOf<{ counts: number[] }>(url, `SELECT ARRAY[${counts.join()}] AS counts`)
  for (const [at, [table, rows]] of tables.entries()) expect(restored?.counts[at], table).toBeGreaterThanOrEqual(rows)
}
