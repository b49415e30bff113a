import { expect, it } from 'vitest'
import { cancelEvent, unpublishEvent } from '#domains/events/edit/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { importFile } from '#domains/import/run/commands'
import { visitor } from '#lib/auth/actor'
import { mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { anEvent, aRequest, codeOf, valued } from '#tests/support/community/factories'

// Imported guests who were asked first got “You’re invited”, so they count as invited.

const email = 'sam@example.org'
const tell = { emailInvited: true }

async function asked() {
  const series = await threeEvents()
  const list = { name: '', bytes: Buffer.from(`Sam <${email}>`) }
  for (const eventId of [series.first, series.second])
    valued(await importFile(null, list, { eventId, consent: 'ask', source: 'Our form', message: 'Still coming?' }))
  await runDueJobs()
  return series
}

async function lastMail() {
  await runDueJobs()
  return (await mailbox(email))[0]
}

it('keeps the event published for their button, but not for an unconfirmed form', async () => {
  const { olga, first } = await asked()
  expect(codeOf(await unpublishEvent(olga, first))).toBe('people-come')
  const other = await anEvent()
  await aRequest(other, email)
  valued(await unpublishEvent(olga, other.id))
})

it('tells them of a cancellation, and why they get the email', async () => {
  const { olga, first } = await asked()
  valued(await cancelEvent(olga, first, 'Snow.', tell))
  expect((await lastMail())?.text).toMatch(/invited you to is canceled.*Snow\..*Our form/s)
})

it('tells them of a new time until they have answered, with a button that confirms', async () => {
  const { first, editOne } = await asked()
  await editOne(first, { startTime: '17:00' }, tell)
  valued(await actByRsvpLink(visitor, tokenIn(await lastMail(), 'rsvp'), { action: 'confirm' }, 'a test'))
  await editOne(first, { startTime: '16:00' }, tell)
  expect(await outbox('invitation-changed')).toHaveLength(1)
})

it('sends one email about a series', async () => {
  const { editAll } = await asked()
  await editAll({ startTime: '17:00' }, tell)
  expect((await lastMail())?.text).toMatch(/These events changed(?:.*\/rsvp\/){2}.*Our form/s)
})

it('tells someone once who was also invited as a subscriber', async () => {
  const { olga, first } = await asked()
  await aSubscriber('sam')
  valued(await announceEvent(olga, first))
  await runDueJobs()
  valued(await cancelEvent(olga, first, 'Snow.', tell))
  expect((await lastMail())?.text).toContain('Unsubscribe')
  expect(await outbox('invitation-changed')).toHaveLength(1)
})
