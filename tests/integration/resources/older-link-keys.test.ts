import { expect, it } from 'vitest'
import { editResource } from '#domains/resources/commands-resources'
import { findResourceByUrl } from '#domains/resources/mentions/store'
import { getLibrary } from '#domains/resources/queries-library'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { migrate } from '#lib/db/migrate/migrate'
import { migrationNames } from '#lib/db/migrate/read-migration-files'
import { aDatabaseWith } from '#tests/integration/support/earlier-schema'
import { switchDatabase } from '#tests/integration/support/other-database'
import { aMember, valued } from '#tests/support/community/factories'
import { rowsOf } from '#tests/support/database/rows'

/** Two entries and a page's two sources are forms of one DOI. A third entry has a merged and a former address. */
const olderLibrary = `
  INSERT INTO "Resource" ("id", "slug", "title", "url", "kind", "line", "createdAt") VALUES
    (gen_random_uuid(), 'older', 'Part 10', 'https://dx.doi.org/10.5555/TEA', 'paper', '', '2020-01-01'),
    (gen_random_uuid(), 'newer', 'Part 2', 'https://doi.org/10.5555/tea', 'paper', '', '2021-01-01'),
    (gen_random_uuid(), 'tool', '“Quoted”', 'https://github.com/Ana/Tea', 'tool', '', '2021-01-01');
  INSERT INTO "LibraryKey" ("key", "rank", "resourceId")
    SELECT former.*, "id" FROM "Resource", (VALUES ('en.m.wikipedia.org/wiki/Tea', 5), ('arxiv.org/html/2401.00001', 4)) former
     WHERE "slug" = 'tool';
  INSERT INTO "Entry" ("id", "slug", "kind", "title", "description", "day", "markdown", "tree", "words", "ideas", "status", "sources")
    VALUES (gen_random_uuid(), 'page', 'article', 'Écrire', '', '2026-01-01', '', '{"type": "root", "children": []}', 0, '[]', 'published',
      '[{"url": "https://doi.org/10.5555%2Ftea"}, {"url": "https://doi.org/10.5555/tea"}, {"url": "https://arxiv.org/abs/2401.00001"}]')`

it('computes stored keys again in an upgrade, and keeps entries that then have the same link', async () => {
  const names = await migrationNames()
  const upgrade = names.findIndex((name) => name.endsWith('_link_forms_and_title_order'))
  const database = await aDatabaseWith(names.slice(0, upgrade))
  await rowsOf(database, olderLibrary)
  await migrate(database)
  await switchDatabase(database)

  const { items } = await getLibrary(visitor, { sort: 'title' })
  expect(items.map(({ title, mentionCount }) => `${title}: ${mentionCount}`)).toEqual([
    'Écrire: 0',
    'Part 2: 0',
    'Part 10: 1',
    '“Quoted”: 1',
  ])
  expect(await db().mention.count()).toBe(2)
  expect(await db().libraryKey.findMany({ where: { rank: { gt: 3 } }, orderBy: { rank: 'asc' } })).toMatchObject([
    { key: 'arxiv.org/abs/2401.00001', rank: 4 },
    { key: 'en.wikipedia.org/wiki/Tea', rank: 5 },
  ])
  expect(await findResourceByUrl(db(), 'https://github.com/ana/tea')).toMatchObject({ slug: 'tool' })

  const olga = await aMember('Olga', 'organizer')
  for (const { id, url } of await db().resource.findMany())
    valued(await editResource(olga, id, { url: url ?? '', line: 'Still editable.' }))
})
