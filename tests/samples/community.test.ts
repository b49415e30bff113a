import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { createEmptySite } from '#domains/sample/empty-site'
import { db } from '#lib/db/client'
import { sampleFolder } from '#tests/samples/samples'
import { valued } from '#tests/support/community/factories'
import { uploadOf } from '#tests/support/text/imports'

const { folder, options } = sampleFolder('../seeds')

it('imports a community’s five text files without a question', options, async () => {
  await createEmptySite(db(), 'Distributed Systems')
  const names = readdirSync(folder).filter((name) => name.endsWith('.txt'))
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name))]))
  const { questions } = valued(await importFile(null, uploadOf(files), {}))
  const counts = await Promise.all([db().event.count(), db().notes.count(), db().resource.count(), db().entry.count()])
  expect([questions, counts]).toEqual([[], [3, 1, 77, 3]])
  expect([await db().suggestion.count(), await db().resource.count({ where: { kind: 'course' } })]).toEqual([0, 3])
  expect(await db().resource.count({ where: { startHere: true } })).toBe(2)
  expect(await db().resource.findMany({ where: { mentionCount: { gt: 0 } } })).toEqual([])
  expect((await db().resource.findMany()).filter(({ line }) => !/^$|^\p{Lu}.*\.$/u.test(line))).toEqual([])
  expect((await db().siteText.findUnique({ where: { key: 'call' } }))?.markdown).toContain('We’re looking')
  expect(await db().event.findMany({ orderBy: { date: 'asc' } })).toMatchObject([
    { date: '2023-04-06', mode: 'in-person', timeZone: 'America/Los_Angeles' },
    { date: '2023-05-10', mode: 'online' },
    { date: '2023-08-14', mode: 'in-person' },
  ])
  expect(await db().tag.findMany({ where: { definition: { not: '' } } })).toMatchObject([{ stage: null }])
})
