import { afterEach, expect, it } from 'vitest'
import { publishEvent } from '#domains/events/edit/commands'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { recordInboundWebhookCall } from '#domains/mail/bounces-and-inbound-webhook'
import { db, transaction } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

const local = env()
afterEach(() => setEnv(local))

async function runWorkers(): Promise<void> {
  await sendDueInvitationsAndReminders()
  await runDueJobs()
}

const organizersIn = async ({ email }: { email: string }) =>
  (await invitations(email)).map(({ method, organizer }) => `${method} ${organizer}`)

it('names another ORGANIZER in every invite and cancellation to the sender’s own address', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  await db().person.update({ where: { id: olga.id }, data: { email: 'olga@example.org' } })
  setEnv({ ...local, siteUrl: 'https://meet.example.org', mailFrom: 'Tea Club <Olga@Example.org>' })
  const { id } = await anEvent({ status: 'draft' })
  valued(await publishEvent(olga, id))
  await runWorkers()

  // A seat's invite replaces the organizer's, which comes back when the seat is canceled.
  for (const change of [rsvpAsMember, cancelRsvpAsMember]) {
    for (const member of [olga, ana]) valued(await change(member, id))
    await runWorkers()
  }

  const other = 'mailto:calendar.olga@meet.example.org'
  expect((await organizersIn({ email: 'olga@example.org' })).toSorted()).toEqual([
    ...Array(2).fill(`CANCEL ${other}`),
    ...Array(3).fill(`REQUEST ${other}`),
  ])
  expect(await organizersIn(ana)).toEqual(['REQUEST mailto:Olga@Example.org', 'CANCEL mailto:Olga@Example.org'])
})

it('asks for no reply from the sender’s own calendar, since it would go to that other address', async () => {
  const [event, olga, ana] = [await anEvent(), await aMember('Olga'), await aMember('Ana')]
  setEnv({ ...local, mailFrom: olga.email.toUpperCase(), mailInboundSecret: 'a-secret-of-the-provider' })
  await transaction((tx) => recordInboundWebhookCall(tx, { kind: 'email', from: null, calendars: [], bounces: [] }))
  for (const member of [olga, ana]) valued(await rsvpAsMember(member, event.id))
  await deliver()

  async function asksForReply({ email }: { email: string }): Promise<boolean[]> {
    const [mail] = await mailbox(email)
    const calendar = mail?.attachments[0]?.content.replaceAll('\r\n ', '') ?? ''
    return [/Answer “No”/.test(mail?.text ?? ''), /Answer “No”/.test(calendar), /RSVP=TRUE/.test(calendar)]
  }
  expect(await asksForReply(ana)).toEqual([true, true, true])
  expect(await asksForReply(olga)).toEqual([false, false, false])
})
