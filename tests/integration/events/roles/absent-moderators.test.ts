import { expect, it } from 'vitest'
import { removeGuest } from '#domains/events/guests/commands'
import { invitationToken } from '#domains/events/invitations/mail'
import { assignModerator } from '#domains/events/roles/moderators'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { setInvitationDeclined } from '#domains/events/rsvp/decline-invitation'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, codeOf, linkOf, valued } from '#tests/support/community/factories'

async function aSeatedModerator() {
  const [olga, mo, event] = [await aMember('Olga', 'organizer'), await aMember('Mo'), await anEvent()]
  valued(await assignModerator(olga, event.id, mo.email))
  valued(await rsvpAsMember(mo, event.id))
  const link = linkOf(event, (await db().rsvp.findFirstOrThrow()).id, mo.email)
  const act = (action: 'cancel' | 'undo' | 'stop-moderating') => actByRsvpLink(visitor, link, { action }, '')
  return { olga, mo, event, act }
}

async function newsFor({ email }: { email: string }): Promise<string[]> {
  await deliver()
  return (await mailbox(email)).filter(({ subject }) => subject.includes('moderator')).map(({ text }) => text)
}

it('tells organizers that a moderator canceled, whose link can then give the role back', async () => {
  const { olga, act } = await aSeatedModerator()
  expect(codeOf(await act('stop-moderating'))).toBe('has-rsvp')
  valued(await act('cancel'))
  expect(await newsFor(olga)).toEqual([expect.stringContaining('Mo can’t make it, and is still a moderator.')])

  for (const _twice of [1, 2]) valued(await act('stop-moderating'))
  expect(await db().eventModerator.count()).toBe(0)
  expect(await newsFor(olga)).toHaveLength(2)
})

it('says nothing after Undo, or if an organizer took the seat', async () => {
  const { olga, mo, event, act } = await aSeatedModerator()
  valued(await act('cancel'))
  valued(await act('undo'))
  expect(await newsFor(olga)).toEqual([])

  valued(await removeGuest(olga, event.id, mo.id))
  expect(await newsFor(olga)).toEqual([])
})

it('tells organizers once that a moderator without an account declined', async () => {
  const [olga, event, email] = [await aMember('Olga', 'organizer'), await anEvent(), 'ana@example.org']
  const subscriber = await db().subscription.create({
    data: { id: newId(), email, name: 'Ana Costa -', source: 'import', askedAt: new Date(), confirmedAt: new Date() },
  })
  valued(await assignModerator(olga, event.id, email))

  for (const _twice of [1, 2])
    valued(await setInvitationDeclined(visitor, invitationToken(event, subscriber), { action: 'decline' }))
  expect(await newsFor(olga)).toEqual([expect.stringContaining('is still a moderator.')])
})
