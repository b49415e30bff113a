import { expect, it } from 'vitest'
import { announceEvent, queueAnnouncementMails } from '#domains/events/invitations/commands'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { importFile } from '#domains/import/run/commands'
import { db } from '#lib/db/client'
import { deliver, mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, day, fromNow, rsvpsOf, valued } from '#tests/support/community/factories'

const file = { name: 'people.csv', bytes: Buffer.from('email,name\nana@example.org,Ana Lima') }
const agreed = { consent: 'agreed', source: 'Our form' } as const

it('tells an imported subscriber why they are invited, and does not ask for their name', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await importFile(olga, file, agreed))
  valued(await announceEvent(olga, event.id))
  await queueAnnouncementMails(event.id)
  await deliver()
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.text).toContain('Our form')
  valued(await acceptInvitation(tokenIn(mail, 'invitation'), {}))
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going', person: { name: 'Ana Lima' } }])
})

it('sends an imported guest only the reminders that come due afterward, and says why', async () => {
  const event = await anEvent({ startsAt: fromNow(5 * day) })
  valued(await importFile(null, file, { ...agreed, eventId: event.id }))
  await sendDueInvitationsAndReminders()
  expect(await outbox()).toEqual([])
  await db().rsvp.updateMany({ data: { createdAt: fromNow(-3 * day) } })
  await sendDueInvitationsAndReminders()
  await deliver()
  expect(await mailbox('ana@example.org')).toMatchObject([{ text: expect.stringContaining('Our form') }])
})
