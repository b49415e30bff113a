import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { tagsBody } from '#domains/people/manage/schema'
import { mergeResourceFields, withEmptyResourceFields } from '#domains/resources/library/rules-fields'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { tagList } from '#lib/text/schemas'
import { tagKey } from '#lib/text/tag-key'
import { valued } from '#tests/support/community/factories'
import { uploadOf } from '#tests/support/text/imports'

const spellings = ['Peer to peer', 'peer-to-peer', 'PEER / TO / PEER', 'cafe', 'café']
const distinct = ['Peer to peer', 'cafe', 'café']

it('has the same key in TypeScript and in SQL', async () => {
  const unit = fc.constantFrom(...'aZ9  //--_.+#\\–\t\u00a0\u3000éÉ\u0301ßẞIİıΣσςΟЖǅ\u212aＡ設ع𐐀🍵')
  const random = await fc.sample(fc.string({ unit, maxLength: 120, size: 'max' }), { numRuns: 2000 })
  const names = [...spellings, '', ' - ', 'ΟΔΟΣ', 'İstanbul', '🍵'.repeat(81), ...random]

  const rows = await db().$queryRaw<{ name: string; key: string }[]>`
    SELECT name, tag_key(name) AS "key" FROM unnest(${names}::text[]) name`
  expect(names.map((name) => ({ name, key: tagKey(name) }))).toEqual(rows)
})

it('keeps a tag’s first spelling in a form', () => {
  expect(tagList.parse(spellings.join(', '))).toEqual(distinct)
})

it('keeps a tag’s first spelling in a merge', () => {
  const tagged = (tags: string[]) => withEmptyResourceFields({ tags })
  expect(mergeResourceFields(tagged(spellings.slice(0, 1)), tagged(spellings.slice(1))).tags).toEqual(distinct)
})

it('keeps a tag’s first spelling in an import', async () => {
  const links = JSON.stringify([{ title: 'Kettles', url: 'https://example.org/kettles', tags: spellings }])
  valued(await importFile(null, uploadOf({ 'links.json': links }), { publicLinks: true }))
  expect(await db().resource.findMany()).toMatchObject([{ tags: distinct }])
})

it('imports one definition for two spellings', async () => {
  const pageOn = (tag: string) => `${tag}\nA drink.\nPosition on the Adoption Curve\nPresentations about ${tag}\nSteep`
  const files = uploadOf({ 'a.txt': pageOn('Green tea'), 'b.txt': pageOn('Green-tea') })

  const { items } = valued(await importFile(null, files, {}))
  expect(items.filter(({ kind, outcome }) => kind === 'tag' && outcome === 'new')).toHaveLength(1)
})

it('keeps both spellings of a person’s tag, since each has its own audience', () => {
  expect(tagsBody.parse({ personId: newId(), tags: 'co-host, Co host, co host' }).tags).toEqual(['co-host', 'co host'])
})
