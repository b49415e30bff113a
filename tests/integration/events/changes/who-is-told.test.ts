import { expect, it } from 'vitest'
import { getOutdatedMails, previewEditOrStatusChange } from '#domains/events/changes/queries'
import { needsConfirmation } from '#domains/events/changes/rules-needs-confirmation'
import type { Choices } from '#domains/events/changes/schema'
import {
  cancelEvent,
  createEvent,
  deleteDraft,
  editEvent,
  publishEvent,
  restoreEvent,
  unpublishEvent,
} from '#domains/events/edit/commands'
import { queueMessageMails, saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import type { SeatChoices } from '#domains/events/seats-and-waitlist/commands-seat-or-waitlist'
import { saveVenue } from '#domains/events/venue/venue'
import { queueWebhookDeliveries } from '#domains/organize/commands-webhooks'
import { workers } from '#domains/wire'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import type { Tasks } from '#lib/jobs/queue'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, codeOf, day, fromNow, hour, rsvpsOf, valued } from '#tests/support/community/factories'

/** An hour that starts this many ms from now. */
function startingIn(ms: number) {
  const [start, end] = [fromNow(ms).toISOString(), fromNow(ms + hour).toISOString()]
  return { date: start.slice(0, 10), startTime: start.slice(11, 16), endTime: end.slice(11, 16), timeZone: 'UTC' }
}

async function published(fields: object = {}) {
  const olga = await aMember('Olga', 'organizer')
  let typed = { title: 'Tea', mode: 'in-person', place: '12 Main Street', ...startingIn(20 * day), ...fields }
  const { id } = valued(await createEvent(olga, eventBody.parse(typed)))
  valued(await publishEvent(olga, id))
  const read = () => db().event.findUniqueOrThrow({ where: { id } })
  return {
    olga,
    id,
    read,
    preview: async (change: object) =>
      valued(
        await previewEditOrStatusChange(olga, id, {
          action: 'edit',
          revision: (await read()).revision,
          input: eventBody.parse({ ...typed, ...change }),
        }),
      ),
    edit: async (change: object, choices?: Choices) => {
      typed = { ...typed, ...change }
      valued(await editEvent(olga, id, (await read()).revision, eventBody.parse(typed), choices))
    },
    guest: async (name: string, wish: SeatChoices = {}) => {
      const member = await aMember(name)
      valued(await rsvpAsMember(member, id, wish))
      await deliver()
      return member
    },
    statuses: async () => (await rsvpsOf(await read())).map(({ status }) => status),
  }
}

async function lastTo({ email }: { email: string }): Promise<string> {
  await deliver()
  const [mail] = await mailbox(email)
  return `${mail?.subject}\n${mail?.text}`
}

it('tells people with a role but no seat of a move, a cancellation and a restore, without the door code', async () => {
  const { olga, id, edit, preview } = await published()
  valued(await saveVenue(olga, { id, doorCode: 'DOOR-4711' }))
  const [sam, invited] = [await aMember('Sam'), { email: 'mo@example.org' }]
  await db().eventRole.createMany({
    data: ['speaker', 'host'].map((role) => ({ eventId: id, personId: sam.id, role })),
  })
  await db().moderatorInvitation.create({ data: { eventId: id, ...invited } })
  expect((await preview(startingIn(22 * day))).readers).toBe('2 people with a role')
  for (const [step, news] of [
    [() => edit(startingIn(22 * day), { note: 'The room was taken.' }), /^Changed.*New time.*The room was taken/s],
    [() => cancelEvent(olga, id, 'Snow.'), /^Canceled.*Snow/s],
    [() => restoreEvent(olga, id), /^Back on/],
    [() => unpublishEvent(olga, id), /^On hold/],
    [() => deleteDraft(olga, id), /^Canceled.*won’t take place/s],
  ] as const) {
    await step()
    for (const reader of [sam, invited]) {
      expect(await lastTo(reader)).toMatch(news)
      expect(await lastTo(reader)).not.toContain('DOOR-4711')
    }
  }
  expect(await mailbox(sam.email)).toHaveLength(5)
})

it('tells a moderator of a cancellation although their RSVP ends before that email goes out', async () => {
  const { olga, id, guest } = await published()
  const eli = await guest('Eli')
  await db().eventModerator.create({ data: { eventId: id, personId: eli.id } })
  valued(await cancelEvent(olga, id, 'Snow.'))
  valued(await cancelRsvpAsMember(eli, id))
  await deliver()
  expect((await mailbox(eli.email)).map(({ subject }) => subject)).toContain('Canceled: Tea')
})

it('asks whether a place is the same, and keeps its door code only then', async () => {
  const { olga, id, edit, preview, guest } = await published()
  valued(await saveVenue(olga, { id, doorCode: 'DOOR-4711' }))
  const ana = await guest('Ana')
  expect((await preview({ place: 'The bakery' })).place).toEqual({ from: '12 Main Street', to: 'The bakery' })
  await edit({ place: '12 Main St' }, { samePlace: true })
  expect(await lastTo(ana)).toMatch(/^Changed.*DOOR-4711/s)
  await edit({ place: '120 Main St' })
  expect(await lastTo(ana)).not.toContain('DOOR-4711')
})

it('emails no one if the organizer says so, except people who get a seat', async () => {
  const { edit, guest, preview } = await published({ capacity: 1 })
  const [ana, bo] = [await guest('Ana'), await guest('Bo')]
  expect(needsConfirmation(await preview({ summary: 'Only words.' }))).toBe(false)
  await edit({ place: '12 Main St', capacity: 2 }, { emailGuests: false })
  expect(await lastTo(ana)).toMatch(/^Your seat is saved/)
  expect(await lastTo(bo)).toMatch(/^You got a seat/)
})

it('puts online guests who do not fit into the room behind those who waited for it', async () => {
  const { olga, id, edit, guest, preview, statuses } = await published({ mode: 'hybrid', capacity: 1, onlineSeats: 9 })
  valued(await saveVenue(olga, { id, doorCode: 'DOOR-4711' }))
  await guest('Ana', { mode: 'online' })
  const bo = await guest('Bo', { mode: 'online' })
  for (const name of ['Cy', 'Di']) await guest(name, { mode: 'in-person' })
  const change = { mode: 'in-person', capacity: 3 }
  expect((await preview(change)).effects).toEqual([
    '1 RSVP no longer fits and moves to the waitlist.',
    '1 waiting RSVP gets a seat, or an offer on the last day.',
  ])
  await edit(change, { emailGuests: false })
  expect(await statuses()).toEqual(['going', 'waitlisted', 'going', 'going'])
  expect(await lastTo(bo)).toMatch(/^You’re on the waitlist(?!.*DOOR-4711)/s)
  expect(await invitations(bo.email)).toMatchObject([{ method: 'REQUEST' }, { method: 'CANCEL', sequence: 1 }])
})

it('tells online guests that they can come in person now, and of a new passcode', async () => {
  const { edit, guest } = await published({ mode: 'online' })
  const ana = await guest('Ana')
  await edit({ mode: 'hybrid', separateSeats: true })
  expect(await lastTo(ana)).toContain('You can now choose to join in person or online.')
  await edit({ joinDetails: 'Passcode: latte' })
  expect(await lastTo(ana)).toContain('Passcode: latte')
})

it('says what changed while the event was canceled', async () => {
  const { olga, id, edit, guest } = await published({ capacity: 1 })
  const guests = [await guest('Ana'), await guest('Bo')]
  valued(await cancelEvent(olga, id, 'Snow.'))
  await edit(startingIn(27 * day))
  valued(await restoreEvent(olga, id))
  for (const reader of guests) expect(await lastTo(reader)).toMatch(/^Back on.*New time: .*It was: /s)
})

it('reports a seat first if an edit overtakes that email', async () => {
  const { id, edit, guest } = await published({ capacity: 1 })
  const [ana, bo] = [await guest('Ana'), await guest('Bo')]
  valued(await cancelRsvpAsMember(ana, id))
  await edit({ title: 'Coffee' })
  expect(await lastTo(bo)).toMatch(/^You got a seat: Coffee.*You have a seat now.*The title changed/s)
})

it('ends an offer 2 hours before the start, and gives the seat if that has passed', async () => {
  const { id, edit, guest, read } = await published({ ...startingIn(8 * hour), capacity: 1 })
  const [ana, bo] = [await guest('Ana'), await guest('Bo')]
  valued(await cancelRsvpAsMember(ana, id))
  const rsvp = () => db().rsvp.findFirstOrThrow({ where: { personId: bo.id } })
  await edit(startingIn(2.5 * hour))
  expect(Number((await rsvp()).offeredUntil)).toBe(+(await read()).startsAt - 2 * hour)
  await deliver()
  // Its email has promised a seat, so a later start must not let it expire.
  await edit(startingIn(9 * hour))
  expect(Number((await rsvp()).offeredUntil)).toBe(+(await read()).startsAt - 2 * hour)
  await deliver()
  await edit(startingIn(hour))
  expect(await rsvp()).toMatchObject({ status: 'going', offeredUntil: null })
  expect(await lastTo(bo)).not.toContain('We can’t hold the seat')
})

it('withdraws an offer if the new start has passed', async () => {
  const { id, edit, guest } = await published({ ...startingIn(8 * hour), capacity: 1 })
  const [ana, bo] = [await guest('Ana'), await guest('Bo')]
  valued(await cancelRsvpAsMember(ana, id))
  await deliver()

  await edit(startingIn(-hour / 4))
  const rsvp = await db().rsvp.findFirstOrThrow({ where: { personId: bo.id } })
  expect(rsvp).toMatchObject({ status: 'waitlisted', offeredUntil: null })
  expect(await lastTo(bo)).toContain('We can’t hold the seat')
})

it('stops looking at an offer that was open while the site was down until after the end', async () => {
  const { id, guest } = await published({ ...startingIn(8 * hour), capacity: 1 })
  const [ana] = [await guest('Ana'), await guest('Bo')]
  valued(await cancelRsvpAsMember(ana, id))
  await db().event.updateMany({ data: { startsAt: fromNow(-day), endsAt: fromNow(hour - day) } })
  await db().$executeRaw`DELETE FROM graphile_worker._private_jobs`
  await workers['reconcile-seats']({ eventId: id }, { attempt: 1, last: false })
  expect(await db().$queryRaw`SELECT id FROM graphile_worker.jobs`).toEqual([])
})

const message = (eventId: string, change: object = {}) =>
  messageBody.parse({
    id: newId(),
    eventId,
    subject: 'See you',
    markdown: 'Room 1',
    going: 'on',
    intent: 'send',
    ...change,
  })

it('takes scheduled messages, the thank-you, reminders and webhooks along when it moves', async () => {
  const { olga, id, edit, guest, preview, read } = await published()
  await guest('Ana')
  valued(await saveOrSendMessage(olga, message(id, { date: startingIn(19 * day).date, time: '09:00' })))
  await db().notes.create({
    data: { eventId: id, markdown: 'Notes', tree: {}, status: 'published', publishedAt: new Date() },
  })
  await db().webhook.create({ data: { id: newId(), url: 'https://hooks.example.org', kinds: ['event.changed'] } })
  await db().rsvp.updateMany({ data: { weekReminder: (await read()).startsAt } })
  expect((await preview(startingIn(50 * day))).effects).toEqual([
    'Guests are reminded again before the new date.',
    'Your scheduled message “See you” becomes a draft.',
    'The thank-you with the notes goes out after the new end.',
    'Your webhooks get a message.',
  ])
  await edit(startingIn(50 * day))
  expect(await db().guestMessage.findMany()).toMatchObject([{ sendAt: null }])
  const jobs = await db().$queryRaw<{ key: string; run_at: Date; payload: Tasks['tell-webhooks'] }[]>`
    SELECT key, run_at, payload FROM graphile_worker._private_jobs`
  expect(jobs.find(({ key }) => key === `thanks:${id}`)?.run_at).toEqual((await read()).endsAt)
  for (const { payload } of jobs) if (payload.kind === 'event.changed') await queueWebhookDeliveries(payload)
  expect(await db().webhookDelivery.findMany()).toMatchObject([{ body: expect.stringContaining('Updated: Tea') }])
})

it.each([
  [{ place: '9 Elm Road' }, {}, 1],
  [{ mode: 'hybrid' }, {}, 1],
  [{ place: '12 Main St.' }, { samePlace: true }, 0],
  [{ title: 'Green tea' }, {}, 0],
])('stops a scheduled message for a new place or format: %j %j', async (change, choices, drafts) => {
  const { olga, id, edit, guest } = await published()
  await guest('Ana')
  valued(await saveOrSendMessage(olga, message(id, { date: startingIn(19 * day).date, time: '09:00' })))

  await edit(change, choices)

  expect(await db().guestMessage.count({ where: { sendAt: null } })).toBe(drafts)
})

it('drops emails that were meant for before the end, and lists them', async () => {
  const { olga, id } = await published()
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, id))
  const written = message(id)
  valued(await saveOrSendMessage(olga, written))
  await db().guestMessage.updateMany({ data: { sendAt: fromNow(-2 * day) } })
  await db().event.updateMany({ data: { startsAt: fromNow(-day), endsAt: fromNow(hour - day) } })
  await queueMessageMails(written.id)
  await deliver()
  expect(await mailbox(ana.email)).toEqual([])
  expect(await getOutdatedMails(olga, id)).toEqual([
    { kind: 'guest-message', count: 1 },
    { kind: 'rsvp-confirmed', count: 1 },
  ])
  expect(await getOutdatedMails(ana, id)).toEqual([])
})

it('refuses stale saves of a message and a place', async () => {
  const { olga, id, edit, guest } = await published()
  await guest('Ana')
  const scheduled = message(id, { date: startingIn(19 * day).date, time: '09:00' })
  for (const _press of [1, 2]) valued(await saveOrSendMessage(olga, scheduled))
  for (const change of [
    { markdown: 'Room 2' },
    { subject: 'Hi' },
    { waitlist: true },
    { date: undefined, time: undefined },
  ])
    expect(codeOf(await saveOrSendMessage(olga, { ...scheduled, ...change }))).toBe('message-sent')

  const form = { id, place: '12 Main Street', revision: 0 }
  const saves = await Promise.all(['1', '2'].map((doorCode) => saveVenue(olga, { ...form, doorCode })))
  expect(saves.map(codeOf).sort()).toEqual(['edited-meanwhile', 'ok'])
  await edit({ place: 'Library' })
  expect(codeOf(await saveVenue(olga, { ...form, doorCode: '3' }))).toBe('edited-meanwhile')
})
