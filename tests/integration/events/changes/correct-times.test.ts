import { expect, it } from 'vitest'
import { correctEventTimes } from '#domains/events/changes/commands-correct-times'
import { cancelEvent, editEvent, restoreEvent } from '#domains/events/edit/commands'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { enqueueThankYouJob } from '#domains/events/notes-recipients/store-schedule'
import { updateOrganizerCalendars } from '#domains/events/reminders/commands-organizers'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { sendSeatOffers } from '#domains/events/seats-and-waitlist/commands'
import { enqueueMails } from '#domains/mail/outbox'
import { ensureInitialData } from '#lib/cli/serve/initial-data'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { enqueueJob } from '#lib/jobs/queue'
import { zoneRulesVersion } from '#lib/time/zone-rules'
import { deliver, jobs, mailbox, outbox } from '#tests/integration/support/mails'
import { aWebhook, aWeeklySeries } from '#tests/integration/support/webhooks'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, hour, rsvpsOf, valued } from '#tests/support/community/factories'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('could not correct the time of an event')

const minute = 60_000
const shifted = (at: Date, ms: number) => new Date(+at + ms)
const reread = ({ id }: Event) => db().event.findUniqueOrThrow({ where: { id } })

/** January 20, 6 to 7 PM in Vancouver. */
const right = { startsAt: new Date('2099-01-21T01:00Z'), endsAt: new Date('2099-01-21T02:00Z') }

function aLateEvent(change: Parameters<typeof anEvent>[0] = {}, lateMs = hour) {
  const stored = { startsAt: shifted(right.startsAt, lateMs), endsAt: shifted(right.endsAt, lateMs) }
  return anEvent({ date: '2099-01-20', timeZone: 'America/Vancouver', ...stored, ...change })
}

/** An event of an hour that truly starts in `inMs`. */
function aLateEventIn(inMs: number, lateMs: number) {
  const start = new Date(Math.floor(Date.now() / minute) * minute + inMs)
  const timeOf = (at: Date) => at.toISOString().slice(11, 16)
  return anEvent({
    date: start.toISOString().slice(0, 10),
    startTime: timeOf(start),
    endTime: timeOf(shifted(start, hour)),
    timeZone: 'UTC',
    startsAt: shifted(start, lateMs),
    endsAt: shifted(start, hour + lateMs),
  })
}

async function aGuest(name: string, ...events: Event[]) {
  const guest = await aMember(name)
  for (const { id } of events) valued(await rsvpAsMember(guest, id, { timeZone: 'Europe/Berlin' }))
  await deliver()
  return guest
}

async function lastText({ email }: { email: string }) {
  await deliver()
  return (await mailbox(email))[0]?.text.replace(/\s/g, ' ')
}

async function aLateSeries() {
  const olga = await aMember('Olga', 'organizer')
  const { dates } = await aWeeklySeries(olga, { from: '2099-01-01', timeZone: 'America/Vancouver' })
  await db().$executeRaw`UPDATE "Event" SET "startsAt" = "startsAt" + '1 hour', "endsAt" = "endsAt" + '1 hour'`
  return { olga, dates }
}

/** A message to the guests with a seat, and its job. */
async function aScheduledMessage({ id: eventId }: Event, sendAt: Date) {
  const text = { subject: 'Mugs', markdown: '', tree: { type: 'root', children: [] }, audience: ['going'] }
  const updatedAt = shifted(new Date(), -day)
  const message = await db().guestMessage.create({ data: { id: newId(), eventId, ...text, sendAt, updatedAt } })

  await enqueueJob(db(), 'send-message', { messageId: message.id }, { key: `message:${message.id}`, runAt: sendAt })
  return message
}

const messageJobs = () =>
  db().$queryRaw`SELECT run_at FROM graphile_worker.jobs WHERE task_identifier = 'send-message' ORDER BY id`
const messageMails = async () => (await outbox()).filter(({ kind }) => kind === 'guest-message')

it('corrects once with two servers, and emails only those who have an invite', async () => {
  const event = await aLateEvent({ capacity: 2 })
  const ana = await aGuest('Ana', event)
  const imported = await aGuest('Bo', event)
  await db().rsvp.updateMany({ where: { personId: imported.id }, data: { sequence: -1 } })
  await aGuest('Waiting', event)
  const known = (await outbox()).length

  await Promise.all([correctEventTimes(), correctEventTimes()])

  expect(await reread(event)).toMatchObject({ ...right, overAt: right.endsAt, sequence: 1, revision: 0 })
  expect((await outbox()).slice(known)).toMatchObject([{ recipient: ana.email }])
  const text = await lastText(ana)
  expect(text).toMatch(/clock rules.*6:00 – 7:00 PM.*Your time.*2:00/)
  expect(text).not.toContain('It was')
  expect(JSON.stringify((await mailbox(ana.email))[0])).toContain('SEQUENCE:1')
})

it('corrects at a start', async () => {
  const event = await aLateEvent()
  await ensureInitialData({ ...env(), mode: 'production' })
  expect(await reread(event)).toMatchObject(right)
})

it.each(['tell-of-restore', 'extend-series'] as const)('corrects in the job %s', async (task) => {
  const event = await aLateEvent()

  await enqueueJob(db(), task, {})
  await runDueJobs()

  expect(await reread(event)).toMatchObject(right)
})

it('only stores the version on an unaffected site', async () => {
  const event = await aLateEvent({}, 0)
  await aGuest('Ana', event)
  const before = [await reread(event), await jobs()]

  await correctEventTimes()

  expect([await reread(event), await jobs()]).toEqual(before)
  expect(await db().zoneRules.findMany()).toMatchObject([{ version: zoneRulesVersion }])
})

it.each([
  ['2020a', zoneRulesVersion, 1],
  [zoneRulesVersion, zoneRulesVersion, 1],
  ['2999a', '2999a', 0],
])('after rules %s, stores %s and makes %i corrections', async (version, stored, sequence) => {
  const event = await aLateEvent()
  await db().zoneRules.create({ data: { version } })

  await correctEventTimes()

  expect(await reread(event)).toMatchObject({ sequence })
  expect(await db().zoneRules.findMany()).toMatchObject([{ version: stored }])
})

it('sends a guest and the organizer one email for a series', async () => {
  const { olga, dates } = await aLateSeries()
  await db().person.update({ where: { id: olga.id }, data: { timeZone: 'Asia/Tokyo' } })
  await updateOrganizerCalendars()
  const invite = await db().organizerInvite.findFirstOrThrow()
  await db().organizerInvite.create({ data: { ...invite, eventId: dates[1]?.id ?? '', uid: 'second' } })
  const ana = await aGuest('Ana', ...dates)
  const known = (await outbox()).length

  await correctEventTimes()
  await updateOrganizerCalendars()

  expect((await outbox()).slice(known)).toHaveLength(2)
  expect((await lastText(ana))?.match(/Your time/g)).toHaveLength(4)
  expect((await lastText(olga))?.match(/Your time/g)).toHaveLength(2)
  expect(await lastText(ana)).toContain('clock rules')
  expect(await db().organizerInvite.count({ where: { sequence: 1, startsAt: dates[0].startsAt } })).toBe(1)
})

it.each([1, 4])('still reports an edit whose email was waiting, to a guest of %i dates', async (count) => {
  const { olga, dates } = await aLateSeries()
  const ana = await aGuest('Ana', ...dates.slice(0, count))
  valued(await editEvent(olga, dates[0].id, undefined, { place: 'Garden' }))

  await correctEventTimes()

  expect(await lastText(ana)).toContain('The place changed.')
  expect(await lastText(ana)).toContain('clock rules')
})

it('keeps sent messages, check-ins, sent reminders and the seat that an offer promised', async () => {
  const event = await aLateEvent({ capacity: 1 }, -hour)
  const ana = await aGuest('Ana', event)
  const bo = await aGuest('Bo', event)
  const cameAt = new Date()
  await db().rsvp.updateMany({ where: { personId: ana.id }, data: { cameAt, hourReminder: event.startsAt } })
  const waiting = await db().rsvp.findFirstOrThrow({ where: { personId: bo.id } })
  await sendSeatOffers(db(), [waiting.id], shifted(event.startsAt, -2 * hour), (mails) => enqueueMails(db(), mails))
  const text = { subject: 'Mugs', markdown: '', tree: {}, onRsvpPage: true, sendAt: cameAt, finishedAt: cameAt }
  const message = await db().guestMessage.create({ data: { id: newId(), eventId: event.id, ...text } })

  await correctEventTimes()

  expect(await rsvpsOf(event)).toMatchObject([
    { status: 'going', cameAt, hourReminder: right.startsAt, dayReminder: null },
    { status: 'waitlisted', offeredUntil: shifted(right.startsAt, -2 * hour) },
  ])
  expect(await lastText(bo)).toContain('Accept by')
  expect(await db().guestMessage.findMany()).toEqual([message])
})

it.each([
  ['published', hour],
  ['published', -hour],
  ['cancelled', hour],
  ['draft', hour],
] as const)(
  'moves a scheduled message and its job once, with a %s event that is %i ms late',
  async (status, lateMs) => {
    const event = await aLateEvent({ status }, lateMs)
    const message = await aScheduledMessage(event, shifted(event.startsAt, -30 * minute))

    await Promise.all([correctEventTimes(), correctEventTimes()])

    const sendAt = shifted(right.startsAt, -30 * minute)
    expect(await db().guestMessage.findMany()).toEqual([{ ...message, sendAt }])
    expect(await messageJobs()).toEqual([{ run_at: sendAt }])
  },
)

it.each([
  ['sends a message at once whose new time has passed', 30 * minute, hour, 1],
  ['holds a message that came due too early while the site was down', -30 * minute, -hour, 0],
])('%s', async (_name, dueInMs, lateMs, count) => {
  const event = await aLateEvent({}, lateMs)
  await aGuest('Ana', event)
  await aScheduledMessage(event, shifted(new Date(), dueInMs))

  await correctEventTimes()
  await runDueJobs()

  expect(await messageMails()).toHaveLength(count)
})

it('leaves a draft, a message that is going out, one to send now, and one of another event', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await aLateEvent({}, -hour)
  await aGuest('Ana', event)
  const text = { eventId: event.id, subject: 'Mugs', markdown: 'Bring one.', going: true }
  for (const intent of ['save', 'send'])
    valued(await saveOrSendMessage(olga, messageBody.parse({ ...text, id: newId(), intent })))
  const { id } = await aScheduledMessage(event, shifted(new Date(), -minute))
  await db().guestMessage.update({ where: { id }, data: { reached: 'ana@example.org' } })
  await aScheduledMessage(await aLateEvent({}, 0), right.startsAt)
  const read = async () => [await db().guestMessage.findMany({ orderBy: { id: 'asc' } }), await messageJobs()]
  const before = await read()

  await correctEventTimes()

  expect(await reread(event)).toMatchObject(right)
  expect(await read()).toEqual(before)
})

it('moves a scheduled thank-you', async () => {
  const event = await aLateEvent()
  await enqueueThankYouJob(db(), event.id, event.overAt)

  await correctEventTimes()
  await runDueJobs()

  expect(await db().$queryRaw`SELECT run_at FROM graphile_worker.jobs`).toEqual([{ run_at: right.endsAt }])
})

it('tells programs of a public event, and chats nothing', async () => {
  await aLateEvent()
  const draft = await aLateEvent({ status: 'draft' })
  const program = await aWebhook('standard')
  const chat = await aWebhook('text')

  await correctEventTimes()

  expect(await reread(draft)).toMatchObject(right)
  expect(await program.bodies()).toMatchObject([{ type: 'event.changed' }])
  expect(await chat.bodies()).toEqual([])
})

it('corrects a canceled event silently, and restores it without a new time', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await aLateEvent()
  const ana = await aGuest('Ana', event)
  valued(await cancelEvent(olga, event.id, 'Snow'))
  const known = await outbox()

  await correctEventTimes()

  expect(await outbox()).toEqual(known)
  expect(await reread(event)).toMatchObject(right)
  expect(await lastText(ana)).toContain('This event is canceled.')
  valued(await restoreEvent(olga, event.id))
  expect(await lastText(ana)).not.toContain('It was')
})

it('keeps how long a past event ran over', async () => {
  const event = await aLateEventIn(-day, hour)
  const closedAt = shifted(event.startsAt, 10 * minute)
  await db().board.create({
    data: { id: event.id, stage: 'closed', closedAt, votesEach: 3, votesHidden: true, earlyVoting: false },
  })

  await correctEventTimes()

  expect(await reread(event)).toMatchObject({ endsAt: event.startsAt, overAt: closedAt })
})

it.each([
  ['has just ended', -121 * minute],
  ['should have begun', -10 * minute],
])('corrects an event that %s', async (_state, inMs) => {
  const event = await aLateEventIn(inMs, hour)

  await correctEventTimes()

  expect(await reread(event)).toMatchObject({ startsAt: shifted(event.startsAt, -hour) })
})

it('leaves a live event, also when it is saved', async () => {
  const event = await aLateEventIn(-90 * minute, hour)

  await correctEventTimes()
  valued(await editEvent(await aMember('Olga', 'organizer'), event.id, undefined, { summary: 'Bring a mug.' }))

  expect(await reread(event)).toMatchObject({ startsAt: event.startsAt, endsAt: event.endsAt, sequence: 0 })
})

it('corrects an event over midnight, and keeps the length of one without a time', async () => {
  const night = await aLateEvent({ endTime: '01:00', endsAt: new Date('2099-01-21T09:00Z') })
  const stored = { startsAt: new Date('2099-01-20T08:00Z'), endsAt: new Date('2099-01-23T07:59Z') }
  const days = await aLateEvent({ startTime: null, endTime: null, ...stored })

  await correctEventTimes()

  expect(await reread(night)).toMatchObject({ startsAt: right.startsAt, endsAt: new Date('2099-01-21T08:00Z') })
  expect(await reread(days)).toMatchObject({
    startsAt: shifted(stored.startsAt, -hour),
    endsAt: shifted(stored.endsAt, -hour),
  })
})

it('leaves a skipped time, an unknown zone and a difference of days, and corrects the rest', async () => {
  const stored = { startsAt: new Date('2024-03-10T09:30Z'), endsAt: new Date('2024-03-10T12:00Z') }
  const left = [
    await aLateEvent({ date: '2024-03-10', startTime: '02:30', endTime: '04:00', ...stored }),
    await aLateEvent({ timeZone: 'Mars/Olympus' }),
    await aLateEvent({}, 2 * day),
  ]
  const event = await aLateEvent()

  await correctEventTimes()

  expect(await Promise.all(left.map(reread))).toEqual(left)
  expect(await reread(event)).toMatchObject(right)
})
