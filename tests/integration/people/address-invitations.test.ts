import { expect, it } from 'vitest'
import { findSeatOfMeetingLink } from '#domains/events/meeting-links/meeting-links'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { resendInvitationsToNewEmail } from '#domains/events/rsvp/commands-resend-invitations'
import { seedEmptySite } from '#domains/sample/seed'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { invitations } from '#tests/integration/support/invitations'
import { mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, aRequest, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'

const moved = 'new@example.org'
const rsvpMails = async () => (await mailbox(moved)).filter(({ text }) => text.includes('/rsvp/'))

it('sends the new address one working link for each upcoming event', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (const title of ['Going', 'Waiting', 'Offered', 'Pending', 'Canceled', 'Over']) {
    const { id } = await anEvent({ title, capacity: 1, approves: title === 'Pending' })
    if (title === 'Waiting' || title === 'Offered') valued(await rsvpAsMember(bo, id))
    valued(await rsvpAsMember(ana, id))
  }
  await runDueJobs()
  await db().rsvp.updateMany({
    where: { personId: ana.id, event: { title: 'Offered' } },
    data: { offeredUntil: fromNow(hour) },
  })
  await db().event.updateMany({ where: { title: 'Canceled' }, data: { status: 'cancelled' } })
  await db().event.updateMany({
    where: { title: 'Over' },
    data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) },
  })

  await changeAddress(ana, moved)
  await runDueJobs()
  const mails = await rsvpMails()
  expect(mails.map(({ subject }) => subject.split(': ').at(-1)).sort()).toEqual([
    'Going',
    'Offered',
    'Pending',
    'Waiting',
  ])
  for (const mail of mails) expect(codeOf(await getRsvpLinkPageData(visitor, tokenIn(mail, 'rsvp')))).toBe('ok')
  const [before] = await invitations(ana.email)
  expect(await invitations(moved)).toEqual([
    { ...before, sequence: Number(before?.sequence) + 1, attendees: [`mailto:${moved}`] },
  ])

  await resendInvitationsToNewEmail(ana.id)
  await runDueJobs()
  expect(await rsvpMails()).toHaveLength(4)
})

it('sends no second invitation if the first was still in the outbox', async () => {
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, (await anEvent()).id))
  await changeAddress(ana, moved)
  await runDueJobs()
  expect(await rsvpMails()).toHaveLength(1)
})

it('moves unsent emails to the new address, except those that prove the old one', async () => {
  const ana = await aMember('Ana')
  const kinds = ['series-changed', 'role-reminder', 'sign-in', 'rsvp-request']
  await db().outgoingMail.createMany({
    data: kinds.map((kind) => ({ id: newId(), kind, recipient: ana.email, payload: {} })),
  })
  await changeAddress(ana, moved)
  const mails = await db().outgoingMail.findMany({ where: { recipient: moved }, orderBy: { kind: 'asc' } })
  expect(mails.map(({ kind }) => kind)).toEqual(['address-to', 'role-reminder', 'series-changed'])
})

it('lets the first email to a regular wait until the event is near', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent()]
  const due = { status: 'waitlisted', sequence: -1, invitationDue: true, queuedAt: new Date() } as const
  await db().rsvp.create({ data: { id: newId(), eventId: event.id, personId: ana.id, ...due } })
  await changeAddress(ana, moved)
  await runDueJobs()
  expect(await rsvpMails()).toEqual([])
})

it('ends the old link to join, and sends one that works', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent({ mode: 'online', joinUrl: 'https://meet.example.org/a' })]
  const seatIn = async (to: string) =>
    findSeatOfMeetingLink(
      tokenIn(
        (await mailbox(to)).find(({ text }) => text.includes('/j/')),
        'j',
      ),
      event.id,
    )
  valued(await rsvpAsMember(ana, event.id))
  await runDueJobs()
  await changeAddress(ana, moved)
  await runDueJobs()
  expect([await seatIn(ana.email), await seatIn(moved)]).toMatchObject([null, { generation: 1 }])
})

it('keeps a Confirm link to the new address working after it is pressed', async () => {
  const [ana, event] = [await aMember('Ana'), await anEvent()]
  valued(await actByRsvpLink(visitor, (await aRequest(event, ana.email)).link, { action: 'confirm' }, 'a test'))
  await changeAddress(ana, moved)
  await runDueJobs()
  const renewed = tokenIn((await rsvpMails())[0], 'rsvp')
  const { link } = await aRequest(event, moved)
  valued(await actByRsvpLink(visitor, link, { action: 'confirm' }, 'a test'))
  for (const token of [renewed, link]) expect(codeOf(await getRsvpLinkPageData(visitor, token))).toBe('ok')
  valued(await actByRsvpLink(visitor, link, { action: 'cancel' }, 'a test'))
})

it('sends a waiting guest a new link when they change back to their first address', async () => {
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, (await anEvent({ approves: true })).id))
  await runDueJobs()
  await changeAddress(ana, moved)
  await runDueJobs()
  await changeAddress({ ...ana, email: moved }, ana.email)
  await runDueJobs()
  const mails = (await mailbox(ana.email)).filter(({ text }) => text.includes('/rsvp/'))
  const pages = await Promise.all(mails.map((mail) => getRsvpLinkPageData(visitor, tokenIn(mail, 'rsvp'))))
  expect(pages.map(codeOf)).toEqual(['ok', 'bad-link'])
})

it('moves the site’s contact with its owner only', async () => {
  await seedEmptySite('Tea Club')
  const olga = await aMember('Olga', 'organizer')
  await db().site.updateMany({ data: { contactEmail: olga.email } })
  await changeAddress(await aMember('Ana'), 'other@example.org')
  expect(await db().site.findFirst()).toMatchObject({ contactEmail: olga.email })
  await changeAddress(olga, moved)
  expect(await db().site.findFirst()).toMatchObject({ contactEmail: moved })
})
