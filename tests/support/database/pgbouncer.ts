import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'
import { newClient } from '#lib/db/connection'
import { choosePort } from '#lib/db/embedded/port'
import { findAccountForPostgres } from '#lib/db/embedded/postgres-os-user'
import { installWithApt } from '#tests/commands/testing/debian'

/** A running PgBouncer. `url` leads to the same database through it. */
export type PgBouncer = { url: string; stop(): Promise<void>; restart(): Promise<void> }

/** Finds PgBouncer, and installs it if needed and possible. Null if unavailable. */
export async function findPgBouncer(): Promise<string | null> {
  if (!found()) await installWithApt(['pgbouncer'])
  return found()
}

function found(): string | null {
  const runs = (program: string) => spawnSync(program, ['--version']).status === 0
  return ['pgbouncer', '/usr/sbin/pgbouncer'].find(runs) ?? null
}

/** Starts PgBouncer in transaction or session mode, and waits until it accepts connections. */
export async function startPgBouncer(
  program: string,
  databaseUrl: string,
  mode: 'transaction' | 'session' = 'transaction',
): Promise<PgBouncer> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-pgbouncer-'))
  const port = await choosePort(folder, new Set())
  const file = join(folder, 'pgbouncer.ini')
  writeFileSync(file, settings(new URL(databaseUrl), port, mode), { mode: 0o600 })
  // PgBouncer refuses to run as root.
  const account = process.getuid?.() === 0 ? findAccountForPostgres() : undefined
  if (account) for (const path of [folder, file]) chownSync(path, account.uid, account.gid)
  const url = Object.assign(new URL(databaseUrl), { port: String(port) }).href
  const start = async () => {
    const child = spawn(program, [file], { ...account, cwd: '/', stdio: 'ignore' })
    await vi.waitFor(() => ask(url), { timeout: 50_000, interval: 20 })
    return child
  }
  let child = await start()
  const stop = async () => {
    if (child.exitCode !== null) return
    const gone = once(child, 'exit')
    child.kill('SIGTERM')
    await gone
  }
  return {
    url,
    stop: async () => {
      await stop()
      rmSync(folder, { recursive: true, force: true })
    },
    restart: async () => {
      await stop()
      child = await start()
    },
  }
}

function settings({ port, username, password }: URL, own: number, mode: string): string {
  return [
    '[databases]',
    `* = host=127.0.0.1 port=${port} user=${username} password=${password}`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${own}`,
    'unix_socket_dir =',
    'auth_type = any',
    `pool_mode = ${mode}`,
    // In seconds; the default before it retries an unavailable server is 15.
    'server_login_retry = 1',
  ].join('\n')
}

async function ask(url: string): Promise<void> {
  const client = newClient(url, 'quorum-test')
  try {
    await client.connect()
    await client.query('SELECT 1')
  } finally {
    await client.end()
  }
}
