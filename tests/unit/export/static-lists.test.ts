import { expect, it } from 'vitest'
import { staticEventLists } from '#domains/export/community/view-static-pages'

/** Each page of the list of `count` events: its path, its lead, its events' titles and its links to other pages. */
function pagesFor(count: number) {
  const events = Array.from({ length: count }, (_, at) => ({
    slug: `e${at}`,
    title: `Coffee ${at + 1}`,
    date: '2026-03-05',
  }))

  // The cast is safe: the list needs no other fields of an event.
  return staticEventLists(events as never, []).map(({ path, lead, sections }) => {
    const lists = sections.map((section) => ('items' in section ? section.items : []))
    const links = lists.pop()?.map(({ title, path }) => `${title}: ${path}`)
    return { path, lead, titles: lists.flat().map(({ title }) => title), links }
  })
}

it('gives a static site without events one list that says so', () => {
  expect(pagesFor(0)).toEqual([{ path: 'events', lead: 'Nothing here yet.', titles: [], links: [] }])
})

it('keeps 250 events on one page without a page number', () => {
  expect(pagesFor(250)).toMatchObject([{ path: 'events', lead: '', links: [] }])
})

it('splits a longer list into linked pages that have each event once', () => {
  const pages = pagesFor(501)

  expect(pages).toMatchObject([
    { path: 'events', lead: 'Page 1 of 3', links: ['Next page: events-2'] },
    { path: 'events-2', lead: 'Page 2 of 3', links: ['Next page: events-3', 'Previous page: events'] },
    { path: 'events-3', lead: 'Page 3 of 3', links: ['Previous page: events-2'] },
  ])
  expect(pages.flatMap(({ titles }) => titles)).toEqual(Array.from({ length: 501 }, (_, at) => `Coffee ${at + 1}`))
})
