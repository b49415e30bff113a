import { chmod, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { workers } from '#domains/wire'
import { writeBackup } from '#lib/db/backup/backup'
import { boardDb, db, disconnect } from '#lib/db/client'
import { newClient } from '#lib/db/connection'
import { type EmbeddedDatabase, startEmbeddedPostgres } from '#lib/db/embedded/start'
import { migrate } from '#lib/db/migrate/migrate'
import { assertDatabaseUsable } from '#lib/db/migrate/preconditions'
import { env, setEnv } from '#lib/env'
import { closeRateLimiters, limitEmailRequests } from '#lib/http/rate-limits'
import { startWorker } from '#lib/jobs/worker'
import { listener } from '#lib/realtime/postgres-listener'
import { makeCertificate } from '#tests/support/network/certificate'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

// A PostgreSQL like those of hosting providers: it accepts only encrypted connections, with a certificate from a private
// authority.

describe('with a private certificate', () => {
  const given = env()
  let folder: string
  let server: EmbeddedDatabase

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'quorum-tls-'))
    server = await startEmbeddedPostgres(folder, { durable: false })
    await encrypt(server.url, folder)
    await vi.waitFor(() => start('sslmode=require'), { timeout: 10_000, interval: 20 })
  })

  afterAll(async () => {
    setEnv(given)
    await Promise.all([listener().stop(), closeRateLimiters(), disconnect()])
    await server.stop()
    await rm(folder, { recursive: true, force: true })
  })

  const address = (query: string) => `${server.url}?${query}`
  const start = (query: string) => assertDatabaseUsable(address(query), 'DATABASE_URL')

  it('encrypts every connection with sslmode=require', async () => {
    // Earlier files left connections to the usual database.
    await Promise.all([disconnect(), closeRateLimiters()])
    const url = address('sslmode=require')
    setEnv({ ...given, databaseUrl: url, directUrl: url })
    expect(await migrate(url)).not.toEqual([])
    await writeBackup(url, new Writable({ write: (_part, _encoding, done) => done() }))
    const worker = await startWorker(workers)
    await new Promise<void>((listening) =>
      listener().add('quorum_test', { onNotification: () => undefined, onGap: listening }),
    )
    expect(await limitEmailRequests('203.0.113.9')).toMatchObject({ ok: true })
    await boardDb().$queryRaw`SELECT 1`
    const open = await db().$queryRaw<{ name: string; ssl: boolean }[]>`
      SELECT DISTINCT application_name AS name, ssl FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)
       WHERE client_addr IS NOT NULL ORDER BY 1`
    expect(open.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['quorum', 'quorum-boards', 'quorum-jobs', 'quorum-limits', 'quorum-listen']),
    )
    expect(open.filter(({ ssl }) => !ssl)).toEqual([])
    await worker.stop()
  })

  it('verifies the certificate on request, and says what to write', async () => {
    const root = `sslrootcert=${join(folder, 'certificate.pem')}`
    for (const query of [`sslmode=verify-full&${root}`, `sslmode=verify-ca&${root}`, `sslmode=require&${root}`, root])
      await start(query)
    await expect(start('sslmode=verify-full')).rejects.toThrow(/self.signed certificate.* Write sslmode=require/)
    await expect(start('sslmode=verify-ca')).rejects.toThrow('Write sslmode=require')
    await expect(start('ssl=true')).rejects.toThrow('Write sslmode=require')
    await expect(start('')).rejects.toThrow('Add ?sslmode=require')
    await expect(start('sslmode=require&sslrootcert=/nowhere.pem')).rejects.toThrow('Check the path')
    await expect(assertDatabaseUsable(`${given.databaseUrl}?sslmode=require`, 'DATABASE_URL')).rejects.toThrow(
      'Write sslmode=disable',
    )
  })
})

/** Makes the server accept only encrypted connections. The server writes the files itself, so that it owns them. */
async function encrypt(url: string, folder: string): Promise<void> {
  const { cert, key } = makeCertificate(folder)
  const client = newClient(url, 'quorum-test')
  await client.connect()
  const files = {
    'server.crt': cert,
    'server.key': key,
    'pg_hba.conf': 'hostssl all all all scram-sha-256',
  }
  const { rows } = await client.query('SHOW data_directory')
  for (const [name, text] of Object.entries(files)) {
    const file = join(rows[0].data_directory, name)
    await client.query(`COPY (SELECT unnest(string_to_array('${text.trim()}', E'\\n'))) TO '${file}'`)
    // The server may know its folder by a path that is only valid in its own process.
    await chmod(join(folder, 'postgres', name), 0o600)
  }
  await client.query('ALTER SYSTEM SET ssl = on')
  await client.query('SELECT pg_reload_conf()')
  await client.end()
}
