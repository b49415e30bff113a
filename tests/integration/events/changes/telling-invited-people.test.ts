import { expect, it } from 'vitest'
import { previewEditOrStatusChange } from '#domains/events/changes/queries'
import { needsConfirmation } from '#domains/events/changes/rules-needs-confirmation'
import { cancelEvent, editEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { acceptInvitation } from '#domains/events/rsvp/invitation'
import { endSeries } from '#domains/events/series/commands-end'
import { previewSeriesEdit, previewSeriesEnd } from '#domains/events/series/queries'
import { blockPerson } from '#domains/organize/commands-block-person'
import { removeSubscriber, setOwnSubscription, unsubscribe } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const earlier = { date: '2099-01-02' }

/** A series whose first event was announced to Sue, and to these members. */
async function announced(...names: string[]) {
  const series = await threeEvents({ mode: 'in-person', place: 'Library', approves: 'true' })
  const sue = await aSubscriber('sue')
  const members = await Promise.all(names.map((name) => aMember(name)))
  for (const member of members) valued(await setOwnSubscription(member, 'on'))
  valued(await announceEvent(series.olga, series.first))
  await runDueJobs()
  const preview = async (change: object) =>
    valued(await previewEditOrStatusChange(series.olga, series.first, await series.requestFor(series.first, change)))
  return { ...series, sue, members, preview }
}

async function lastTo({ email }: { email: string }) {
  await runDueJobs()
  const [mail] = await mailbox(email)
  return { mail, words: `${mail?.subject}\n${mail?.text}` }
}

async function told(): Promise<string[]> {
  await runDueJobs()
  return (await outbox('invitation-changed')).flatMap(({ recipient, sentAt }) => (sentAt ? recipient : []))
}

it('lists invited people for a new time, place or format, and for nothing else', async () => {
  const { preview } = await announced('Ana')
  await aSubscriber('late')
  for (const change of [earlier, { startTime: '17:00' }, { place: 'Cafe' }, { mode: 'online' }]) {
    const confirmation = await preview(change)
    expect(confirmation).toMatchObject({ readers: null, invited: { count: 2, names: ['Ana', 'sue@example.org'] } })
    expect(needsConfirmation(confirmation)).toBe(true)
  }
  expect(needsConfirmation(await preview({ title: 'Tea', summary: 'New words.', capacity: 5 }))).toBe(false)
})

it('tells them of a new date, and both buttons save a seat', async () => {
  const { first, editOne, sue } = await announced()
  const { mail: invitation } = await lastTo(sue)
  await editOne(first, earlier)
  const { mail, words } = await lastTo(sue)
  expect(words).toMatch(/^Changed.*New time: Friday, January 2.*It was: Thursday, January 8.*Unsub/s)
  expect(valued(await acceptInvitation(tokenIn(invitation, 'invitation'), { name: 'Sue' }))).toEqual({ created: true })
  expect(valued(await acceptInvitation(tokenIn(mail, 'invitation'), {}))).toEqual({ created: false })
})

it('tells them of a cancellation and of its end, without the way to join', async () => {
  const { olga, first, editOne, sue } = await announced()
  valued(await cancelEvent(olga, first, 'Snow.'))
  expect((await lastTo(sue)).words).toMatch(/^Canceled.*Snow\.(?!.*\/invitation\/)/s)
  await editOne(first, { mode: 'online', joinUrl: 'https://example.org/hidden', joinDetails: 'Pass: hidden' })
  valued(await restoreEvent(olga, first))
  const { words } = await lastTo(sue)
  expect(words).toMatch(/^Back on.*online only.*\/invitation\//s)
  expect(words).not.toContain('hidden')
  expect(await told()).toHaveLength(2)
})

it('keeps the note on a change from them, since it may hold a door code', async () => {
  const { olga, first, second, editOne, editAll, sue, members } = await announced('Ana')
  const [ana = olga] = members
  valued(await rsvpAsMember(ana, first))
  valued(await announceEvent(olga, second))
  await runDueJobs()
  const choices = { note: 'The door code is 4711.' }
  for (const edit of [
    () => editOne(first, { place: 'Cafe' }, choices),
    () => editAll({ startTime: '17:00' }, choices),
  ]) {
    await edit()
    expect((await lastTo(ana)).words).toContain(choices.note)
    expect((await lastTo(sue)).words).toMatch(/^Changed(?!.*door code)/s)
  }
})

it('tells no one if asked not to', async () => {
  const { olga, id, first, editOne, editAll } = await announced()
  const quiet = { emailInvited: false }

  await editOne(first, earlier, quiet)
  await editAll({ place: 'Cafe' }, quiet)
  valued(await cancelEvent(olga, first, 'Snow.', quiet))
  valued(await restoreEvent(olga, first, quiet))
  valued(await endSeries(olga, id, { reason: 'Never mind.', ...quiet }))
  expect(await outbox()).toMatchObject([{ kind: 'event-announced' }])
})

it.each(['before the change', 'before the email'])('leaves out people who answered or left %s', async (when) => {
  const { olga, first, editOne, sue, members } = await announced('Ana', 'Bo', 'Cy', 'Di', 'Ed')
  const [ana, bo, cy, di, ed] = members
  if (!ana || !bo || !cy || !di || !ed) throw new Error('Members are missing.')
  if (when === 'before the email') await editOne(first, earlier)
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, first))
  valued(await cancelRsvpAsMember(bo, first))
  valued(await unsubscribe(tokenIn((await mailbox(cy.email))[0], 'unsubscribe')))
  valued(await blockPerson(olga, di.id))
  valued(await removeSubscriber(olga, (await db().subscription.findUniqueOrThrow({ where: { email: ed.email } })).id))
  if (when === 'before the change') await editOne(first, earlier)
  expect(await told()).toEqual([sue.email])
})

it('sends someone with a role only the email about their role', async () => {
  const { first, editOne, sue, members } = await announced('Sam')
  await db().eventRole.createMany({
    data: members.map(({ id }) => ({ eventId: first, personId: id, role: 'speaker' })),
  })
  await editOne(first, earlier)
  expect(await told()).toEqual([sue.email])
  expect(await outbox('role-news')).toHaveLength(1)
})

it('sends one email about a change to a series, also to someone who has a seat at another of its events', async () => {
  const { olga, id, second, editAll, sue, members } = await announced('Ana')
  const [ana = olga] = members
  valued(await rsvpAsMember(ana, second))
  valued(await announceEvent(olga, second))
  await runDueJobs()
  const plan = valued(await previewSeriesEdit(olga, id, seriesInput({ startTime: '17:00' })))
  expect(plan).toMatchObject({ emails: 1, confirmation: { invited: { count: 2 } } })
  await editAll({ startTime: '17:00' })
  expect((await lastTo(sue)).words).toMatch(/^Changed: Coffee Chat\n(?:.*\/invitation\/){2}.*Unsubscribe.*you asked/s)
  expect((await lastTo(ana)).words).toMatch(/^Changed: Coffee Chat\n.*\/invitation\/.*\/rsvp\/.*Unsubscribe/s)
  const end = { reason: 'We’re moving away.' }
  expect(valued(await previewSeriesEnd(olga, id, end)).invited?.count).toBe(2)
  valued(await endSeries(olga, id, end))
  expect((await lastTo(sue)).words).toMatch(/^Canceled: Coffee Chat\n.*moving away/s)
  expect(await mailbox(sue.email)).toHaveLength(4)
})

it('counts a message to subscribers as an invitation', async () => {
  const { olga, first, editOne } = await threeEvents()
  const sue = await aSubscriber('sue')
  const text = { id: newId(), eventId: first, subject: 'Come', markdown: 'Bring a mug.', intent: 'send' }
  valued(await saveOrSendMessage(olga, messageBody.parse({ ...text, subscribers: true })))
  await runDueJobs()
  await db().subscription.update({
    where: { id: (await aSubscriber('late')).id },
    data: { confirmedAt: '2098-01-01T00:00:00Z' },
  })
  expect(codeOf(await unpublishEvent(olga, first))).toBe('people-come')
  await editOne(first, earlier)
  expect(await told()).toEqual([sue.email])
})

it('refuses to move their event into the past', async () => {
  const { olga, first, requestFor } = await announced()
  const { revision, input } = await requestFor(first, { date: '2020-01-08' })
  expect(await editEvent(olga, first, revision, input)).toMatchObject({
    failure: { fields: { date: [expect.stringContaining('were invited')] } },
  })
})
