import { expect, it } from 'vitest'
import { createEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { getEvent, getEventIcsFile } from '#domains/events/pages/queries'
import { requestRsvp } from '#domains/events/rsvp/commands'
import { mergeSettings } from '#domains/events/rules-event-row'
import { eventBody } from '#domains/events/schema'
import { createEvent as insertEvent } from '#domains/events/store'
import { getNotes } from '#domains/notes/queries'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, valued } from '#tests/support/community/factories'
import { meetingRow } from '#tests/support/community/meeting'

const typed = {
  title: 'Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'Europe/Berlin',
  mode: 'online',
}

async function aMeeting() {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = valued(await createEvent(olga, eventBody.parse(typed)))
  valued(await publishEvent(olga, id))
  const save = async (change: Partial<typeof typed>) => {
    const { revision } = await db().event.findUniqueOrThrow({ where: { id } })
    valued(await editEvent(olga, id, revision, eventBody.parse({ ...typed, ...change })))
    return (await db().event.findUniqueOrThrow({ where: { id } })).slug
  }
  return { olga, id, slug, save }
}

it('gives a moved event a new URL and keeps the old one working', async () => {
  const { id, slug, save } = await aMeeting()
  await db().notes.create({ data: { eventId: id, markdown: '', tree: {}, status: 'published' } })
  expect(slug).toBe('2099-07-09-chat')
  expect(await save({ timeZone: 'Europe/Paris' })).toBe(slug)
  expect(await save({ date: '2099-08-13' })).toBe('2099-08-13-chat')
  expect(await save({ date: '2099-08-13', title: 'Über Chat' })).toBe('2099-08-13-uber-chat')
  for (const old of [slug, '2099-08-13-chat']) {
    expect(await getEvent(visitor, old)).toMatchObject({ id, slug: '2099-08-13-uber-chat' })
    expect((await getEventIcsFile(visitor, old))?.text).toContain('/events/2099-08-13-uber-chat')
    expect(await getNotes(visitor, old)).toMatchObject({ event: { slug: '2099-08-13-uber-chat' } })
    valued(await requestRsvp(old, { name: 'Ana', email: 'ana@example.org' }))
  }
})

it('keeps no URL that only a draft had', async () => {
  const { id, slug, save } = await aMeeting()
  await db().event.update({ where: { id }, data: { status: 'draft' } })
  const draftSlug = await save({ title: 'Ana on layoffs' })
  await save({ title: 'Layoffs' })
  await db().event.update({ where: { id }, data: { status: 'published' } })
  expect(await getEvent(visitor, draftSlug)).toBeNull()
  expect(await getEvent(visitor, slug)).toMatchObject({ id, slug: '2099-07-09-layoffs' })
})

it('never reuses an old URL for another event, but for the same one', async () => {
  const { olga, slug, save } = await aMeeting()
  await save({ date: '2099-08-13' })
  expect(valued(await createEvent(olga, eventBody.parse(typed))).slug).toBe(`${slug}-2`)
  const { summaryTree: _tree, status: _status, ...row } = meetingRow({ id: newId(), slug })
  const sample = { ...row, summaryTree: { type: 'root' as const, children: [] }, place: null, joinUrl: null }
  expect(
    await transaction((tx) =>
      insertEvent(tx, {
        ...sample,
        ...mergeSettings({ mode: 'online' }),
        links: [],
      }),
    ),
  ).toBe(false)
  expect(await save({})).toBe(slug)
  expect(await getEvent(visitor, '2099-08-13-chat')).toMatchObject({ slug })
})
