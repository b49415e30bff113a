import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { tablesThatHold } from '#tests/support/database/dump'
import { OwnSite } from '#tests/support/sites/own-site'
import { copySample } from '#tests/support/sites/seeded-folder'

// Other tests rely on a copy of the seeded folder being as good as a site that has seeded itself.

let one: OwnSite
let other: OwnSite

beforeAll(async () => {
  one = await OwnSite.prepare('copy')
  other = await OwnSite.prepare('copy')
  await Promise.all([copySample(one.folder), copySample(other.folder)])
})
afterAll(() => Promise.all([one.remove(), other.remove()]))

it('has the sample, but no site’s address, and no job that could become due before the site starts', async () => {
  const database = await one.database()
  try {
    expect(await one.rows('SELECT stage FROM "Site"')).toEqual([{ stage: 'sample' }])
    expect(await tablesThatHold(database.url, '127.0.0.1')).toEqual({})
    expect(await one.rows('SELECT task_identifier FROM graphile_worker.jobs')).toEqual([])
  } finally {
    await database.stop()
  }
})

it('leaves each site its own id, secret and database port', async () => {
  await Promise.all([one.start(), other.start()])

  for (const file of ['id', 'secret', 'postgres-port']) {
    const read = (site: OwnSite) => readFileSync(join(site.folder, file), 'utf8')
    expect(read(one), file).not.toBe(read(other))
  }
})
