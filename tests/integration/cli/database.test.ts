import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Client } from 'pg'
import { expect, it, vi } from 'vitest'
import { superviseDatabase } from '#lib/cli/serve/database'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

async function answers(url: string): Promise<boolean> {
  const client = new Client({ connectionString: url })
  client.on('error', () => undefined)
  try {
    await client.connect()
    await client.query('SELECT 1')
    return true
  } catch {
    return false
  } finally {
    await client.end().catch(() => undefined)
  }
}

it('restarts a crashed database at the same URL while the site runs', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-kept-'))
  const kept = await superviseDatabase(folder)
  try {
    // Joining returns the process id. Releasing it does not stop a database that others use.
    const joined = await startEmbeddedPostgres(folder)
    await joined.stop()
    process.kill(joined.pid, 'SIGKILL')
    await vi.waitFor(async () => expect(await answers(kept.url)).toBe(false), { timeout: 5_000, interval: 10 })
    await vi.waitFor(async () => expect(await answers(kept.url)).toBe(true), { timeout: 20_000, interval: 100 })
  } finally {
    await kept.stop()
    const alive = await answers(kept.url)
    await rm(folder, { recursive: true, force: true })
    expect(alive).toBe(false)
  }
})
