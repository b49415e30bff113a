import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { trackingNames } from '#lib/tracking'

it('has the same tracking parameters in the database’s url_key', () => {
  const [, inSql = ''] = /!~\*\s+'\^\(\?:(utm_.*)\)\$'/.exec(readFileSync('prisma/sql/links.sql', 'utf8')) ?? []
  const alternatives = (pattern: string) => pattern.split('|').toSorted()
  expect(alternatives(inSql)).toEqual(alternatives(`${trackingNames.anySite}|${trackingNames.largeSites}`))
})
