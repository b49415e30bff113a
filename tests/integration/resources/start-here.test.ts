import { zipSync } from 'fflate'
import { beforeEach, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { addResource, editResource, mergeResource } from '#domains/resources/commands-resources'
import { getLibraryFirstPage } from '#domains/resources/first-page'
import { createEntry, saveEntry } from '#domains/resources/library/commands-library-pages'
import { entryBody, resourceBody, suggestionBody } from '#domains/resources/library/schema'
import { getLibrary } from '#domains/resources/queries-library'
import { seedEmptySite } from '#domains/sample/seed'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { asText, exported } from '#tests/integration/support/community'
import { notesOn } from '#tests/integration/support/mentions'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

let olga: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const on = { startHere: 'on' }
const resource = (title: string, more = {}) => resourceBody.parse({ title, kind: 'paper', ...more })
const page = (title: string, more = {}) =>
  entryBody.parse({ title, kind: 'article', description: 'Short.', day: '2026-01-01', markdown: 'Words.', ...more })
const add = async (title: string, more = {}) => valued(await addResource(olga, resource(title, more)))
const shown = async () => (await getLibraryFirstPage()).startHere.map(({ title }) => title)

it('refuses a fourth entry by naming the three, and saves nothing of it', async () => {
  const [a, other] = [await add('A', on), await add('Other')]
  await add('C', on)
  valued(await createEntry(olga, page('B', on), 'publish'))
  const otherPage = valued(await createEntry(olga, page('Other page'), 'publish'))

  const refusals = [
    await addResource(olga, resource('D', on)),
    await editResource(olga, other.id, resource('D', on)),
    await createEntry(olga, page('D', on), 'draft'),
    await saveEntry(olga, { id: otherPage.id, revision: 0 }, page('D', on), 'save'),
  ]
  const message = '“Start here” already has three entries: “A”, “B”, and “C”. Take one out first, or uncheck this box.'
  for (const refusal of refusals)
    expect(refusal).toMatchObject({ failure: { code: 'start-here-full', fields: { startHere: [message] } } })
  expect((await getLibrary(olga)).items.map(({ title }) => title)).not.toContain('D')

  valued(await editResource(olga, a.id.toUpperCase(), resource('A again', on)))
  valued(await editResource(olga, a.id, resource('A', { startHere: 'off' }), 1))
  valued(await editResource(olga, other.id, resource('D', on)))
  expect(await shown()).toEqual(['B', 'C', 'D'])
})

it('gives the last place to one of several organizers at once', async () => {
  await add('A', on)
  await add('B', on)
  const other = await add('Other')
  const results = await Promise.all([
    addResource(olga, resource('C', on)),
    editResource(olga, other.id, resource('D', on)),
    createEntry(olga, page('E', on), 'publish'),
  ])
  expect(results.map(codeOf).toSorted()).toEqual(['ok', 'start-here-full', 'start-here-full'])
})

it('keeps the place of a draft, and shows it to no one until it is published', async () => {
  const { id } = valued(await createEntry(olga, page('Draft', on), 'draft'))
  await add('A', on)
  await add('B', on)
  expect(await shown()).toEqual(['A', 'B'])
  expect((await getLibrary(visitor, { start: true })).found).toBe(2)
  expect(codeOf(await addResource(olga, resource('C', on)))).toBe('start-here-full')

  valued(await saveEntry(olga, { id, revision: 0 }, page('Draft'), 'publish'))
  expect(await shown()).toEqual(['A', 'B', 'Draft'])
})

it('stays with the resource that a merge keeps, whichever had it', async () => {
  const [a, b, c] = [await add('A', on), await add('B'), await add('C')]
  valued(await mergeResource(olga, a.id, b.id))
  valued(await mergeResource(olga, c.id, b.id))
  expect(await shown()).toEqual(['B'])
})

it('cannot be suggested', () => {
  const suggested = suggestionBody.parse({ title: 'A', kind: 'paper', url: 'https://example.org/a', ...on })
  expect(suggested).not.toHaveProperty('startHere')
})

it('comes first in the static library, without drafts, and before the topics', async () => {
  await seedEmptySite('Tea')
  await add('A paper', { ...on, url: 'https://example.org/a' })
  await add('Discussed', { url: 'https://example.org/b' })
  valued(await createEntry(olga, page('Our page', on), 'publish'))
  valued(await createEntry(olga, page('Unfinished', on), 'draft'))
  await notesOn('2026-03-01', '## Clocks\n\nhttps://example.org/b')

  const html = asText(await exported())['public/library.html'] ?? ''
  const main = html.slice(html.indexOf('<main>'), html.indexOf('</main>'))
  expect([...main.matchAll(/<(?:h2|a href="([^"]*)")>([^<]*)/g)].map(([, href, text]) => href ?? text)).toEqual([
    ...['Start here', 'https://example.org/a', 'pages/our-page.html'],
    ...['Clocks · March 2026', 'https://example.org/b'],
    ...['Everything', 'library/pages.html', 'library/papers.html'],
  ])
})

it.each([
  [[], ['A', 'B', 'C']],
  [['Own'], ['A', 'B', 'Own']],
])('is imported into the places that a site with %j has left', async (own, expected) => {
  await seedEmptySite('Tea')
  await add('A', on)
  await add('B', on)
  valued(await createEntry(olga, page('C', on), 'publish'))
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')
  olga = await aMember('Otto', 'organizer')
  for (const title of own) await add(title, on)

  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  const marked = await getLibrary(olga, { start: true, sort: 'title' })
  expect(marked.items.map(({ title }) => title)).toEqual(expected)
  expect(await db().entry.count()).toBe(1)
})
