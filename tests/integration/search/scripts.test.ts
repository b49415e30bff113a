import { expect, it } from 'vitest'
import { searchSite } from '#domains/search/queries'
import { normalizeSearchText } from '#domains/search/rules-words'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { aPaper } from '#tests/integration/support/mentions'
import { valued } from '#tests/support/community/factories'

it('folds every character alike in SQL and TypeScript', async () => {
  const characters = Array.from({ length: 0xffff }, (_, at) => String.fromCharCode(at + 1)).filter((one) =>
    /[^\p{Cn}\p{Cs}]/u.test(one),
  )
  const texts = [...characters.map((one) => `a${one}b`), 'ΟΔΟΣ', 'C++ 🎉 C#']
  const rows = await db().$queryRaw<{ text: string; folded: string; plain: string }[]>`
    SELECT text, search_fold(text) AS folded, lower(normalize(text, NFKD)) AS plain FROM unnest(${texts}::text[]) text`
  // PostgreSQL may not know the lower case or the parts of the newest letters.
  const known = rows.filter(({ text, plain }) => text.length > 3 || plain === text.normalize('NFKD').toLowerCase())
  expect(rows.length - known.length).toBeLessThan(50)
  expect(known.filter(({ text, folded }) => folded !== normalizeSearchText(text))).toEqual([])
})

it.each([
  ['أحمد', 'احمد'],
  ['مُحَمَّد', 'محمد'],
  ['שָׁלוֹם', 'שלום'],
  ['об’єктне', 'обʼєктне'],
  ['Οδός', 'ΟΔΟΣ'],
  ['ज़रूरत', 'जरूरत'],
  ['Datenbankmigrationen', 'Migration'],
  ['Testdaten', 'Daten'],
  ['والبرمجة', 'برمجة'],
  ['برمجة', 'البرمجة'],
  ['שהמערכת', 'מערכת'],
  ['قهوة، شاي', 'قهوة'],
])('finds %s by %s', async (title, typed) => {
  await aPaper(title, 'https://example.org/a')
  const { results, similar } = valued(await searchSite(visitor, typed))
  expect([results.length, similar]).toEqual([1, false])
})

it('ranks a word above a compound with it, and doesn’t look within English words', async () => {
  for (const [at, title] of ['Datenbankmigration', 'Migration', 'The transmigration'].entries())
    await aPaper(title, `https://example.org/${at}`)
  const { results } = valued(await searchSite(visitor, 'migration'))
  expect(results.map(({ href }) => href?.split('/').at(-1))).toEqual(['migration', 'datenbankmigration'])
})
