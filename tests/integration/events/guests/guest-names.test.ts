import { expect, it } from 'vitest'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { getGuestNames } from '#domains/events/guests/queries'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { setOwnNameShownOnEvent, volunteerForRole } from '#domains/events/roles/commands'
import { getEventRoles } from '#domains/events/roles/queries'
import { cancelRsvpByLink, rsvpAsMember, undoCancelByLink } from '#domains/events/rsvp/commands'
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

const act = (link: string, action: RsvpAction, who = visitor as Parameters<typeof actByRsvpLink>[0]) =>
  actByRsvpLink(who, link, action, 'a test')

it('names only guests with a seat who chose it, while the event is ahead', async () => {
  const event = await anEvent({ capacity: 2 })
  const names = () => getGuestNames(event.id)
  const [ana, bo, cy] = [
    (await aRequest(event, 'ana@example.org', { name: 'Ana' })).link,
    (await aRequest(event, 'bo@example.org', { name: 'Bo' })).link,
    (await aRequest(event, 'cy@example.org', { name: 'Cy' })).link,
  ]
  valued(await act(ana, { action: 'confirm' }))
  valued(await act(bo, { action: 'confirm', named: true }))
  valued(await act(cy, { action: 'confirm', named: true }))
  expect(await names()).toEqual(['Bo'])
  expect(valued(await getRsvpLinkPageData(visitor, bo)).nameChoice?.named).toBe(true)

  valued(await act(ana, { action: 'change', named: true }))
  expect(await names()).toEqual(['Ana', 'Bo'])
  valued(await act(ana, { action: 'change', named: false }))
  expect(await names()).toEqual(['Bo'])

  // Cy gets the seat of Bo, who then waits.
  valued(await cancelRsvpByLink(bo))
  expect(await names()).toEqual(['Cy'])
  valued(await undoCancelByLink(bo))
  expect(await names()).toEqual(['Cy'])

  const olga = await aMember('Olga', 'organizer')
  const personId = (await rsvpsOf(event)).find(({ person }) => person.name === 'Cy')?.personId ?? ''
  valued(await setNameHiddenOnAllBoards(olga, { personId, hidden: true }))
  expect(await names()).toEqual([])
  valued(await setNameHiddenOnAllBoards(olga, { personId, hidden: false }))
  expect(await names()).toEqual(['Cy'])
  await db().event.update({ where: { id: event.id }, data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) } })
  expect(await names()).toEqual([])
})

it('forgets the choice of someone who cancels and RSVPs again', async () => {
  const [event, ana] = [await anEvent(), await aMember('Ana')]
  valued(await rsvpAsMember(ana, event.id))
  const [rsvp] = await rsvpsOf(event)
  const link = linkOf(event, rsvp?.id ?? '', ana.email)
  valued(await act(link, { action: 'change', named: true }, ana))
  expect(await getGuestNames(event.id)).toEqual(['Ana'])
  valued(await cancelRsvpByLink(link))
  valued(await rsvpAsMember(ana, event.id))
  expect(await getGuestNames(event.id)).toEqual([])
})

it('keeps one choice for guests and their roles, which a forwarded link can only take back', async () => {
  const event = await anEvent({ wantedHosts: 1 })
  const ana = await aMember('Ana', 'organizer')
  valued(await volunteerForRole(ana, event.id, 'host'))
  const [rsvp] = await rsvpsOf(event)
  const link = linkOf(event, rsvp?.id ?? '', ana.email)
  const shown = async () => [
    await getGuestNames(event.id),
    (await getEventRoles(visitor, event.id)).flatMap(({ names }) => names),
  ]
  expect(codeOf(await act(link, { action: 'change', named: true }))).toBe('sign-in-for-that')
  expect(await shown()).toEqual([[], []])
  valued(await act(link, { action: 'change', named: true }, ana))
  expect(await shown()).toEqual([['Ana'], ['Ana']])
  valued(await setOwnNameShownOnEvent(ana, event.id, 'host', false))
  expect(await shown()).toEqual([[], []])
  valued(await setOwnNameShownOnEvent(ana, event.id, 'host', true))
  expect(await shown()).toEqual([['Ana'], ['Ana']])
  valued(await act(link, { action: 'change', named: false }))
  expect(await shown()).toEqual([[], []])
})
