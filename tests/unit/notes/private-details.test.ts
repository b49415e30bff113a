import { expect, it } from 'vitest'
import { findPrivateDetails, withoutCallLinks } from '#domains/notes/text/rules-find-private-details'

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

it.each([
  [`- <${room}>\n- Tea`, '- Tea'],
  [`- Same call next month: <https://meet.example.org/tea%5Froom>`, '- Same call next month:'],
  [
    `Come to [our call](${room}), or to [the café](https://example.org/café).`,
    'Come to our call, or to [the café](https://example.org/café).',
  ],
  [`Our call (${room}) ran late`, 'Our call ran late'],
  [`- [ ] [${room}](${room})`, ''],
  [`下次见：${room}。谢谢`, '下次见：。谢谢'],
])('cuts the call out of %s', (markdown, rest) => {
  expect(withoutCallLinks(markdown, calls)).toBe(rest)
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
  expect(find(markdown)).toEqual({ callLinks: [], emails: [] })
})
