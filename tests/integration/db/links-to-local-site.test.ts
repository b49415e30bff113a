import { expect, it } from 'vitest'
import { db } from '#lib/db/client'
import { describeLinksToLocalSite } from '#lib/db/links-to-local-site'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { anEvent } from '#tests/support/community/factories'

const listed = async () => (await describeLinksToLocalSite(env()))?.split('\n  - ').slice(1)

it('names each kind of text that links to the site in local mode', async () => {
  const url = 'http://127.0.0.1:3000/about'
  const text = { markdown: `[Us](${url})`, tree: { type: 'root', children: [] } }
  const { id: eventId } = await anEvent({ title: 'Launch', summary: url })
  const dates = { rule: 'FREQ=WEEKLY', firstDate: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  await db().series.create({
    data: { id: newId(), title: 'Chat', summary: url, mode: 'online', ahead: 1, publishes: false, ...dates },
  })
  await db().notes.create({ data: { eventId, ...text } })
  const page = { slug: 'raft', title: 'Raft', description: '', day: '2024-01-10', words: 1, sources: [], ideas: [] }
  await db().entry.create({ data: { id: newId(), kind: 'article', ...page, ...text } })
  await db().resource.create({ data: { id: newId(), slug: 'us', title: 'Us', kind: 'book', line: '', url } })
  await db().guestMessage.create({ data: { id: newId(), eventId, subject: 'Hello', ...text } })
  await db().siteText.create({ data: { key: 'about', ...text } })

  expect(await listed()).toEqual([
    'the event Launch',
    'the message Hello',
    'the notes of Launch',
    'the page Raft',
    'the resource Us',
    'the series Chat',
    'the site’s text about',
  ])
})

it('tells the site on another port from other programs on localhost', async () => {
  await anEvent({ title: 'Demo', summary: 'Open http://localhost:9090/graph, or http://localhost:30000' })
  expect(await listed()).toBeUndefined()

  await anEvent({ title: 'Launch', inviteNote: 'http://localhost:3001/notes/first' })
  expect(await listed()).toEqual(['the event Launch'])
})
