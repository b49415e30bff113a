import type { ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import { getEvent } from '#domains/events/pages/queries'
import {
  acceptModeratorInvitations,
  assignModerator,
  getInvitedModerators,
  getModeratedEvents,
  unassignModerator,
  withdrawModeratorInvitation,
} from '#domains/events/roles/moderators'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { requestSignIn } from '#domains/people/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { withRequestContext } from '#lib/http/request-context'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { POST as signInWithLink } from '../../../../app/api/sign-in/link/route.ts'

const email = 'new@example.org'

it('makes someone a moderator when they first sign in, after an email that says so', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  for (const _twice of [1, 2]) valued(await assignModerator(olga, event.id, email))
  expect(await getInvitedModerators(olga, event.id)).toEqual([email])
  expect(await getInvitedModerators(visitor, event.id)).toEqual([])
  await deliver()
  expect((await mailbox(email)).map(({ subject }) => subject)).toEqual(['You’re moderating: Coffee Chat'])

  const nora = await aMember('New')
  expect((await getEvent(nora, event.slug))?.moderates).toBe(false)
  for (const _twice of [1, 2]) await acceptModeratorInvitations(email)
  expect((await getEvent(nora, event.slug))?.moderates).toBe(true)
  expect(await getInvitedModerators(olga, event.id)).toEqual([])
})

it('makes no one a moderator whose invitation an organizer withdrew', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await assignModerator(olga, event.id, email))
  const nora = await aMember('New')
  expect(codeOf(await withdrawModeratorInvitation(nora, event.id, email))).toBe('organizers-only')
  for (const _twice of [1, 2]) valued(await withdrawModeratorInvitation(olga, event.id, email))
  await acceptModeratorInvitations(email)
  expect(await getModeratedEvents(nora)).toEqual([])
})

it('deletes the invitation with the role, so that a released moderator stays released', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await assignModerator(olga, event.id, email))
  const nora = await aMember('New')
  valued(await assignModerator(olga, event.id, email))
  valued(await unassignModerator(olga, event.id, nora.id))
  await acceptModeratorInvitations(email)
  expect(await getModeratedEvents(nora)).toEqual([])
})

it('lists upcoming published events in the settings of their moderator, soonest first', async () => {
  const [olga, mo] = [await aMember('Olga', 'organizer'), await aMember('Mo')]
  const later = await anEvent({ startsAt: fromNow(9 * day), endsAt: fromNow(10 * day) })
  const sooner = await anEvent()
  const past = await anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day) })
  const hidden = [await anEvent({ status: 'draft' }), await anEvent({ status: 'cancelled' }), past]
  for (const { id } of [later, sooner, ...hidden]) valued(await assignModerator(olga, id, mo.email))
  await anEvent()
  expect((await getModeratedEvents(mo)).map(({ id }) => id)).toEqual([sooner.id, later.id])
  expect(await getModeratedEvents(visitor)).toEqual([])
  expect(await db().eventModerator.count()).toBe(5)
})

it('moves the invitation along when someone changes their email address', async () => {
  const [nora, first, second] = [await aMember('New'), await anEvent(), await anEvent()]
  const next = 'nora@new.example.org'
  const invitations = [
    { eventId: first.id, email },
    { eventId: second.id, email },
    { eventId: second.id, email: next },
  ]
  await db().moderatorInvitation.createMany({ data: invitations })
  valued(await requestAddressChange(nora, { email: next }))
  await deliver()
  for (const box of [email, next])
    valued(await confirmOrRefuseEmailChange({ token: tokenIn((await mailbox(box))[0], 'address'), action: 'confirm' }))
  const rows = await db().moderatorInvitation.findMany({ orderBy: { eventId: 'asc' } })
  expect(rows).toMatchObject([first.id, second.id].sort().map((id) => ({ eventId: id, email: next })))
})

it('is accepted by signing in with a link from an email', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await assignModerator(olga, event.id, email))
  valued(await requestSignIn({ email }, 'a laptop'))
  await deliver()
  const token = tokenIn(
    (await mailbox(email)).find(({ subject }) => /Sign in/.test(subject)),
    'sign-in/link',
  )
  const request = new Request('http://127.0.0.1:3000/api/sign-in/link', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ token, name: 'Nora' }),
  })
  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const answer = await withRequestContext(context, () => signInWithLink(request, { params: Promise.resolve({}) }))
  expect(answer.status).toBe(200)
  const moderators = await db().eventModerator.findMany({ include: { person: true } })
  expect(moderators).toMatchObject([{ eventId: event.id, person: { email, name: 'Nora' } }])
})
