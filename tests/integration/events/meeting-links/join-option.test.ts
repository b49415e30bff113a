import { expect, it } from 'vitest'
import { checkInByMeetingLink } from '#domains/events/meeting-links/meeting-links'
import { getEvent } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getJoinOption, type KnownGuest } from '#domains/events/rsvp/join-option'
import { resendRsvpLink } from '#domains/events/rsvp/resend-link'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, fromNow, valued } from '#tests/support/community/factories'

const room = 'https://meet.example.org/room'
const startingIn = (minutes: number) => ({
  startsAt: fromNow(minutes * 60_000),
  endsAt: fromNow((minutes + 60) * 60_000),
})

/** An online event at which Ana has the only seat, and Bo is on the waitlist. */
async function aCall(change: Parameters<typeof anEvent>[0]) {
  const { id, slug } = await anEvent({ mode: 'online', joinUrl: room, capacity: 1 })
  const [ana, bo, olga] = [await aMember('Ana'), await aMember('Bo'), await aMember('Olga', 'organizer')]
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, id))
  await db().event.update({ where: { id }, data: { ...startingIn(5), ...change } })
  const optionOf = async (actor: Actor, guest?: KnownGuest) => {
    const event = await getEvent(actor, slug)
    if (!event) throw new Error('The event is missing.')
    return getJoinOption(actor, event, guest)
  }
  return { slug, ana, bo, olga, optionOf }
}

it.each([
  [16, null],
  [14, 'get-link'],
  [-59, 'get-link'],
  [-61, null],
])('with %i minutes to the start, a visitor’s button is %s', async (minutes, kind) => {
  const { optionOf } = await aCall(startingIn(minutes))
  expect((await optionOf(visitor))?.kind ?? null).toBe(kind)
})

it('leads only those to the call who may see its link', async () => {
  const { ana, bo, olga, optionOf } = await aCall({})
  expect(await optionOf(olga)).toEqual({ kind: 'call', url: room })
  for (const option of [
    await optionOf(ana),
    await optionOf(visitor, { email: ana.email, by: 'rsvp-link', givesSeat: true }),
  ]) {
    const token = option?.kind === 'personal-link' ? option.token : ''
    expect(valued(await checkInByMeetingLink(token))).toEqual({ to: room })
  }
  const invitation = { email: ana.email, by: 'invitation' } as const
  expect(await optionOf(visitor, invitation)).toEqual({ kind: 'email-link', email: ana.email })
  expect(await optionOf(visitor, { ...invitation, by: 'invitation-cookie' })).toEqual({
    kind: 'email-link',
    email: null,
  })
  const waits = { kind: 'board', whyNoCall: 'You’ll get the link to the call once you have a seat.' }
  expect(await optionOf(bo, invitation)).toEqual(waits)
  expect(await optionOf(visitor, { email: bo.email, by: 'rsvp-link', givesSeat: true })).toEqual(waits)
})

it.each(['online', 'hybrid'])('leads a member without a seat to the %s call, until RSVPs close', async (mode) => {
  const { slug, optionOf } = await aCall({ mode, place: 'Back room' })
  const cy = await aMember('Cy')
  expect(await optionOf(cy)).toEqual({ kind: 'get-link' })

  await db().event.update({ where: { slug }, data: { rsvpHours: 2 } })
  expect(await optionOf(cy)).toEqual({ kind: 'board', whyNoCall: 'RSVPs are closed.' })
  expect(await optionOf(visitor)).toEqual({ kind: 'get-link' })
})

it.each([
  [{ mode: 'in-person', place: 'Back room' }, { kind: 'board' }],
  [{ joinUrl: null }, { kind: 'board' }],
  [{ status: 'cancelled' }, null],
] as const)('offers no call at an event with %j', async (change, option) => {
  const { ana, olga, optionOf } = await aCall(change)
  expect([await optionOf(ana), await optionOf(olga)]).toEqual([option, option])
})

it.each([
  [5, 'Your link to join'],
  [300, 'Your RSVP'],
])('emails the link to join %i minutes ahead, but not to the waitlist', async (minutes, subject) => {
  const { slug, ana, bo } = await aCall(startingIn(minutes))
  await deliver()
  for (const { email } of [ana, bo]) valued(await resendRsvpLink(slug, email))
  await deliver()
  expect((await mailbox(ana.email))[0]).toMatchObject({
    subject: `${subject}: Coffee Chat`,
    text: expect.stringContaining('/j/'),
  })
  expect((await mailbox(bo.email))[0]).toMatchObject({
    subject: 'Your RSVP: Coffee Chat',
    text: expect.not.stringContaining('/j/'),
  })
})
