import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { GuestNames } from '#components/events/guests/guest-names.tsx'

const html = (names: string[], going: number) => renderToStaticMarkup(createElement(GuestNames, { names, going }))
const text = (names: string[], going: number) => html(names, going).replace(/<[^>]*>/g, '')

it.each([
  [['Ana'], 1, 'Ana is going.'],
  [['Ana'], 2, 'Ana and 1 other are going.'],
  [['Ana', 'Bo'], 14, 'Ana, Bo, and 12 others are going.'],
  [['Ana', 'Bo'], 1, 'Ana and Bo are going.'],
  [['Bo', 'Bo'], 2, 'Bo and Bo are going.'],
])('names %j of %i guests', (names, going, words) => {
  expect(text(names, going)).toBe(words)
})

it('folds away the names that are too many for a sentence', () => {
  expect(html(['A', 'B'], 9)).not.toContain('<details')
  const names = ['A', 'B', 'C', 'D', 'E', 'F']
  expect(html(names, 8)).toContain('<details')
  expect(text(names, 8)).toBe('A, B, and 6 others are going.A, B, C, D, E, and F')
})
