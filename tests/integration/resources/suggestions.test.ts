import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { addResource, dismissSuggestedUrl } from '#domains/resources/commands-resources'
import { suggestionBody } from '#domains/resources/library/schema'
import { getLibrary, getUrlsUnknownToLibrary } from '#domains/resources/queries-library'
import {
  approveSuggestion,
  getOwnSuggestions,
  getSuggestedLinksOfNotes,
  getSuggestions,
  lookUpUrlForSuggestionForm,
  maxPendingSuggestions,
  suggestResource,
} from '#domains/resources/suggestions/suggestions'
import { searchSite } from '#domains/search/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { closeRateLimiters, limitExternalFetches } from '#lib/http/rate-limits'
import { newId } from '#lib/ids'
import { aPaper, notesOn } from '#tests/integration/support/mentions'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { aWebServer, onlyLoopback } from '#tests/support/network/web-pages'

let olga: Member
let mia: Member

beforeEach(async () => {
  ;[olga, mia] = [await aMember('Olga', 'organizer'), await aMember('Mia')]
})

afterAll(closeRateLimiters)

const said = (url = 'https://example.org/tail') =>
  suggestionBody.parse({ url, title: 'The Tail at Scale', kind: 'paper', tags: 'latency' })
const waiting = async () => valued(await getSuggestions(olga)).ofMembers

describe('looking up an address', () => {
  const aBlog = (status = 200) =>
    aWebServer((_, response) => response.writeHead(status).end('<title>Tea</title><meta name="author" content="Ana">'))

  it('fills in title and author', async () => {
    const url = `${(await aBlog()).url}/tea`
    expect(valued(await lookUpUrlForSuggestionForm(mia, url, onlyLoopback))).toEqual({
      ...{ is: 'new', read: true },
      values: { url, kind: 'article', title: 'Tea', author: 'Ana', year: '' },
    })
  })

  it('takes the words before a link as its title, unless the page has one', async () => {
    const titleAt = async ({ url }: { url: string }) =>
      valued(await lookUpUrlForSuggestionForm(mia, `“Worth a read” ${url}/tea.`, onlyLoopback))
    expect(await titleAt(await aBlog())).toMatchObject({ values: { title: 'Tea' } })
    expect(await titleAt(await aBlog(404))).toMatchObject({ read: true, values: { title: 'Worth a read' } })
  })

  it('leaves the form empty for an error page, for a private address, and after too many', async () => {
    const [missing, blog] = [await aBlog(404), await aBlog()]
    const empty = { is: 'new', read: false, values: { title: '' } }
    expect(valued(await lookUpUrlForSuggestionForm(mia, missing.url, onlyLoopback))).toMatchObject(empty)
    expect(valued(await lookUpUrlForSuggestionForm(mia, blog.url))).toMatchObject(empty)
    while ((await limitExternalFetches(mia.id)).ok);
    expect(valued(await lookUpUrlForSuggestionForm(mia, blog.url, onlyLoopback))).toMatchObject(empty)
    expect(blog.asked).toEqual([])
  })

  it('fetches nothing for visitors, or for what is already known', async () => {
    const { url, asked } = await aBlog()
    await aPaper('Tea', `${url}/tea`)
    valued(await suggestResource(mia, said(`${url}/tail`)))
    const look = (actor: Member, path: string) =>
      lookUpUrlForSuggestionForm(actor, `${url}${path}?utm_source=x`, onlyLoopback)
    expect(codeOf(await lookUpUrlForSuggestionForm(visitor, url, onlyLoopback))).toBe('sign-in-first')
    expect(codeOf(await lookUpUrlForSuggestionForm(mia, 'tea', onlyLoopback))).toBe('bad-address')
    expect(valued(await look(mia, '/tea'))).toEqual({ is: 'in-library', slug: 'tea', title: 'Tea' })
    expect(valued(await look(await aMember('Sam'), '/tail'))).toEqual({ is: 'suggested' })
    expect(valued(await look(olga, '/tail'))).toMatchObject({ values: { title: 'The Tail at Scale', tags: 'latency' } })
    expect(asked).toEqual([])
  })
})

describe('a suggestion', () => {
  it('is public only once it is approved', async () => {
    const shown = async () => [
      (await getLibrary(visitor)).found,
      valued(await searchSite(visitor, 'tail')).results.length,
      await db().tag.count(),
    ]
    valued(await suggestResource(mia, said()))
    expect(await shown()).toEqual([0, 0, 0])
    expect(await getOwnSuggestions(await aMember('Sam'))).toEqual([])
    expect(codeOf(await getSuggestions(mia))).toBe('organizers-only')
    const [{ id = '', by } = {}] = await waiting()
    expect(by).toBe('Mia')
    await Promise.all([approveSuggestion(olga, id), approveSuggestion(olga, id)])
    expect(await shown()).toEqual([1, 1, 1])
    expect(await getOwnSuggestions(mia)).toEqual([])
    expect(codeOf(await suggestResource(mia, said()))).toBe('already-in-library')
  })

  it('is kept once, however often it is made', async () => {
    const twice = [suggestResource(mia, said()), suggestResource(olga, said('https://example.org/tail?fbclid=1'))]
    expect((await Promise.all(twice)).map(codeOf)).toEqual(['ok', 'ok'])
    expect(await waiting()).toHaveLength(1)
  })

  it('is settled by dismissing it, by adding it with changes, and by an import', async () => {
    for (const name of ['a', 'b', 'c']) valued(await suggestResource(mia, said(`https://example.org/${name}`)))
    valued(await dismissSuggestedUrl(olga, 'https://example.org/a'))
    valued(await addResource(olga, { ...said('https://example.org/b'), title: 'Better' }))
    await aPaper('Imported', 'https://example.org/c')
    for (const { id } of await waiting()) valued(await approveSuggestion(olga, id))
    expect(await waiting()).toEqual([])
    expect((await getLibrary(visitor)).items.map(({ title }) => title)).toEqual(['Better', 'Imported'])
  })

  it('is refused while a member has too many waiting', async () => {
    for (let at = 0; at < maxPendingSuggestions; at++)
      valued(await suggestResource(mia, said(`https://example.org/${at}`)))
    expect(codeOf(await suggestResource(mia, said()))).toBe('too-many-suggestions')
  })

  it('is in the download and is deleted with its person, while an approved one stays', async () => {
    valued(await suggestResource(mia, said('https://example.org/approved')))
    for (const { id } of await waiting()) valued(await approveSuggestion(olga, id))
    valued(await suggestResource(mia, said()))
    expect(valued(await getOwnData(mia)).suggestionsForTheLibrary).toMatchObject([{ url: 'https://example.org/tail' }])
    valued(await deleteOwnAccount(mia, { email: mia.email, words: false }))
    expect([await waiting(), (await getLibrary(visitor)).found]).toEqual([[], 1])
    expect(codeOf(await suggestResource(mia, said()))).toBe('sign-in-first')
  })
})

it('suggests the links of published notes, and those of boards only if they are new', async () => {
  const urls = ['noted', 'added', 'dismissed', 'suggested', 'new', 'new/'].map((name) => `https://example.org/${name}`)
  await notesOn('2026-04-01', `## Latency\n\n[The Tail](${urls[0]}) ${urls[1]} ${urls[2]}`)
  await aPaper('Added', `${urls[1]}?utm_source=x`)
  valued(await dismissSuggestedUrl(olga, `${urls[2]}/`))
  valued(await suggestResource(mia, said(urls[3])))
  expect(await getSuggestedLinksOfNotes(olga)).toMatchObject([{ url: urls[0], label: 'The Tail', topic: 'Latency' }])
  expect(valued(await getUrlsUnknownToLibrary(olga, urls))).toEqual([urls[4]])
})

it('suggests no link to a call, a seat or a board, however many there are', async () => {
  const { siteUrl } = env()
  const call = 'https://meet.example.org/tea'
  const paper = 'https://example.org/b/paper'
  const { slug } = await anEvent({ joinUrl: `${call}?pwd=1` })
  const seats = Array.from({ length: 40 }, () => `https://tea.example.org/j/${newId()}.abc`)
  const urls = [call, ...seats, `${siteUrl}/b/ABCD`, `${siteUrl}/events/${slug}/board`, paper]
  expect(valued(await getUrlsUnknownToLibrary(olga, urls))).toEqual([paper])

  await notesOn('2026-04-01', `## Latency\n\n${urls.join('\n\n')}`)
  expect(await getSuggestedLinksOfNotes(olga)).toMatchObject([{ url: paper }])
})

it.each(['feedback', 'unsubscribe', 'sign-in/link'])('suggests no personal link to /%s', async (path) => {
  const article = `https://example.org/${path}/explained`
  const urls = [`${env().siteUrl}/${path}/${newId()}.abc`, article]
  expect(valued(await getUrlsUnknownToLibrary(olga, urls))).toEqual([article])

  await notesOn('2026-04-01', `## Latency\n\n${urls.join('\n\n')}`)
  expect(await getSuggestedLinksOfNotes(olga)).toMatchObject([{ url: article }])
})
