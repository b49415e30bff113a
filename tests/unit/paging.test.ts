import { expect, it } from 'vitest'
import { pageOf } from '#lib/paging'

it.each([
  ['an empty list', 0, 1, { page: 1, pages: 1, offset: 0 }],
  ['a full page', 50, 1, { page: 1, pages: 1, offset: 0 }],
  ['one item more', 51, 2, { page: 2, pages: 2, offset: 50 }],
  ['a page beyond the end', 101, 9, { page: 3, pages: 3, offset: 100 }],
])('counts the pages for %s', (_, total, wanted, position) => expect(pageOf(total, wanted, 50)).toEqual(position))
