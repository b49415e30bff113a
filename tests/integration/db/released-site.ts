import { readFileSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { expect } from 'vitest'
import type { GET } from '#app/api/boards/[boardId]/route'
import { BackupLines } from '#lib/db/backup/line-reader'
import { restoreBackup } from '#lib/db/backup/restore'
import { env, setEnv } from '#lib/env'
import { withRequestContext } from '#lib/http/request-context'
import { aCopyOf } from '#tests/integration/support/database-template'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { switchDatabase } from '#tests/integration/support/other-database'
import { installClock, setClock } from '#tests/season/clock'

export const backupFileOf = (release: string): string => `tests/fixtures/releases/${release}.backup.gz`

/** The migrations that a backup's rows are for. */
async function migrationsOf(file: string): Promise<string[]> {
  const lines = new BackupLines(file)
  try {
    return (await lines.head()).migrations
  } finally {
    await lines.close()
  }
}

/** Creates a database for this test with the empty tables of a backup, so that a restore needn't create them. */
export async function aDatabaseFor(file: string): Promise<string> {
  return aDatabaseWith(await migrationsOf(file))
}

/**
 * Creates a database for this test with a release's backup, restored and migrated. Returns its URL. The restore finds the
 * release's empty tables ready. old-backup.test.ts lets it create them.
 */
export async function aRestoredBackup(release: string): Promise<string> {
  const file = backupFileOf(release)
  const start = { migrations: await migrationsOf(file) }
  const { url } = await aCopyOf({ key: `backup of ${release}`, start, fill: (empty) => restoreBackup(empty, file) })
  return url
}

/** Opens a release's backup, with the key that signed its links. Returns a function that puts the clock back. */
export async function openReleasedSite(release: string) {
  const { madeAt, site } = JSON.parse(readFileSync(`tests/fixtures/releases/${release}.links.json`, 'utf8'))
  const url = await aRestoredBackup(release)
  const uninstallClock = await installClock(url)
  await switchDatabase(url)
  setEnv({ ...env(), ...site })

  // Links expire, so it is always the minute after the backup.
  await setClock(Date.parse(madeAt) + 60_000)
  return uninstallClock
}

type Route = typeof GET

/** Calls routes, and keeps the cookies that they set. */
export class Browser {
  cookie: string

  constructor(cookie = '') {
    this.cookie = cookie
  }

  async send(route: Route, params: Record<string, string>, body?: object): Promise<Response> {
    const headers = { 'content-type': 'application/json', cookie: this.cookie }
    const request = new Request(env().siteUrl, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })
    const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
    const response = await withRequestContext(context, () => route(request, { params: Promise.resolve(params) }))

    this.cookie = [...response.headers.getSetCookie().map((line) => line.split(';')[0]), this.cookie].join('; ')
    return response
  }

  /** The same for a request that must succeed. Returns its answer. */
  async call(...request: Parameters<Browser['send']>) {
    const response = await this.send(...request)
    expect(response.status, await response.clone().text()).toBe(200)
    return response.json()
  }
}
