import { readdirSync } from 'node:fs'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { tablesThatHold } from '#tests/support/database/dump'
import { OwnSite } from '#tests/support/sites/own-site'
import { copySample } from '#tests/support/sites/seeded-folder'

// Other tests rely on a copy of the seeded folder being as good as a site that has seeded itself.

let site: OwnSite

beforeEach(async () => {
  site = await OwnSite.prepare('copy')
  await copySample(site.folder)
})
afterEach(() => site.remove())

it('has the sample, but no site’s address, and no job that could become due before the site starts', async () => {
  const database = await site.database()
  try {
    expect(await site.rows('SELECT stage FROM "Site"')).toEqual([{ stage: 'sample' }])
    expect(await tablesThatHold(database.url, '127.0.0.1')).toEqual({})
    expect(await site.rows('SELECT task_identifier FROM graphile_worker.jobs')).toEqual([])
  } finally {
    await database.stop()
  }
})

it('has only the database, so that each site makes its own id, secret and database port', () => {
  expect(readdirSync(site.folder).toSorted()).toEqual(['postgres', 'postgres-password'])
})
