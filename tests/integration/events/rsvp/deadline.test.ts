import { expect, it } from 'vitest'
import { addGuest } from '#domains/events/guests/commands'
import { getEvent } from '#domains/events/pages/queries'
import { cancelRsvpByLink, requestRsvp, rsvpAsMember, undoCancelByLink } from '#domains/events/rsvp/commands'
import type { RsvpAction } from '#domains/events/schema'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import {
  aMember,
  anEvent,
  aRequest,
  codeOf,
  fromNow,
  hour,
  linkOf,
  rsvpsOf,
  valued,
} from '#tests/support/community/factories'

const act = (link: string, action: RsvpAction) => actByRsvpLink(visitor, link, action, 'a test')

it('takes no RSVPs after the deadline, but confirms those of people who asked in time', async () => {
  const event = await anEvent({ rsvpHours: 24, capacity: 2, plusOnes: 1 })
  expect(await getEvent(visitor, event.slug)).toMatchObject({
    rsvpsClosed: false,
    rsvpsUntil: new Date(event.startsAt.getTime() - 24 * hour).toISOString(),
  })
  const [ana, bo, cy] = await Promise.all(['ana', 'bo', 'cy'].map((name) => aRequest(event, `${name}@example.org`)))
  valued(await act(ana?.link ?? '', { action: 'confirm', name: 'Ana' }))

  const times = { startsAt: fromNow(23 * hour), endsAt: fromNow(24 * hour) }
  await db().event.update({ where: { id: event.id }, data: times })
  await db().rsvpRequest.update({ where: { id: bo?.request.id ?? '' }, data: { createdAt: fromNow(-2 * hour) } })
  expect((await getEvent(visitor, event.slug))?.rsvpsClosed).toBe(true)
  expect(codeOf(await requestRsvp(event.slug, { name: 'Dee', email: 'dee@example.org' }))).toBe('rsvps-closed')
  expect(codeOf(await rsvpAsMember(await aMember('Mia'), event.id))).toBe('rsvps-closed')
  const olga = await aMember('Olga', 'organizer')
  valued(await addGuest(olga, event.id, { name: 'Eve', email: 'eve@example.org' }))
  valued(await cancelRsvpByLink(linkOf(event, (await rsvpsOf(event))[1]?.id ?? '', 'eve@example.org')))
  expect(codeOf(await act(cy?.link ?? '', { action: 'confirm' }))).toBe('rsvps-closed')
  valued(await act(bo?.link ?? '', { action: 'confirm' }))

  expect(codeOf(await act(ana?.link ?? '', { action: 'party', plusOnes: 1 }))).toBe('rsvps-closed')
  valued(await cancelRsvpByLink(ana?.link ?? ''))
  valued(await undoCancelByLink(ana?.link ?? ''))
  expect((await rsvpsOf(event)).map(({ status }) => status)).toEqual(['going', 'going', 'cancelled'])
})
