import { afterAll, beforeAll, expect, test } from 'vitest'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { siteUrl } from '#tests/site/support/shared-site'
import { insert, leaveSite, meeting, reachSite, type Site } from '#tests/support/roles/world'

let site: Site

beforeAll(async () => {
  site = await reachSite(siteUrl)
})

afterAll(() => leaveSite(site))

const over = { startsAt: new Date('2021-01-14T02:00Z'), endsAt: new Date('2021-01-14T03:00Z'), date: '2021-01-13' }

async function meetingWithNotes(change: Record<string, unknown>, status = 'published') {
  const event = await meeting(site, change)
  const { markdown, tree } = renderMarkdownOrThrow('We talked.')

  await insert(site, 'Notes', { eventId: event.id, markdown, tree, status, publishedAt: new Date() })
  return event
}

const open = (path: string) => fetch(siteUrl + path, { redirect: 'manual' })

test('a past event’s address leads to its notes, with the query, also under a former slug', async () => {
  const { id, slug } = await meetingWithNotes(over)
  await insert(site, 'FormerSlug', { slug: `was-${slug}`, eventId: id })

  for (const asked of [slug, `was-${slug}`]) {
    const answer = await open(`/events/${asked}?utm_source=chat&a=1&a=2`)
    expect([answer.status, answer.headers.get('location')]).toEqual([307, `/notes/${slug}?utm_source=chat&a=1&a=2`])
  }

  for (const path of ['calendar.ics', 'picture.png']) expect((await open(`/events/${slug}/${path}`)).status).toBe(200)
  expect((await open(`/api/events/${slug}`)).status).toBe(200)
})

test.each([
  ['isn’t over', {}, 'published'],
  ['was canceled', { ...over, status: 'cancelled' }, 'published'],
  ['has only a draft of its notes', over, 'draft'],
])('an event that %s keeps its page, and its entry in the sitemap', async (_, change, status) => {
  const { slug } = await meetingWithNotes(change, status)

  const answer = await open(`/events/${slug}`)
  expect(answer.status).toBe(200)
  expect((await answer.text()).includes(`href="/notes/${slug}"`)).toBe(status === 'published')
  expect((await (await open(`/notes/${slug}`)).text()).includes(`href="/events/${slug}"`)).toBe(status === 'published')
  expect(await (await open('/sitemap.xml')).text()).toContain(`/events/${slug}<`)
})

test('the address of a topic that is gone leads to its notes, but only to published ones', async () => {
  const { slug } = await meetingWithNotes(over)
  const answer = await open(`/notes/${slug}/gone`)
  expect([answer.status, answer.headers.get('location')]).toEqual([307, `/notes/${slug}`])

  for (const draft of [await meetingWithNotes(over, 'draft'), await meetingWithNotes({ ...over, status: 'draft' })])
    expect((await open(`/notes/${draft.slug}/gone`)).status).toBe(404)
})

test('the notes have what the event’s page had', async () => {
  const { markdown: summary, tree: summaryTree } = renderMarkdownOrThrow('An hour on clocks.')
  const { slug } = await meetingWithNotes({
    ...over,
    summary,
    summaryTree,
    chathamHouse: true,
    with: JSON.stringify([{ name: 'Acme Corp' }]),
    links: JSON.stringify([{ label: 'Our chat', url: 'https://example.org/chat' }]),
  })

  const html = await (await open(`/notes/${slug}`)).text()
  const shown = html.replace(/<script.*?<\/script>/gs, '')
  for (const words of ['An hour on clocks.', 'Acme Corp', 'Our chat', 'Chatham House']) expect(shown).toContain(words)
  expect(shown.indexOf('An hour on clocks.')).toBeGreaterThan(shown.lastIndexOf('We talked.'))

  const [, data = ''] = /application\/ld\+json[^>]*>(.*?)<\/script>/s.exec(html) ?? []
  expect(JSON.parse(data)).toMatchObject({ '@type': 'Event', url: expect.stringContaining(`/notes/${slug}`) })

  const sitemap = await (await open('/sitemap.xml')).text()
  expect([sitemap.includes(`/notes/${slug}<`), sitemap.includes(`/events/${slug}<`)]).toEqual([true, false])
})

test('the link preview of a past event has its day, and follows a move', async () => {
  const { id, slug } = await meetingWithNotes(over)
  const readPreview = async () => {
    const html = await (await fetch(`${siteUrl}/events/${slug}`)).text()
    const tag = (name: string) => new RegExp(`property="og:${name}" content="([^"]*)"`).exec(html)?.[1] ?? ''
    return { words: tag('description'), picture: tag('image') }
  }

  const before = await readPreview()
  await site.client.query(
    `UPDATE "Event" SET "startsAt" = "startsAt" - interval '1 day', "date" = '2021-01-12' WHERE "id" = $1`,
    [id],
  )
  const after = await readPreview()

  expect([before.words, after.words]).toEqual(['We talked. · January 13, 2021', 'We talked. · January 12, 2021'])
  expect(after.picture).not.toBe(before.picture)
  for (const { picture } of [before, after]) expect((await fetch(picture)).status).toBe(200)
})
