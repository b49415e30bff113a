import { expect, it } from 'vitest'
import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { accepted, aTopic } from '#tests/integration/support/board'
import { aMeeting } from '#tests/integration/support/closed-meeting'
import { aPaper, notesOn, rewrite } from '#tests/integration/support/mentions'
import { anEvent } from '#tests/support/community/factories'

const find = async (typed: string) => accepted(await searchSite(visitor, typed)).results
const hrefs = async (typed: string) => (await find(typed)).map(({ href }) => href)
const excerpts = async (typed: string) =>
  (await find(typed)).map(({ excerpt }) => excerpt.map(({ text }) => text).join(''))

it('leads to the notes of a meeting only if it is over, was held, and they are published', async () => {
  const { id } = await notesOn('2024-04-09', 'Words.')
  expect(await find('chat')).toMatchObject([{ kind: 'event', href: '/notes/2024-04-09' }])

  await db().event.update({ where: { id }, data: { status: 'cancelled' } })
  expect(await hrefs('chat')).toEqual(['/events/2024-04-09'])

  await db().event.update({ where: { id }, data: { status: 'published' } })
  await db().notes.updateMany({ data: { status: 'draft' } })
  await notesOn('2099-04-09', 'Words.')
  expect(await hrefs('chat')).toEqual(['/events/2099-04-09', '/events/2024-04-09'])
})

it('shows a meeting once if its title and its notes match', async () => {
  await notesOn('2024-04-09', 'We had a chat.')
  await notesOn('2024-05-09', 'Another chat.')
  expect((await hrefs('chat')).toSorted()).toEqual(['/notes/2024-04-09', '/notes/2024-05-09'])
})

it('starts an excerpt with the takeaway, and leaves out labels', async () => {
  const sections = '### Takeaways\n\n- Retry in one layer.\n\n### Actions\n\n- [x] Count them'
  const event = await notesOn('2024-04-09', `## Storms\n\n5 votes\n\n- Retries pile up.\n\n${sections}`)
  const text = 'Retry in one layer. Retries pile up. Count them'
  expect(await excerpts('retries')).toEqual([text])
  expect(await excerpts('storms')).toEqual([text])
  expect(await excerpts('retries kind:notes')).toEqual([`Storms — ${text}`])

  await rewrite(event, `## Storms\n\n- ${'Long ago. '.repeat(40)}Retries pile up.\n\n${sections}`)
  expect(await excerpts('retries')).toEqual([expect.stringMatching(/^Retry in one layer\./)])

  await rewrite(event, `## Storms\n\n- ${'Long ago. '.repeat(40)}Storms build up.\n\n${sections}`)
  expect(await excerpts('storms')).toEqual([expect.stringMatching(/^Retry in one layer\./)])
  expect(await excerpts('storms build')).toEqual([expect.stringMatching(/^… .*Storms build up/)])

  await rewrite(event, `Hello.\n\n${sections}`)
  expect(await excerpts('layer')).toEqual(['Hello. Retry in one layer. Count them'])
})

it('ranks an event with the very word in its title above a resource with another form of it', async () => {
  await anEvent({ title: 'Searched' })
  await aPaper('In search of consensus')
  expect((await find('searched')).map(({ kind }) => kind)).toEqual(['event', 'resource'])
})

it('ranks a discussion above a proposed topic and an event, and can find discussions alone', async () => {
  const { eventId, olga } = await aMeeting()
  await aTopic(olga.claim, eventId, 'Retries made our outage worse')
  await anEvent({ title: 'Retries, queues, etc.' })
  await notesOn('2024-04-09', '## Retry storms')

  const all = await hrefs('retries')
  expect(all).toHaveLength(3)
  expect(all[0]).toBe('/notes/2024-04-09/retry-storms')
  expect(await hrefs('retries kind:discussion')).toEqual(['/notes/2024-04-09/retry-storms'])
})
