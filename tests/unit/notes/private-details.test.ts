import { globSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, it } from 'vitest'
import { findPrivateDetails } from '#domains/notes/text/rules-find-private-details'

const room = 'https://meet.example.org/tea_room'
const calls = [`${room}?pwd=1`, 'https://video.example.org/watch?v=live', 'https://example.org/#tea']
const find = (markdown: string) => findPrivateDetails(markdown, calls)

it.each([
  ...calls,
  `Come back here: ${room}.`,
  `${room}/?authuser=2&pwd=old`,
  `[${room}](${room})`,
  `**${room}**`,
  `_${room}_`,
  `\`${room}\``,
  'meet.example.org/tea\\_room',
  '<https://meet.example.org/tea%5Froom>',
])('finds the call in %s', (markdown) => {
  expect(find(markdown).callLinks).toHaveLength(1)
})

// So that a new page with a token can't be forgotten.
const personalPaths = globSync('app/**/{page.tsx,route.ts}')
  .filter((file) => file.includes('[token]') && !file.startsWith('app/api/'))
  .map((file) => dirname(file).replaceAll(/^app|\/\(\w+\)/g, ''))

it('knows the pages that take a token', () => {
  expect(personalPaths).toEqual(expect.arrayContaining(['/j/[token]', '/feedback/[token]', '/unsubscribe/[token]']))
})

it.each(personalPaths)('finds a guest’s personal link to %s', (path) => {
  const link = `https://tea.example.org${path.replace('[token]', '0193c5d2-7b1a-7c3e-8f00-0123456789ab.abc')}`
  expect(find(`Use mine: ${link}`).personalLinks).toEqual([link])
})

it('finds each email address once', () => {
  const { emails } = find('[ana@example.org](mailto:ana@example.org), or zoë\\_b\\@mail.example.org.')
  expect(emails).toEqual(['ana@example.org', 'zoë_b@mail.example.org'])
})

it.each([
  `${room}s`,
  'https://video.example.org/watch?v=talk',
  'https://example.org',
  'https://example.org/j/123',
  'https://example.org/archive/dev@lists.example.org/1',
  '@ana@social.example.org',
  'react@19.1.0',
])('finds nothing in %s', (markdown) => {
  expect(find(markdown)).toEqual({ callLinks: [], personalLinks: [], emails: [] })
})
