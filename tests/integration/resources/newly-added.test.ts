import { beforeEach, expect, it } from 'vitest'
import { loadLibraryPage } from '#app/(site)/resources/load-library-page'
import { addResource } from '#domains/resources/commands-resources'
import { resourceBody } from '#domains/resources/library/schema'
import { getLibrary, getResources } from '#domains/resources/queries-library'
import { addManyResources } from '#domains/resources/store-bulk-add'
import { addLinkOnce } from '#domains/resources/suggestions/suggestions'
import { type Member, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { aPage, aPaper, notesOn } from '#tests/integration/support/mentions'
import { aMember, valued } from '#tests/support/community/factories'

let olga: Member
beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const urlOf = (title: string) => `https://example.org/${title}`
const titlesOf = (items: readonly { title: string }[] = []) => items.map(({ title }) => title)
const addBook = async (title: string) => valued(await addResource(olga, resourceBody.parse({ title, kind: 'book' })))
const importBook = (title: string) => transaction((tx) => addManyResources(tx, [{ title, kind: 'book', url: null }]))

async function mentionPapers(day: string, titles: string[]): Promise<void> {
  for (const title of titles) await aPaper(title, urlOf(title))
  await notesOn(day, `## Logs\n\n${titles.map(urlOf).join(' ')}`)
}

it('lists a resource by the day on which it was added, unless it was imported, and keeps the API’s order', async () => {
  await mentionPapers('2025-03-01', ['Mentioned'])
  await addBook('Typed')
  await transaction((tx) => addLinkOnce(tx, olga, { url: urlOf('Link'), title: 'Link', line: '' }))
  await importBook('Imported')

  expect(titlesOf((await getLibrary(visitor)).items)).toEqual(['Link', 'Typed', 'Mentioned', 'Imported'])
  expect(titlesOf((await getResources({ limit: 10 })).resources)).toEqual(['Mentioned', 'Imported', 'Link', 'Typed'])
})

it('adds the three newest entries to a first page that notes have filled', async () => {
  const shown = async () => titlesOf((await loadLibraryPage(visitor, {})).firstPage?.more)
  await mentionPapers('2025-03-01', [...'ABCDEFGHIJKLM'])
  await db().resource.update({ where: { id: (await addBook('Old')).id }, data: { addedDay: '2025-02-28' } })
  await db().entry.update({ where: { id: (await aPage('Undated')).id }, data: { placeholderDay: '2026-01-01' } })
  await importBook('Imported')
  await aPage('Page')
  expect(await shown()).toEqual(['Page'])

  for (const title of ['First', 'Second', 'Third']) await addBook(title)
  expect(await shown()).toEqual(['Third', 'Second', 'First'])

  const second = await loadLibraryPage(visitor, { page: 2 })
  expect(titlesOf(second.library.items)).toEqual(['Page', 'Undated', 'M', 'Old', 'Imported'])
})
