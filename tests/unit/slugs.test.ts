import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { librarySlugOf, slugFrom, storedSlug, uniqueSlugMaker } from '#lib/text/slugs'

it.each([
  ['Zürich Café Größe', 'zurich-cafe-grosse'],
  ['GROẞE FRAGEN', 'grosse-fragen'],
  ['Łódź, Ørsted & æther', 'lodz-orsted-aether'],
  ['Встреча', 'vstrecha'],
  ['你好 世界', ''],
  ['Cafe\u0301', 'cafe'],
  ['Don’t panic #42', 'dont-panic-42'],
  ['🎉', ''],
  ['Node.js vs. Deno 2.0…', 'node-js-vs-deno-2-0'],
  ['snake_case ~ picture.png', 'snake-case-picture-png'],
  ['..', ''],
  ['𝐁𝐨𝐥𝐝', 'bold'],
])('turns %j into the URL %j', (title, slug) => expect(slugFrom(title, 50)).toBe(slug))

it('truncates a long title without a trailing hyphen', () => {
  expect(slugFrom('one two three', 8)).toBe('one-two')
  expect(slugFrom('東'.repeat(200), 50).length).toBeLessThanOrEqual(50)
})

it('works the same for library entries', () => {
  expect(librarySlugOf('Größe zählt')).toBe('grosse-zahlt')
  expect(librarySlugOf('🎉')).toBe('entry')
})

it('makes only letters, digits and single hyphens, which the check accepts', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.string(), fc.string({ unit: 'binary', maxLength: 300, size: 'max' })), (title) => {
      const slug = librarySlugOf(title)
      expect(slug).toMatch(/^[a-z\d]+(?:-[a-z\d]+)*$/)
      expect(storedSlug.parse(slug)).toBe(slug)
    }),
  )
})

it('numbers a slug that is taken', () => {
  const freeSlug = uniqueSlugMaker((slug) => slug === 'tea-2')
  expect(['tea', 'tea', 'tea-3', 'tea'].map(freeSlug)).toEqual(['tea', 'tea-3', 'tea-3-2', 'tea-4'])
})

it.each(['2026-01-08-node.js-night', 'what-next...', 'a_b~c', 'größe', '-'])('accepts the earlier slug %j', (slug) =>
  expect(storedSlug.parse(slug)).toBe(slug),
)

it.each(['', 'a/b', 'a b', 'a\0', 'a\ud83d', 'a'.repeat(201)])('refuses %j, which is no segment of a path', (slug) =>
  expect(storedSlug.safeParse(slug).success).toBe(false),
)
