import { expect, it } from 'vitest'
import { invitationToken } from '#domains/events/invitations/mail'
import { cancelRsvpAsMember } from '#domains/events/rsvp/commands'
import { acceptInvitation, invitationCookiesFor } from '#domains/events/rsvp/invitation'
import { getRememberedSeat } from '#domains/events/rsvp/remembered-seat'
import { blockPerson } from '#domains/organize/commands-block-person'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { visitor } from '#lib/auth/actor'
import { actorOfCookieHeader } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aMember, anEvent, day, valued } from '#tests/support/community/factories'

/** Ana presses “Save my seat” without signing in. */
async function aSavedSeat(change: Parameters<typeof anEvent>[0] = {}) {
  const [ana, event] = [await aMember('Ana'), await anEvent(change)]
  const agreed = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  const token = invitationToken(
    event,
    await db().subscription.create({ data: { id: newId(), email: ana.email, ...agreed } }),
  )
  valued(await acceptInvitation(token, {}))
  const [line = ''] = await invitationCookiesFor(visitor, token, { created: true })
  const [cookie = ''] = line.split(';')
  return { ana, event, token, line, cookie, seat: () => getRememberedSeat(visitor, cookie, event.id) }
}

it.each([
  ['going', {}],
  ['waitlisted', { capacity: 0 }],
  ['to-approve', { approves: true }],
] as const)('remembers only what the invitation shows, and signs no one in: %s', async (state, change) => {
  const { seat, cookie } = await aSavedSeat(change)
  expect(await seat()).toEqual({
    name: 'Ana',
    email: 'ana@example.org',
    state,
    by: 'invitation-cookie',
    joinPath: null,
  })
  expect(await actorOfCookieHeader(cookie)).toEqual(visitor)
})

it('lasts until a week after the event', async () => {
  const { event, line } = await aSavedSeat()
  const until = Date.now() + Number(/HttpOnly.*Max-Age=(\d+)/.exec(line)?.[1]) * 1000
  expect((until - event.endsAt.getTime()) / day).toBeCloseTo(7)
})

it('counts for no other event, no forged token and no member', async () => {
  const { event, token, cookie } = await aSavedSeat()
  const [other, bo] = [await anEvent(), await aMember('Bo')]
  for (const text of [cookie, cookie.replace(event.id, other.id), cookie.replaceAll(event.id, other.id)])
    expect(await getRememberedSeat(visitor, text, other.id)).toBeNull()
  expect(await getRememberedSeat(visitor, cookie.slice(0, -9), event.id)).toBeNull()
  expect(await getRememberedSeat(bo, cookie, event.id)).toBeNull()
  expect(await invitationCookiesFor(bo, token, { created: true })).toEqual([])
})

it.each(['cancels', 'is blocked', 'deletes their data'] as const)('forgets a guest who %s', async (what) => {
  const { ana, event, seat } = await aSavedSeat()
  if (what === 'cancels') valued(await cancelRsvpAsMember(ana, event.id))
  else if (what === 'is blocked') valued(await blockPerson(await aMember('Olga', 'organizer'), ana.id))
  else valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))
  expect(await seat()).toBeNull()
})
