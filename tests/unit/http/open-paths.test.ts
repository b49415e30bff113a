import { globSync } from 'node:fs'
import { expect, it } from 'vitest'
import { isOpenPath } from '#lib/http/gate/open-paths'
import { isOffPath, isPagePath } from '#lib/path-classes'
import { openToStrangers } from '#tests/support/roles/open-to-strangers'

const files = globSync(['app/**/{page.tsx,route.ts}', 'app/manifest.ts']).map((file) => file.replace(/^app\//, ''))

/** An address that this file answers. */
function pathOf(file: string): string {
  if (file === 'manifest.ts') return '/manifest.webmanifest'

  const folders = file.split('/').slice(0, -1)
  return `/${folders
    .filter((name) => !name.startsWith('('))
    .map((name) => (name.startsWith('[') ? 'some-1.thing' : name))
    .join('/')}`
}

it('opens to strangers exactly the pages and routes that are listed', () => {
  expect(files.length).toBeGreaterThan(150)
  expect(files.filter((file) => isOpenPath(pathOf(file))).sort()).toEqual([...openToStrangers].sort())
})

it('tells pages from other routes', () => {
  const closed = files.filter((file) => !openToStrangers.has(file))

  expect(closed.filter((file) => isPagePath(pathOf(file)) !== file.endsWith('page.tsx'))).toEqual([])
})

it('has no feeds, embed or link previews, even for members', () => {
  expect(files.map(pathOf).filter(isOffPath).sort()).toEqual([
    '/about/picture.png',
    '/calendar.ics',
    '/embed',
    '/embed/picture.png',
    '/events/some-1.thing/picture.png',
    '/feed.json',
    '/feed.xml',
    '/notes/some-1.thing/picture.png',
    '/picture.png',
    '/sitemap.xml',
  ])
})

it.each([
  '/privacy/',
  '/privacy/events',
  '//privacy',
  '/Privacy',
  '/privacy.rsc',
  '/privacy\n',
  '/robots_txt',
  '/rsvp/',
  '/rsvp/..',
  '/rsvp/a/b',
  '/rsvp/a%2F..%2F..%2Fevents',
  '/rsvp/a\\..\\..\\events',
  '/rsvp/a#/../../events',
  '/events/sign-in',
  '/covers/tables',
])('keeps %j closed', (path) => {
  expect(isOpenPath(path)).toBe(false)
})
