import { expect, it } from 'vitest'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { resendRsvpLink } from '#domains/events/rsvp/resend-link'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { deliver, mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, aRequest, codeOf, valued } from '#tests/support/community/factories'

it('emails guests their link again, also after they canceled and after the deadline', async () => {
  const event = await anEvent()
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, event.id))
  await db().event.update({ where: { id: event.id }, data: { rsvpHours: 24 * 365 } })
  for (const state of ['going', 'cancelled']) {
    valued(await resendRsvpLink(event.slug, ana.email))
    await deliver()
    const mail = (await mailbox(ana.email)).find(({ subject }) => subject.startsWith('Your RSVP'))
    const token = tokenIn(mail, 'rsvp')
    expect(valued(await getRsvpLinkPageData(visitor, token)).state).toBe(state)
    if (state === 'going') valued(await cancelRsvpByLink(token))
  }
})

it('emails those who have not confirmed yet the link to confirm', async () => {
  const event = await anEvent()
  await aRequest(event, 'bo@example.org')
  valued(await resendRsvpLink(event.slug, 'bo@example.org'))
  await deliver()
  const mails = await mailbox('bo@example.org')
  expect(mails.map(({ subject }) => subject.split(':')[0])).toEqual(['Confirm your RSVP', 'Confirm your RSVP'])
})

it('answers the same for unknown addresses, and emails them nothing', async () => {
  const [event, other] = [await anEvent(), await anEvent()]
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, other.id))
  for (const email of [ana.email, 'nobody@example.org'])
    expect(await resendRsvpLink(event.slug, email)).toEqual({ ok: true, value: null })
  await deliver()
  expect((await mailbox(ana.email)).filter(({ subject }) => subject.startsWith('Your RSVP'))).toEqual([])
  expect(await mailbox('nobody@example.org')).toEqual([])
})

it('sends at most three an hour, and none for an event that is canceled or over', async () => {
  const event = await anEvent()
  for (let asked = 0; asked < 5; asked++) valued(await resendRsvpLink(event.slug, 'mallory@example.org'))
  expect((await outbox('rsvp-link')).filter(({ droppedAt }) => droppedAt === null)).toHaveLength(3)
  await db().event.update({ where: { id: event.id }, data: { status: 'cancelled' } })
  expect(codeOf(await resendRsvpLink(event.slug, 'ana@example.org'))).toBe('event-cancelled')
  expect(codeOf(await resendRsvpLink('no-such-event', 'ana@example.org'))).toBe('no-such-event')
})
