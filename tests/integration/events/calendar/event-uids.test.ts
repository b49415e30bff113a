import { afterEach, expect, it } from 'vitest'
import { storeAllEventUids } from '#domains/events/calendar/calendar-uids'
import { createEvent } from '#domains/events/edit/commands'
import { getEventIcsFile } from '#domains/events/pages/queries'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { invitations } from '#tests/integration/support/invitations'
import { deliver } from '#tests/integration/support/mails'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

const local = env()
afterEach(() => setEnv(local))

const moveTo = (host: string) => setEnv({ ...local, siteUrl: `https://${host}` })
const uidOf = async (id: string) => (await db().event.findUniqueOrThrow({ where: { id } })).uid

it("keeps an event's UID when the site moves to another domain", async () => {
  moveTo('old.example.org')
  const [event, ana] = [await anEvent(), await aMember('Ana')]
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  moveTo('new.example.org')
  valued(await cancelRsvpAsMember(ana, event.id))
  await deliver()
  const uid = `${event.id}@old.example.org`
  expect(await invitations(ana.email)).toMatchObject([
    { method: 'REQUEST', uid },
    { method: 'CANCEL', uid },
  ])
  expect((await getEventIcsFile(ana, event.slug))?.text).toContain(`UID:${uid}\r\n`)
})

it('stores the UIDs that an earlier version sent, at the first start', async () => {
  const event = await anEvent()
  moveTo('old.example.org')
  await storeAllEventUids()
  moveTo('new.example.org')
  await storeAllEventUids()
  expect(await uidOf(event.id)).toBe(`${event.id}@old.example.org`)
})

it('gives a new event its UID at once', async () => {
  moveTo('old.example.org')
  const when = { date: '2099-07-09', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  const typed = eventBody.parse({ ...when, title: 'Chat', mode: 'online' })
  const { id } = valued(await createEvent(await aMember('Olga', 'organizer'), typed))
  expect(await uidOf(id)).toBe(`${id}@old.example.org`)
})
