import { expect, it } from 'vitest'
import { findPrivateDetails } from '#lib/notes/text/rules-find-private-details'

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

it.each(['j', 'feedback', 'unsubscribe'])('finds a guest’s personal link to /%s', (page) => {
  const link = `https://tea.example.org/${page}/0193c5d2-7b1a-7c3e-8f00-0123456789ab.abc`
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
