import { inject, onTestFinished } from 'vitest'
import { disconnect } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { newId } from '#lib/ids'
import { singleton } from '#lib/singleton'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

/** Creates a second database for this test, without tables. Returns its URL. */
export function emptyDatabase(): Promise<string> {
  return copyOfDatabase('template1')
}

/** The same with today's tables. A restore of today's backup into it has no migration to apply. */
export function migratedDatabase(): Promise<string> {
  return copyOfDatabase(inject('database').template)
}

/** The same with the tables and rows of `template`. */
export async function copyOfDatabase(template: string): Promise<string> {
  const { name, url } = await createDatabase(template)
  onTestFinished(() => dropDatabase(name))
  return url
}

/** Creates a copy of `template` that outlasts the test. Its name starts with the worker's, so the run drops it at its end. */
export async function createDatabase(template: string): Promise<{ name: string; url: string }> {
  const name = `${new URL(databaseUrl).pathname.slice(1)}_${newId().slice(0, 8)}`
  await rowsOf(databaseUrl, `CREATE DATABASE ${name} TEMPLATE ${template}`)
  return { name, url: Object.assign(new URL(databaseUrl), { pathname: `/${name}` }).href }
}

export async function dropDatabase(name: string): Promise<void> {
  await rowsOf(databaseUrl, `DROP DATABASE ${name} WITH (FORCE)`)
}

/** Lets the site's code use another database until the test ends. */
export async function switchDatabase(url: string): Promise<void> {
  onTestFinished(await enterDatabase(url))
}

/** Lets the site's code use another database. Returns the function that switches back. */
export async function enterDatabase(url: string): Promise<() => Promise<void>> {
  const given = env()
  await forgetDatabase()
  setEnv({ ...given, databaseUrl: url, directUrl: url })

  return async () => {
    await forgetDatabase()
    setEnv(given)
  }
}

async function forgetDatabase(): Promise<void> {
  await Promise.all([disconnect(), closeRateLimiters()])
  // Copies of a database have boards with the same ids, and a queue remembers its board's state.
  singleton('board-queues').value = undefined
}
