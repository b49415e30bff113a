import { expect, it } from 'vitest'
import { findNextPublishedEvent } from '#domains/events/feedback/store'
import { readNotesEmailBacklog } from '#domains/events/notes-recipients/store-pending'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import {
  confirmNotesRequest,
  getNotesRequestPageData,
  requestNotesAsMember,
  requestNotesByEmail,
} from '#domains/notes/emails/email-requests'
import { findActiveSubscriptionId, optOutOfEmails } from '#domains/people/subscriptions/store'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { db, type Tx, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { deliver, mailbox, queued, tokenIn } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { waitingForLocks } from '#tests/integration/support/statements'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'

const gus = 'gus@example.org'
const sent = async () => (await queued()).filter((mail) => /^(?:notes-sent|event-thanks) /.test(mail))

/** An event that ended an hour ago, with a draft of its notes. These members had a seat. */
async function anEventToAskAbout(...seated: Awaited<ReturnType<typeof aMember>>[]) {
  const olga = await aMember('Olga', 'organizer')
  const { id, slug } = await anEvent({ title: 'Clocks' })
  for (const guest of seated) valued(await rsvpAsMember(guest, id))
  await db().event.update({ where: { id }, data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) } })
  valued(await startNotes(olga, id))
  await deliver()
  return {
    id,
    slug,
    /** Fills in the form, and returns the token of the link. */
    async ask(email: string, subscribe = false): Promise<string> {
      valued(await requestNotesByEmail(slug, { email, subscribe }))
      await deliver()
      return tokenIn((await mailbox(email))[0], 'notes-request')
    },
    async publish(): Promise<void> {
      const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: id } })
      valued(await publishAndSendNow(olga, id, { markdown: '## Clocks\n\n- They drift.', revision }))
      await Promise.all([emailNotesToGuests(id), emailNotesToGuests(id)])
    },
    unpublish: async () => valued(await unpublishNotes(olga, id, null)),
  }
}

it('has no effect before it is confirmed, not even when the link is opened', async () => {
  const event = await anEventToAskAbout()
  const token = await event.ask(gus, true)
  expect(await getNotesRequestPageData(token)).toMatchObject({ email: gus, subscribe: true, confirmed: false })
  await event.publish()
  expect([await sent(), await db().subscription.count()]).toEqual([[], 0])
})

it.each([false, true])('needs no confirmation from a member, and subscribes only if asked: %s', async (subscribe) => {
  const event = await anEventToAskAbout()
  const dora = await aMember('Dora')

  for (let times = 0; times < 2; times++) valued(await requestNotesAsMember(dora, event.slug, subscribe))
  await event.publish()
  await deliver()

  expect((await mailbox(dora.email)).map(({ subject }) => subject)).toEqual(['Notes: Clocks'])
  expect(await db().subscription.count()).toBe(subscribe ? 1 : 0)
})

it('sends the notes and the next date once, however often someone asked, and creates no account', async () => {
  const event = await anEventToAskAbout()
  const next = await anEvent({ title: 'Queues' })
  for (const token of [await event.ask(gus), await event.ask(gus)]) valued(await confirmNotesRequest(token))
  await emailNotesToGuests(event.id)
  expect(await sent()).toEqual([])
  await event.publish()
  await deliver()
  await event.unpublish()
  await event.publish()
  expect(await sent()).toEqual([`notes-sent ${gus}`])
  const [mail] = await mailbox(gus)
  expect(mail?.subject).toBe('Notes: Clocks')
  expect(mail?.text).toContain('- They drift.')
  expect(mail?.text).toContain(`/events/${next.slug}`)
  expect([await db().person.count({ where: { email: gus } }), await db().subscription.count()]).toEqual([0, 0])
})

it('sends notes that are published already, also with the thank-you turned off', async () => {
  const event = await anEventToAskAbout()
  await db().event.update({ where: { id: event.id }, data: { mutedReminders: ['thanks'] } })
  await event.publish()
  await runDueJobs()
  valued(await confirmNotesRequest(await event.ask(gus)))
  await runDueJobs()
  expect(await sent()).toEqual([`notes-sent ${gus}`])
})

it('emails no one else for a request, such as guests who were added after the publication', async () => {
  const event = await anEventToAskAbout()
  await event.publish()
  await runDueJobs()
  const { id: personId } = await aMember('Ana')
  await db().rsvp.create({ data: { id: newId(), eventId: event.id, personId, status: 'going', queuedAt: new Date() } })
  expect(await readNotesEmailBacklog(event.id)).toMatchObject({ guests: 1 })
  valued(await confirmNotesRequest(await event.ask(gus)))
  await runDueJobs()
  expect(await sent()).toEqual([`notes-sent ${gus}`])
})

it('waits for the next publication if the notes were unpublished before the email went out', async () => {
  const event = await anEventToAskAbout()
  valued(await confirmNotesRequest(await event.ask(gus)))
  await event.publish()
  await event.unpublish()
  await deliver()
  expect(await sent()).toEqual([])
  await event.publish()
  expect(await sent()).toEqual([`notes-sent ${gus}`])
})

it('sends a guest with a seat only the thank-you', async () => {
  const ana = await aMember('Ana')
  const event = await anEventToAskAbout(ana)
  valued(await confirmNotesRequest(await event.ask(ana.email)))
  await event.publish()
  expect(await sent()).toEqual([`event-thanks ${ana.email}`])
})

it('waits for a guest whose RSVP is locked, instead of sending them the notes alone', async () => {
  const ana = await aMember('Ana')
  const event = await anEventToAskAbout(ana)
  valued(await confirmNotesRequest(await event.ask(ana.email)))
  let published: Promise<void> | undefined
  let done = false
  const hold = async (tx: Tx) => {
    await tx.$executeRaw`SELECT FROM "Rsvp" FOR NO KEY UPDATE`
    published = event.publish().finally(() => {
      done = true
    })
    await expect.poll(async () => done || (await waitingForLocks()) > 0).toBe(true)
  }
  await transaction(hold, db(), { timeout: 60_000 })
  await published
  expect(await sent()).toEqual([`event-thanks ${ana.email}`])
})

it('subscribes those who asked, but not again after they unsubscribed', async () => {
  const token = await (await anEventToAskAbout()).ask(gus, true)
  valued(await confirmNotesRequest(token))
  expect(await db().subscription.findMany()).toMatchObject([{ email: gus, source: 'event', endedAt: null }])
  await optOutOfEmails(db(), gus, new Date())
  valued(await confirmNotesRequest(token))
  expect(await findActiveSubscriptionId(db(), gus)).toBeNull()
})

it('answers the same past the hourly limit, without another email', async () => {
  const { slug } = await anEventToAskAbout()
  for (let times = 0; times < 5; times++) valued(await requestNotesByEmail(slug, { email: gus }))
  await deliver()
  expect(await mailbox(gus)).toHaveLength(3)
})

it('refuses drafts, canceled events, bad links and blocked people', async () => {
  const event = await anEventToAskAbout()
  const bo = await aMember('Bo')
  const [token, bos] = [await event.ask(gus), await event.ask(bo.email)]
  await db().person.update({ where: { id: bo.id }, data: { removedAt: new Date() } })
  expect(codeOf(await confirmNotesRequest(bos))).toBe('removed')
  expect(codeOf(await confirmNotesRequest(`${token.slice(0, 37)}${bos.slice(37)}`))).toBe('bad-link')
  for (const [status, code] of [
    ['draft', 'no-such-event'],
    ['cancelled', 'event-cancelled'],
  ] as const) {
    await db().event.update({ where: { id: event.id }, data: { status } })
    expect(codeOf(await requestNotesByEmail(event.slug, { email: gus }))).toBe(code)
    expect(codeOf(await confirmNotesRequest(token))).toBe('bad-link')
  }
})

it('follows a member to a new address, is in their download, and is deleted with them', async () => {
  const event = await anEventToAskAbout()
  const before = await aMember('Ana')
  valued(await confirmNotesRequest(await event.ask(before.email)))
  const ana = await changeAddress(before, 'ana@new.example.org')
  expect(valued(await getOwnData(ana))).toMatchObject({
    requestsForNotes: [{ email: ana.email, event: { title: 'Clocks' } }],
  })
  valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))
  await event.publish()
  expect([await sent(), await db().notesRequest.count()]).toEqual([[], 0])
})

it('never names an event as its own next date', async () => {
  const at = (days: number) => ({ startsAt: fromNow(days * day), endsAt: fromNow(days * day + hour) })
  const early = await anEvent(at(1))
  expect(await findNextPublishedEvent(db(), null, early.id)).toBeNull()
  await anEvent({ ...at(2), status: 'draft' })
  const next = await anEvent(at(3))
  expect(await findNextPublishedEvent(db(), null, early.id)).toMatchObject({ slug: next.slug })
})
