import { globSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, it } from 'vitest'
import { isPersonalLink, ownPersonalLinkPattern } from '#lib/auth/personal-links'
import { escapeAllMarkdown } from '#lib/markdown/escape'
import { withoutRoomCodes } from '#lib/text/room-link'

const id = '0193c5d2-7b1a-7c3e-8f00-0123456789ab'
const token = `${id}.t3k9qo.Zm9v_YmFy-YmF6cXV4Zm9vYmFyYmF6cXA`
const link = `https://tea.example.org/rsvp/${token}`
const marked = (text: string) => text.replace(ownPersonalLinkPattern(['tea.example.org', 'old.example.org']), 'LINK')

// So that a new route with a token can't be forgotten.
const personalPaths = globSync('app/**/{page.tsx,route.ts}')
  .filter((file) => file.includes('[token]'))
  .map((file) => dirname(file).replaceAll(/^app|\/\(\w+\)/g, ''))

it('knows the pages that take a token', () => {
  expect(personalPaths).toEqual(expect.arrayContaining(['/j/[token]', '/feedback/[token]', '/unsubscribe/[token]']))
})

it.each(personalPaths)('finds a personal link to %s', (path) => {
  const url = `https://tea.example.org${path.replace('[token]', token)}`

  expect(marked(`Use mine: ${url}`)).toBe('Use mine: LINK')
  if (!path.startsWith('/api/')) expect(isPersonalLink(url)).toBe(true)
})

it.each([
  [`(${link}).`, '(LINK).'],
  [`[mine](${link}?named=1#top), _${link}_`, '[mine](LINK), _LINK_'],
  [`<${link.replace('_', '%5F')}>`, '<LINK>'],
  [escapeAllMarkdown(link), 'LINK'],
  [`报名${link}谢谢`, '报名LINK谢谢'],
  [`OLD.example.org/invitation/${id}.${token}`, 'LINK'],
  [`http://www.tea.example.org:8080/undo-series/${id}.m4x1.${token}`, 'LINK'],
  [`webcal://tea.example.org/calendar/${token}/events.ics`, 'LINK'],
  [`https://tea.example.org/events/2027-01-05-tea/calendar.ics?rsvp=${token}`, 'LINK'],
  [`"/rsvp/${token}"`, '"LINK"'],
  [`[mine](/rsvp/${token})`, '[mine](LINK)'],
  [`https://scan.example.org/?url=${encodeURIComponent(link)}&data=1`, 'https://scan.example.org/?url=LINK&data=1'],
  [
    `https://tea.example.org/sign-in?to=${encodeURIComponent(`/rsvp/${token}`)}`,
    'https://tea.example.org/sign-in?to=LINK',
  ],
])('finds the whole link in %s', (text, expected) => {
  expect(marked(text)).toBe(expected)
})

it.each([
  `https://other.example.org/rsvp/${token}`,
  `https://green.tea.example.org/rsvp/${token}`,
  `https://green-tea.example.org/rsvp/${token}`,
  `https://tea.example.org.example.org/rsvp/${token}`,
  `https://tea.example.org/pictures/${id}.small.webp`,
  `https://tea.example.org/notes/2027-01-05-tea?key=${token}`,
  'https://tea.example.org/j/123',
])('leaves %s alone', (text) => {
  expect(marked(text)).toBe(text)
})

it.each(['/b/ABC234#', '/b/ABC234/#', '/events/2027-01-05-tea/board?table=2&utm_source=chat#', '%2Fb%2FABC234%23'])(
  'takes the code out of a room’s link that ends in %s',
  (path) => {
    expect(withoutRoomCodes(`See tea.example.org${path}KXM7PQ2WZ9!`)).toBe(
      `See tea.example.org${path.replace(/#|%23/, '')}!`,
    )
  },
)
