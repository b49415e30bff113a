import { expect, it } from 'vitest'
import { listAllGuests } from '#domains/events/guests/store'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { sendDueInvitationsAndReminders, setReminderEnabled } from '#domains/events/reminders/commands'
import { getRegularsSkipDayReminder, getReminders } from '#domains/events/reminders/queries'
import { assignRole, removeRole } from '#domains/events/roles/commands-assign'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { createSeries } from '#domains/events/series/commands'
import { saveVenue } from '#domains/events/venue/venue'
import { enqueueMail } from '#domains/mail/outbox'
import { createSite } from '#domains/site/store'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { deliver, mailbox, queued, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, codeOf, day, fromNow, hour, linkOf, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const startingIn = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })

/** Saves a seat that was confirmed this long ago. */
async function aSeat(name: string, event: Event, ago = 20 * day, zone?: string) {
  const guest = await aMember(name)
  valued(await rsvpAsMember(guest, event.id))
  const rsvp = await db().rsvp.findFirstOrThrow({ where: { eventId: event.id, personId: guest.id } })
  if (zone) await db().rsvp.update({ where: { id: rsvp.id }, data: { timeZone: zone } })
  const at = fromNow(-ago)
  await db().outgoingMail.updateMany({ where: { recipient: guest.email }, data: { createdAt: at, sentAt: at } })
  return { ...guest, rsvpId: rsvp.id, link: linkOf(event, rsvp.id, guest.email) }
}

const reminded = async () => (await queued()).filter((mail) => mail.startsWith('event-reminder'))
const move = (event: Event, ms: number) => db().event.update({ where: { id: event.id }, data: startingIn(ms) })

it('reminds guests a week and a day before, once, however many workers run', async () => {
  const event = await anEvent(startingIn(7 * day + hour))
  await aSeat('Ana', event)
  await sendDueInvitationsAndReminders()
  expect(await reminded()).toEqual([])
  await move(event, 7 * day - hour)
  await Promise.all([
    sendDueInvitationsAndReminders(),
    sendDueInvitationsAndReminders(),
    sendDueInvitationsAndReminders(),
  ])
  await sendDueInvitationsAndReminders()
  expect(await reminded()).toEqual(['event-reminder ana@example.org'])
  await deliver()
  await move(event, 23 * hour)
  await Promise.all([sendDueInvitationsAndReminders(), sendDueInvitationsAndReminders()])
  expect(await reminded()).toHaveLength(2)
  await deliver()
  expect((await mailbox('ana@example.org')).map(({ subject }) => subject)).toEqual([
    'Still coming? Coffee Chat',
    'Coming up: Coffee Chat',
  ])
})

/** Tomorrow's date of a weekly online series without a seat limit. Ana is its regular. */
async function aWeeklyCall() {
  const olga = await aMember('Olga', 'organizer')
  const { id: seriesId } = valued(await createSeries(olga, seriesInput({ repeat: 'weekly', ahead: '1' })))
  const call = { mode: 'online', joinUrl: 'https://call.example.org/room', capacity: null } as const
  const event = await anEvent({ ...startingIn(20 * hour), ...call, seriesId })
  const ana = await aSeat('Ana', event)
  await db().seriesRegular.create({ data: { seriesId, personId: ana.id } })
  return { olga, event, ana }
}

it('reminds a regular of a weekly call only an hour before, and still sends the calendar invite', async () => {
  const { olga, event, ana } = await aWeeklyCall()
  await aSeat('Bo', event)
  await sendDueInvitationsAndReminders()
  expect(await reminded()).toEqual(['event-reminder bo@example.org'])
  expect(await getRegularsSkipDayReminder(olga, event.id)).toBe(true)
  expect(await getRegularsSkipDayReminder(olga, null)).toBe(true)

  await db().rsvp.update({ where: { id: ana.rsvpId }, data: { invitationDue: true, sequence: -1 } })
  await sendDueInvitationsAndReminders()
  await deliver()
  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-day) } })
  await move(event, hour / 2)
  await sendDueInvitationsAndReminders()
  await deliver()

  const text = expect.stringContaining('/j/')
  expect(await mailbox(ana.email)).toMatchObject([{ subject: 'Starting soon: Coffee Chat', text }, { text }])
})

it.each<[string, () => Promise<unknown>]>([
  ['seats are limited', () => db().event.updateMany({ data: { capacity: 20 } })],
  ['the date has a room', () => db().event.updateMany({ data: { mode: 'hybrid', place: 'Back room' } })],
  ['it is every other week', () => db().series.updateMany({ data: { rule: 'FREQ=WEEKLY;INTERVAL=2;BYDAY=TU' } })],
  ['the date has no last reminder', () => db().event.updateMany({ data: { mutedReminders: ['hour'] } })],
  [
    'the site has no last reminder',
    async () => {
      await createSite(db(), { name: 'Tea Club', stage: 'ready' })
      await db().site.updateMany({ data: { mutedReminders: ['hour'] } })
    },
  ],
])('reminds a regular a day before if %s', async (_, change) => {
  const { olga, event } = await aWeeklyCall()
  await change()
  await sendDueInvitationsAndReminders()
  expect(await reminded()).toEqual(['event-reminder ana@example.org'])
  expect(await getRegularsSkipDayReminder(olga, event.id)).toBe(false)
})

it('follows an event that moves, without repeating itself', async () => {
  const event = await anEvent(startingIn(20 * hour))
  await aSeat('Ana', event)
  await sendDueInvitationsAndReminders()
  await deliver()
  for (const hours of [40, 20, 10]) {
    await move(event, hours * hour)
    await sendDueInvitationsAndReminders()
  }
  expect(await reminded()).toHaveLength(1)
})

it('asks “Still coming?” again if the event is postponed by a day or more', async () => {
  const event = await anEvent(startingIn(20 * hour))
  const ana = await aSeat('Ana', event)
  const olga = await aMember('Olga', 'organizer')
  const page = async () => valued(await getRsvpLinkPageData(visitor, ana.link))
  const kept = async () =>
    (await getReminders(olga, await db().event.findUniqueOrThrow({ where: { id: event.id } }))).kept
  /** A day later, when the event that was postponed is again 20 hours away. */
  const passDays = (days: number) =>
    db().$executeRaw`UPDATE "Rsvp" SET "dayReminder" = "dayReminder" - make_interval(days => ${days}::int),
      "keptAt" = "keptAt" - make_interval(days => ${days}::int)`
  await sendDueInvitationsAndReminders()
  for (const days of [1, 3]) {
    expect(await page()).toMatchObject({ asksStillComing: true })
    valued(await actByRsvpLink(visitor, ana.link, { action: 'keep' }, 'a test'))
    expect([await kept(), (await page()).asksStillComing]).toEqual([1, false])
    await passDays(days)
    expect([await kept(), (await page()).asksStillComing]).toEqual([0, false])
    await sendDueInvitationsAndReminders()
  }
  expect(await page()).toMatchObject({ asksStillComing: true })
  expect(await reminded()).toHaveLength(3)
})

it('sends a reminder later if the event moved away before it went out', async () => {
  const event = await anEvent(startingIn(20 * hour))
  await aSeat('Ana', event)
  await sendDueInvitationsAndReminders()
  await move(event, 3 * day)
  await deliver()
  expect(await mailbox('ana@example.org')).toEqual([])
  await move(event, 20 * hour)
  await sendDueInvitationsAndReminders()
  await deliver()
  expect(await mailbox('ana@example.org')).toHaveLength(1)
})

it('leaves out people who just got their seat, wait for one, or canceled, and events that are off', async () => {
  const event = await anEvent({ ...startingIn(20 * hour), capacity: 3 })
  await aSeat('Ana', event, hour)
  await aSeat('Bo', event)
  const cy = await aSeat('Cy', event)
  await aSeat('Di', event, 2 * day)
  valued(await cancelRsvpByLink(cy.link))
  await db().outgoingMail.updateMany({ data: { sentAt: new Date() } })
  for (const change of [{ status: 'cancelled' as const }, { status: 'draft' as const }, startingIn(1.5 * hour)]) {
    const other = await anEvent(startingIn(20 * hour))
    await aSeat(`Guest${newId().slice(0, 6)}`, other)
    await db().event.update({ where: { id: other.id }, data: change })
  }
  await sendDueInvitationsAndReminders()
  // Di got the seat that Cy gave back a moment ago.
  expect(await reminded()).toEqual(['event-reminder bo@example.org'])
})

it('reminds people who have a role but no seat, once, also moderators who have not signed in yet', async () => {
  const event = await anEvent({ ...startingIn(5 * day), place: 'Back room', mode: 'in-person' })
  const olga = await aMember('Olga', 'organizer')
  valued(await saveVenue(olga, { id: event.id, directions: 'Ring twice.', doorCode: 'tulip' }))
  const [mo, hana, sam] = [await aMember('Mo'), await aMember('Hana'), await aSeat('Sam', event)]
  for (const [role, { email }] of [
    ['moderator', mo],
    ['note-taker', mo],
    ['host', hana],
    ['speaker', sam],
    ['moderator', { email: 'new@example.org' }],
  ] as const)
    valued(await assignRole(olga, event.id, { role, email }))
  const told = async () => (await queued()).filter((mail) => /reminder/.test(mail))
  // They have just heard of it.
  await sendDueInvitationsAndReminders()
  expect(await told()).toEqual(['event-reminder sam@example.org'])
  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-20 * day) } })
  await Promise.all([sendDueInvitationsAndReminders(), sendDueInvitationsAndReminders()])
  await sendDueInvitationsAndReminders()
  const all = ['role-reminder hana@example.org', 'role-reminder mo@example.org', 'role-reminder new@example.org']
  expect((await told()).slice(1)).toEqual(all)
  await deliver()
  const [mail] = await mailbox(mo.email)
  expect(mail?.subject).toBe('Coming up: Coffee Chat')
  expect(mail?.text).toMatch(/You’re moderating and taking notes at this event\..*Door code: tulip.*Ring twice\./s)
  const [other] = await mailbox(hana.email)
  expect(other?.text).toMatch(/You’re hosting.*You don’t have a seat yet\./s)
  expect(other?.text).not.toContain('tulip')

  await move(event, 20 * hour)
  valued(await removeRole(olga, event.id, { role: 'host', personId: hana.id }))
  await sendDueInvitationsAndReminders()
  expect((await told()).filter((one) => one.startsWith('role'))).toHaveLength(5)
})

it('can be switched off for an event and for the site, by organizers', async () => {
  await db().site.create({
    data: { id: 1, name: 'Coffee', tagline: '', frequency: '', timeZone: 'Europe/Berlin', topics: [] },
  })
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent(startingIn(20 * hour))
  await aSeat('Ana', event)
  const off = { reminder: 'day', to: 'off' } as const
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(codeOf(await setReminderEnabled(actor, off))).toBe('organizers-only')
    expect((await getReminders(actor, event)).reminders).toEqual([])
  }
  expect(codeOf(await setReminderEnabled(olga, { ...off, id: newId() }))).toBe('no-such-event')
  const days = async () => {
    const fresh = await db().event.findUniqueOrThrow({ where: { id: event.id } })
    return (await getReminders(olga, fresh)).reminders[1]
  }
  for (const which of [{}, { id: event.id }]) {
    valued(await setReminderEnabled(olga, { ...off, ...which }))
    valued(await setReminderEnabled(olga, { ...off, ...which }))
    await sendDueInvitationsAndReminders()
    expect(await reminded()).toEqual([])
    expect(await days()).toMatchObject('id' in which ? { on: false } : { on: true, offForSite: true })
    valued(await setReminderEnabled(olga, { ...off, ...which, to: 'on' }))
  }
  await sendDueInvitationsAndReminders()
  expect(await reminded()).toHaveLength(1)
  expect(await days()).toMatchObject({ on: true, offForSite: false, sent: 1 })
})

it('asks “Still coming?” with times in both zones, and takes the answer from a button', async () => {
  const event = await anEvent(startingIn(20 * hour))
  const ana = await aSeat('Ana', event, 20 * day, 'Europe/Berlin')
  expect(valued(await getRsvpLinkPageData(visitor, ana.link)).asksStillComing).toBe(false)
  await sendDueInvitationsAndReminders()
  await deliver()
  const [mail] = await mailbox(ana.email)
  expect(mail?.text).toMatch(/PT\nYour time: .*\(Berlin\)/)
  expect(mail?.text.match(/\/rsvp\//g)).toHaveLength(1)
  const token = tokenIn(mail, 'rsvp')
  const page = async () => valued(await getRsvpLinkPageData(visitor, token))
  expect(await page()).toMatchObject({ state: 'going', asksStillComing: true })
  expect(await page()).toMatchObject({ asksStillComing: true })
  const keep = () => actByRsvpLink(visitor, token, { action: 'keep' }, 'a test')
  expect(await listAllGuests(event.id, visitor)).toMatchObject([{ stillComing: false }])
  valued(await keep())
  valued(await keep())
  expect(await listAllGuests(event.id, visitor)).toMatchObject([{ stillComing: true }])
  expect(await page()).toMatchObject({ state: 'going', asksStillComing: false })
  expect(await getReminders(await aMember('Olga', 'organizer'), event)).toMatchObject({
    kept: 1,
    reminders: [
      { reminder: 'week', over: true },
      { reminder: 'day', over: false },
      { reminder: 'thanks', over: false },
      { reminder: 'hour', over: false },
    ],
  })
  valued(await cancelRsvpByLink(token))
  expect(codeOf(await keep())).toBe('no-seat')
})

it.each([
  ['with a QR code', true],
  ['without a QR code', false],
])(
  'reminds an hour before with Join, or the board %s, also guests who got their seat that day',
  async (_, usesCheckIn) => {
    const event = await anEvent({ ...startingIn(0.9 * hour), mode: 'hybrid', place: 'Back room', separateSeats: true })
    const [ana, bo] = [await aSeat('Ana', event, 3 * hour), await aSeat('Bo', event)]
    await aSeat('Cy', event, 0)
    if (usesCheckIn)
      await db().walkIn.create({ data: { id: crypto.randomUUID(), eventId: event.id, name: 'Di', cameAt: new Date() } })
    await db().rsvp.update({ where: { id: ana.rsvpId }, data: { mode: 'online' } })
    await Promise.all([sendDueInvitationsAndReminders(), sendDueInvitationsAndReminders()])
    expect(await reminded()).toEqual(['event-reminder ana@example.org', 'event-reminder bo@example.org'])
    await deliver()
    const [[online], [there]] = [await mailbox(ana.email), await mailbox(bo.email)]
    expect(online?.subject).toBe('Starting soon: Coffee Chat')
    expect(online?.html).toMatch(/class="on-button" href="[^"]*\/j\/[^>]*>Join</)
    expect(online?.text).not.toContain('Coming in person?')
    expect(there?.html).toMatch(/class="on-button" href="[^"]*\/seat\/[^>]*>Open the board</)
    expect(there?.text).toMatch(/Cancel your RSVP:\n\S+\/rsvp\//)
    expect(there?.text.includes('#ticket')).toBe(usesCheckIn)
    expect(there?.text).not.toContain('/j/')
  },
)

it.each([
  ['Back room', true],
  ['To be announced', false],
])('offers a map of “%s”: %s', async (place, hasMap) => {
  const ana = await aSeat('Ana', await anEvent({ ...startingIn(20 * hour), mode: 'in-person', place }))
  await sendDueInvitationsAndReminders()
  await deliver()

  const [mail] = await mailbox(ana.email)
  expect(mail?.text.includes('Open the map')).toBe(hasMap)
})

it('offers the board below “Join the call” an hour before, if a guest may come either way', async () => {
  const event = await anEvent({ ...startingIn(0.9 * hour), mode: 'hybrid', place: 'Back room' })
  const ana = await aSeat('Ana', event)
  await sendDueInvitationsAndReminders()
  await deliver()

  const [mail] = await mailbox(ana.email)
  expect(mail?.html).toMatch(/class="on-button" href="[^"]*\/j\/[^>]*>Join the call</)
  expect(mail?.text).toMatch(/Coming in person\? Open the board:\n\S+\/seat\//)
})

it.each([
  [{ capacity: null }, 'as it is', ['Coming up', 'Starting soon']],
  [{ capacity: null }, 'turned on', ['Coming up', 'Still coming', 'Starting soon']],
  [{ capacity: 9 }, 'as it is', ['Coming up', 'Still coming', 'Starting soon']],
])('on a new site, an event with %j and the switch %s sends %j', async (seats, state, subjects) => {
  await createSite(db(), { name: 'Tea Club', stage: 'ready' })
  if (state === 'turned on')
    valued(
      await setReminderEnabled(await aMember('Olga', 'organizer'), { reminder: 'all-without-seat-limit', to: 'on' }),
    )
  const event = await anEvent({ ...startingIn(8 * day), ...seats })
  const ana = await aSeat('Ana', event)
  for (const left of [6 * day, 20 * hour, hour / 2]) {
    await move(event, left)
    await sendDueInvitationsAndReminders()
    await deliver()
  }
  const mails = (await mailbox(ana.email)).reverse()
  expect(mails.map(({ subject }) => subject.split(/[:?]/)[0])).toEqual(subjects)
  expect(mails.some(({ text }) => text.includes('someone else can have it'))).toBe(seats.capacity !== null)
  expect(valued(await getRsvpLinkPageData(visitor, ana.link)).asksStillComing).toBe(subjects.includes('Still coming'))
})

it('offers the practice board in each email to a moderator, with or without a seat', async () => {
  const event = await anEvent(startingIn(20 * hour))
  const ana = await aSeat('Ana', event)
  const moderators = [await aSeat('Mo', event), await aMember('Mia')]
  for (const { id, email } of moderators) {
    await db().eventModerator.create({ data: { eventId: event.id, personId: id } })
    await enqueueMail(db(), { kind: 'moderator-chosen', to: email, payload: { eventId: event.id } })
  }
  await deliver()
  await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-20 * day) } })

  await sendDueInvitationsAndReminders()
  await deliver()

  const offersPractice = async ({ email }: { email: string }) =>
    (await mailbox(email)).map(({ text }) => /Practice first:\s+\S+\/practice/.test(text))
  for (const moderator of moderators) expect(await offersPractice(moderator)).toEqual([true, true])
  expect(await offersPractice(ana)).toEqual([false])
})
