import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Avatars, initialsOf } from '#components/ui/avatar.tsx'
import { DateTile } from '#components/ui/date-and-icon-tiles.tsx'
import { localTimeAt } from '#lib/time/zone-rules'

it.each([
  ['Inês Carvalho', 'IC'],
  ['søren', 'S'],
  ['Ana María de la Cruz', 'AC'],
  ['Sam (2) (guest)', 'S'],
  ['  "Kit" O’Neil 🎉', 'KO'],
  ['E\u0301mile Zola', 'E\u0301Z'],
  ['李明', '李'],
  ['ليلى حسن', 'ل'],
  ['🦀', '🦀'],
  ['', ''],
  ['Dr. Maya Patel', 'MP'],
  ['Prof. Dr. Jo Weber Jr.', 'JW'],
  ['Noor Khan she/her', 'NK'],
  ['Noor, They / Them', 'N'],
  ['Noor Khan [she/her] | Acme', 'NK'],
  ['Ana Lima - Acme Inc', 'AL'],
  ['Ana Lima, Staff Engineer', 'AL'],
  ['Ana Lima @acme', 'AL'],
  ['Lima, Ana', 'LA'],
  ['Drew He', 'DH'],
  ['Dr.', 'D'],
  ['she/her', 'S'],
])('takes the initials of “%s”', (name, initials) => {
  expect(initialsOf(name)).toBe(initials)
})

it('shows five avatars, and counts the other people', () => {
  const names = ['Ana', 'Bo', 'Cy', 'Di', 'Ed', 'Flo']
  const html = renderToStaticMarkup(createElement(Avatars, { names, total: 12 }))
  expect([...html.matchAll(/data-initials="(.*?)"/g)].map(([, text]) => text)).toEqual([...'ABCDE', '+7'])
  expect(new Set(html.match(/pale-\d/g)).size).toBeGreaterThan(2)
  expect(renderToStaticMarkup(createElement(Avatars, { names: [], total: 12 }))).toBe('')
})

it('shows the day of a date tile in the zone of the event', () => {
  const tile = createElement(DateTile, { local: localTimeAt(new Date('2027-02-01T02:00Z'), 'America/Los_Angeles') })
  expect(renderToStaticMarkup(tile)).toContain('data-month="Jan" data-day="31"')
})
