import { expect, it } from 'vitest'
import { embedSnippets } from '#domains/events/lists/view-embed'
import { db } from '#lib/db/client'
import { anEvent } from '#tests/support/community/factories'
import { GET as getPicture } from '../../../../app/embed/picture.png/route.ts'
import { GET as getEmbed } from '../../../../app/embed/route.ts'

const ask = (query = '', headers: Record<string, string> = {}) =>
  new Request(`http://127.0.0.1/embed${query}`, { headers })
const embed = async (query = '') => (await getEmbed(ask(query))).text()
const inYear = (year: number) => ({
  startsAt: new Date(`${year}-03-01T18:00Z`),
  endsAt: new Date(`${year}-03-01T19:00Z`),
})

it('shows the next three published events, with their titles as text', async () => {
  await anEvent({ title: 'Over', ...inYear(2020) })
  await anEvent({ title: 'Draft', status: 'draft', ...inYear(2090) })
  await anEvent({ title: 'Off', status: 'cancelled', ...inYear(2091) })
  expect(await embed()).toContain('The next date isn’t set yet.')
  for (const year of [2095, 2094, 2093]) await anEvent({ title: `Chat ${year}`, ...inYear(year) })
  await anEvent({
    title: '<script>"',
    mode: 'hybrid',
    place: '<script>',
    joinUrl: 'https://example.org/secret',
    ...inYear(2092),
  })
  const html = await embed('?theme=</style><script>')
  expect([...html.matchAll(/<strong[^>]*>(.*?)</g)].map(([, title]) => title)).toEqual([
    '&lt;script&gt;&quot;',
    'Chat 2093',
    'Chat 2094',
  ])
  expect(html).not.toMatch(/<script|secret/)
})

it('has a picture that proxies check again, and that follows the next event and its cover', async () => {
  const version = async () => {
    const { status, headers } = await getPicture(ask())
    expect([status, headers.get('content-type'), headers.get('cache-control')]).toEqual([200, 'image/png', 'no-cache'])
    return headers.get('etag') ?? ''
  }
  const none = await version()
  const { id } = await anEvent({ status: 'draft' })
  const same = await getPicture(ask('', { 'if-none-match': none }))
  expect([same.status, same.headers.get('cache-control')]).toEqual([304, 'no-cache'])
  await db().event.update({ where: { id }, data: { status: 'published' } })
  const first = await version()
  await db().event.update({ where: { id }, data: { coverSeed: 1 } })
  expect(new Set([none, first, await version()]).size).toBe(3)
})

it('keeps the community’s name text in the snippet', () => {
  expect(embedSnippets('"><b>', 'https://example.org').frame).toContain('title="Next events of &quot;&gt;&lt;b&gt;"')
})
