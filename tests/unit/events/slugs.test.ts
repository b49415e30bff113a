import { expect, it } from 'vitest'
import { entrySlug } from '#lib/resources/commands-entries'
import { slugFrom } from '#lib/slugs'

it.each([
  ['Zürich Café Größe', 'zurich-cafe-grosse'],
  ['GROẞE FRAGEN', 'grosse-fragen'],
  ['Łódź, Ørsted & æther', 'lodz-orsted-aether'],
  ['Встреча', 'vstrecha'],
  ['你好 世界', 'ni-hao-shi-jie'],
  ['Cafe\u0301', 'cafe'],
  ['Don’t panic #42', 'dont-panic-42'],
  ['🎉', ''],
])('turns %j into the URL %j', (title, slug) => expect(slugFrom(title, 50)).toBe(slug))

it('truncates a long title without a trailing hyphen', () => {
  expect(slugFrom('one two three', 8)).toBe('one-two')
  expect(slugFrom('東'.repeat(200), 50).length).toBeLessThanOrEqual(50)
})

it('works the same for library entries', () => {
  expect(entrySlug('Größe zählt')).toBe('grosse-zahlt')
  expect(entrySlug('🎉')).toBe('entry')
})
