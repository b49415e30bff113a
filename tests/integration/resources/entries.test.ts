import { expect, it } from 'vitest'
import { previewText } from '#domains/notes/editing/autosave-and-history'
import { addResource, editResource, removeResource } from '#domains/resources/commands-resources'
import { createEntry, saveEntry } from '#domains/resources/library/commands-library-pages'
import { getWikiLinkPath } from '#domains/resources/mentions/queries'
import { getEntry, getEntryForEditor, getResourceForEditor, listEntries } from '#domains/resources/queries'
import { getLibrary } from '#domains/resources/queries-library'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { anEntry, aResource } from '#tests/integration/support/organize-commands-library'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

const gone = '00000000-0000-4000-8000-000000000000'

it('is visible only to organizers until published, and after being unpublished', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = valued(await createEntry(olga, anEntry, 'save'))
  const seen = async () => [await getEntry(visitor, slug), (await listEntries(visitor)).length]
  expect(await seen()).toEqual([null, 0])
  expect(await getEntry(await aMember('Mia'), slug)).toBeNull()
  expect(await getEntry(olga, slug)).toMatchObject({ status: 'draft', mayEdit: true })
  valued(await saveEntry(olga, { id, revision: 0 }, anEntry, 'publish'))
  expect(await seen()).toMatchObject([{ title: 'Clocks', ideas: ['Who owns the clock?'], mayEdit: false }, 1])
  valued(await saveEntry(olga, { id, revision: 1 }, anEntry, 'withdraw'))
  expect(await seen()).toEqual([null, 0])
})

it('keeps its URL and first publication date, and is sorted by date', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [older, middle, newer] = [
    valued(await createEntry(olga, { ...anEntry, day: '2026-01-01' }, 'publish')),
    valued(await createEntry(olga, { ...anEntry, day: '2026-02-01' }, 'publish')),
    valued(await createEntry(olga, { ...anEntry, day: '2026-03-01' }, 'publish')),
  ]
  expect([older, middle, newer].map(({ slug }) => slug)).toEqual(['clocks', 'clocks-2', 'clocks-3'])
  const first = await db().entry.findUniqueOrThrow({ where: { id: middle.id } })
  valued(
    await saveEntry(olga, { id: middle.id, revision: 0 }, { ...anEntry, title: '時計', day: '2026-02-01' }, 'save'),
  )
  valued(
    await saveEntry(olga, { id: middle.id, revision: 1 }, { ...anEntry, title: '時計', day: '2026-02-01' }, 'publish'),
  )
  expect(await db().entry.findUniqueOrThrow({ where: { id: middle.id } })).toMatchObject({
    slug: 'clocks-2',
    title: '時計',
    publishedAt: first.publishedAt,
  })
  const page = await getEntry(visitor, 'clocks-2')
  expect([page?.older?.slug, page?.newer?.slug]).toEqual(['clocks', 'clocks-3'])
})

it('stays available under its former names', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createEntry(olga, { ...anEntry, title: 'Time & order' }, 'publish'))
  for (const [revision, title] of ['Clocks', 'Wall clocks', 'Wall clocks'].entries())
    valued(await saveEntry(olga, { id, revision }, { ...anEntry, title }, 'save'))
  const all = await listEntries(visitor)
  expect(all).toMatchObject([{ title: 'Wall clocks', formerTitles: ['Time & order', 'Clocks'] }])
  for (const name of ['time & Order', 'Clocks', 'wall clocks'])
    expect(await getWikiLinkPath(name)).toBe('/resources/time-order')
  valued(await createEntry(olga, { ...anEntry, title: 'Clocks' }, 'publish'))
  expect(await getWikiLinkPath('Clocks')).toBe('/resources/clocks')
})

it('never publishes a title that only a draft had', async () => {
  const olga = await aMember('Olga', 'organizer')
  valued(await createEntry(olga, { ...anEntry, title: 'On layoffs' }, 'publish'))
  const { id } = valued(await createEntry(olga, { ...anEntry, title: 'Ana on layoffs' }, 'draft'))
  const steps = [
    ['On layoffs!', 'publish'],
    ['On layoffs!', 'withdraw'],
    ['Ben on layoffs', 'draft'],
    ['Layoffs', 'publish'],
  ] as const
  for (const [revision, [title, act]] of steps.entries())
    expect(valued(await saveEntry(olga, { id, revision }, { ...anEntry, title }, act)).slug).toBe('on-layoffs-2')
  expect(await db().entry.findUnique({ where: { id } })).toMatchObject({ formerTitles: ['On layoffs!'] })
})

it('can be unpublished even if its text cannot be saved', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = valued(await createEntry(olga, anEntry, 'publish'))
  const back = async (actor: Actor) => codeOf(await saveEntry(actor, { id, revision: 7 }, null, 'withdraw'))
  expect([await back(await aMember('Mia')), await back(olga), await back(olga)]).toEqual([
    'organizers-only',
    'ok',
    'not-published',
  ])
  expect(await getEntry(visitor, slug)).toBeNull()
})

it('accepts one of two concurrent saves, and reports the conflict', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await createEntry(olga, anEntry, 'save'))
  const answers = await Promise.all(
    ['One', 'Two', 'Three'].map((markdown) => saveEntry(olga, { id, revision: 0 }, { ...anEntry, markdown }, 'save')),
  )
  expect(answers.map(codeOf).sort()).toEqual(['edited-meanwhile', 'edited-meanwhile', 'ok'])
  expect(valued(await getEntryForEditor(olga, id)).revision).toBe(1)
})

it('refuses other roles, missing entries and unreadable text', async () => {
  const [olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
  const { id } = valued(await createEntry(olga, anEntry, 'save'))
  for (const actor of [visitor, mia]) {
    expect(codeOf(await getResourceForEditor(actor, gone))).toBe('organizers-only')
    expect(codeOf(await getEntryForEditor(actor, id))).toBe('organizers-only')
    const preview = await previewText(actor, { textKind: 'page' }, 'x')
    expect(codeOf(preview)).toBe(actor === visitor ? 'sign-in-first' : 'organizers-only')
  }
  for (const which of [gone, 'new', 'a\0b'])
    expect(codeOf(await saveEntry(olga, { id: which, revision: 0 }, anEntry, 'save'))).toBe('no-such-entry')
  expect(codeOf(await createEntry(olga, { ...anEntry, markdown: ' ' }, 'publish'))).toBe('entry-empty')
  expect(codeOf(await createEntry(olga, { ...anEntry, markdown: '['.repeat(9_000) }, 'save'))).toBe('text-too-nested')
  for (const slug of ['', 'a\0b', 'x'.repeat(300), '../..', '%']) expect(await getEntry(visitor, slug)).toBeNull()
  expect(await db().entry.count()).toBe(1)
})

it('adds, edits and removes resources', async () => {
  const olga = await aMember('Olga', 'organizer')
  const { id } = valued(await addResource(olga, aResource))
  valued(await addResource(olga, aResource))
  expect((await getLibrary(visitor)).found).toBe(2)
  valued(await editResource(olga, id, { ...aResource, kind: 'book', year: 2014 }))
  expect((await getLibrary(visitor, { kind: 'book' })).items).toMatchObject([{ title: 'Raft', year: 2014 }])
  for (const _twice of [1, 2]) valued(await removeResource(olga, id))
  expect((await getLibrary(visitor)).found).toBe(1)
  for (const which of [id, gone, 'no id'])
    expect(codeOf(await editResource(olga, which, aResource))).toBe('no-such-resource')
})
