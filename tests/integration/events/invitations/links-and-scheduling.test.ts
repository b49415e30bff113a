import { describe, expect, it } from 'vitest'
import { announceEvent } from '#domains/events/invitations/commands'
import { invitationToken } from '#domains/events/invitations/mail'
import { getAnnouncementState } from '#domains/events/invitations/queries'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { cancelRsvpAsMember, requestRsvp } from '#domains/events/rsvp/commands'
import { acceptInvitation, getInvitation, rsvpByInvitation } from '#domains/events/rsvp/invitation'
import { createSeries, editSeries, publishSeriesDrafts } from '#domains/events/series/commands'
import { getSeriesForOrganizer } from '#domains/events/series/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { mailbox, queued, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { runDueJobs } from '#tests/support/community/due-jobs'
import {
  aMember,
  anEvent,
  aPerson,
  codeOf,
  day,
  fromNow,
  hour,
  rsvpsOf,
  valued,
} from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

function aSubscriber(name: string) {
  const agreed = { source: 'home', askedAt: fromNow(-day), confirmedAt: fromNow(-day) }
  return db().subscription.create({ data: { id: newId(), email: `${name}@example.org`, ...agreed } })
}

const startingIn = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })

/** Who has got an invitation once all jobs are done. */
async function invited(): Promise<string[]> {
  await runDueJobs()
  return (await queued()).flatMap((mail) => /^event-announced (\w+)/.exec(mail)?.[1] ?? [])
}

describe('the link of an invitation', () => {
  it('saves a seat without another confirmation, and asks for the name once', async () => {
    const [ana, event] = [await aSubscriber('ana'), await anEvent()]
    valued(await announceEvent(await aMember('Olga', 'organizer'), event.id))
    await runDueJobs()
    const token = tokenIn((await mailbox(ana.email))[0], 'invitation')
    expect(await acceptInvitation(token, {})).toMatchObject({
      failure: { fields: { name: ['Your name is missing.'] } },
    })
    expect(await db().person.count({ where: { email: ana.email } })).toBe(0)
    const presses = await Promise.all([1, 2].map(() => acceptInvitation(token, { name: 'Ana' })))
    expect(presses.map((press) => valued(press).created).sort()).toEqual([false, true])
    expect(await queued()).toEqual(['event-announced ana@example.org', 'rsvp-confirmed ana@example.org'])
    const next = invitationToken(await anEvent(), ana)
    expect(valued(await getInvitation(visitor, next))).toMatchObject({ name: 'Ana', state: null })
    expect(valued(await acceptInvitation(next, {}))).toEqual({ created: true })
  })

  it('gives a member who opens someone else’s their own seat', async () => {
    const [ana, fred, event] = [await aSubscriber('ana'), await aMember('Fred'), await anEvent()]
    const token = invitationToken(event, ana)
    const page = async () => valued(await getInvitation(fred, token))
    expect(await page()).toMatchObject({ forwarded: true, name: 'Fred', email: fred.email, state: null })
    expect(valued(await rsvpByInvitation(fred, token, { name: 'Fred' }))).toEqual({ created: true })
    expect(await rsvpsOf(event)).toMatchObject([{ personId: fred.id, status: 'going' }])
    expect(await db().person.count({ where: { email: ana.email } })).toBe(0)
    valued(await cancelRsvpAsMember(fred, event.id))
    expect(valued(await rsvpByInvitation(fred, token, {}))).toEqual({ created: false })
    expect((await page()).state).toBe('ended')
    expect(valued(await getInvitation(await aMember('Ana'), token))).toMatchObject({ forwarded: false, state: null })
  })

  it('changes neither a name nor an existing RSVP, and shows no secret', async () => {
    const event = await anEvent({ questions: 'Allergies?', plusOnes: 2, joinDetails: 'Passcode' })
    const [ana, token] = [await aMember('Ana'), invitationToken(event, await aSubscriber('ana'))]
    valued(await acceptInvitation(token, { name: 'Bo', answer1: 'Peanuts' }))
    const before = await rsvpsOf(event)
    expect(before).toMatchObject([{ person: { name: 'Ana' }, answers: [{ answer: 'Peanuts' }] }])
    valued(await acceptInvitation(token, { answer1: 'None', plusOnes: 2 }))
    expect(await rsvpsOf(event)).toEqual(before)
    expect(JSON.stringify(await getInvitation(visitor, token))).not.toMatch(/Peanuts|Passcode|\/room/)
    valued(await cancelRsvpAsMember(ana, event.id))
    valued(await acceptInvitation(token, {}))
    expect(valued(await getInvitation(visitor, token)).state).toBe('ended')
  })

  it.each([
    ['waitlisted', { capacity: 0 }],
    ['to-approve', { approves: true }],
    ['rsvps-closed', { rsvpHours: 720 }],
    ['event-cancelled', { status: 'cancelled' }],
    ['no-such-event', { status: 'draft' }],
    ['event-over', startingIn(-3 * day)],
  ] as const)('follows the event’s rules: %s', async (outcome, change) => {
    const token = invitationToken(await anEvent(change), await aSubscriber('ana'))
    const done = await acceptInvitation(token, { name: 'Ana' })
    expect(done.ok ? valued(await getInvitation(visitor, token)).state : codeOf(done)).toBe(outcome)
  })

  it.each([
    [null, {}],
    ['RSVPs are closed.', { rsvpHours: 720 }],
    ['This event was canceled.', { status: 'cancelled' }],
    ['This event is over.', startingIn(-3 * day)],
  ] as const)('says on its page why it is too late: %s', async (closed, change) => {
    const token = invitationToken(await anEvent(change), await aSubscriber('ana'))
    expect(valued(await getInvitation(visitor, token)).closed).toBe(closed)
  })

  it('works for a postponed event, but not for another event, address, or a blocked person', async () => {
    const [ana, event, other] = [await aSubscriber('ana'), await anEvent(), await anEvent()]
    const token = invitationToken({ id: event.id, endsAt: fromNow(-9 * day) }, ana)
    const press = async (text: string) => codeOf(await acceptInvitation(text, { name: 'Ana' }))
    for (const text of ['', token.slice(0, -9), token.replace(event.id, other.id)])
      expect(await press(text)).toBe('bad-link')
    expect(await press(token)).toBe('ok')
    await db().subscription.updateMany({ data: { email: 'new@example.org' } })
    expect(await press(token)).toBe('bad-link')
    await aPerson('Bo', { removedAt: new Date() })
    expect(await press(invitationToken(event, await aSubscriber('bo')))).toBe('removed')
  })
})

it('invites late subscribers, and no one twice', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  await aSubscriber('ana')
  valued(await announceEvent(olga, event.id))
  expect(await invited()).toEqual(['ana'])
  await aSubscriber('bo')
  valued(await announceEvent(olga, event.id))
  expect(await getAnnouncementState(olga, event)).toMatchObject({ mailed: 1, late: 1 })
  for (const _ of [1, 2]) {
    valued(await announceEvent(olga, event.id, { action: 'send-late' }))
    expect(await invited()).toEqual(['ana', 'bo'])
  }
  expect(await getAnnouncementState(olga, event)).toMatchObject({ mailed: 2, late: 0 })
})

it('sends a scheduled invitation with its note, at a time that moves with the event', async () => {
  const [olga, event, ana] = [
    await aMember('Olga', 'organizer'),
    await anEvent({ rsvpHours: 48 }),
    await aSubscriber('ana'),
  ]
  const save = async (inviteDays: number) =>
    codeOf(await announceEvent(olga, event.id, { action: 'save', note: 'We have cake.', inviteDays }))
  expect([await save(8), await save(1), await save(5)]).toEqual(['invalid', 'invalid', 'ok'])
  expect(await getAnnouncementState(olga, event)).toMatchObject({ sendsAt: new Date(+event.startsAt - 5 * day) })
  for (const [days, names] of [
    [6, []],
    [1, []],
    [4, ['ana']],
  ] as const) {
    await db().event.updateMany({ data: { ...startingIn(days * day), inviteNoticeAt: fromNow(-day) } })
    await Promise.all([sendDueInvitationsAndReminders(), sendDueInvitationsAndReminders()])
    expect(await invited()).toEqual(names)
  }
  expect((await mailbox(ana.email))[0]?.text).toMatch(/^We have cake\./)
})

describe('a series', () => {
  // The first date is about three days away, the second about ten.
  const first = fromNow(3 * day)
  const weekly = (change: Parameters<typeof seriesInput>[0] = {}) =>
    seriesInput({
      repeat: 'weekly',
      weekday: first.toUTCString().slice(0, 2).toUpperCase(),
      from: first.toISOString().slice(0, 10),
      ...change,
    })

  /** Checks that no one is invited while the organizer can still hold it, and lets that time pass. */
  async function letTimeToHoldPass() {
    expect(await invited()).toEqual([])
    await db().event.updateMany({ where: { inviteNoticeAt: { not: null } }, data: { inviteNoticeAt: fromNow(-day) } })
    await sendDueInvitationsAndReminders()
  }

  it('invites to a near event after telling the organizer, with its whole description', async () => {
    const [olga, ana] = [await aMember('Olga', 'organizer'), await aSubscriber('ana')]
    const { id } = valued(await createSeries(olga, weekly({ inviteDays: '7', summary: 'Hello.\n\n- Voting\n- Cake' })))
    await letTimeToHoldPass()
    expect(await invited()).toEqual(['ana'])
    expect((await mailbox(ana.email))[0]?.text).toContain('- Cake')
    expect(valued(await getSeriesForOrganizer(olga, id)).dates.map(({ event }) => event?.unannounced)).toEqual([
      false,
      true,
      true,
    ])
  })

  it('invites no one unless told to, and keeps that setting if an edit leaves it out', async () => {
    const olga = await aMember('Olga', 'organizer')
    await aSubscriber('ana')
    const { id } = valued(await createSeries(olga, weekly()))
    await sendDueInvitationsAndReminders()
    expect(await invited()).toEqual([])
    const saved = []
    for (const [revision, change] of [{ inviteDays: '7' }, {}, { inviteDays: '' }].entries()) {
      valued(await editSeries(olga, id, revision, weekly(change)))
      saved.push(valued(await getSeriesForOrganizer(olga, id)).inviteDays)
      if (revision === 1) await letTimeToHoldPass()
    }
    expect(saved).toEqual([7, 7, null])
    expect(await invited()).toEqual(['ana'])
  })

  it('waits for its first subscriber', async () => {
    valued(await createSeries(await aMember('Olga', 'organizer'), weekly({ inviteDays: '7' })))
    expect(await invited()).toEqual([])
    await aSubscriber('ana')
    await sendDueInvitationsAndReminders()
    await letTimeToHoldPass()
    expect(await invited()).toEqual(['ana'])
  })

  it('waits until a draft is published', async () => {
    const olga = await aMember('Olga', 'organizer')
    await aSubscriber('ana')
    const { id } = valued(await createSeries(olga, weekly({ inviteDays: '7', publishes: 'false' })))
    expect(await invited()).toEqual([])
    valued(await publishSeriesDrafts(olga, id))
    await letTimeToHoldPass()
    expect(await invited()).toEqual(['ana'])
  })
})

it('keeps a newcomer’s answers from the form until they confirm', async () => {
  const event = await anEvent({ questions: 'Lunch? Soup | Salad' })
  const ask = (answer1: string) => requestRsvp(event.slug, { name: 'Ana', email: 'ana@example.org', answer1 })
  expect([codeOf(await ask('Cake')), codeOf(await ask('Soup'))]).toEqual(['invalid', 'ok'])
  await runDueJobs()
  const token = tokenIn((await mailbox('ana@example.org'))[0], 'rsvp')
  const answers = [{ question: 'Lunch?', answer: 'Soup' }]
  expect(valued(await getRsvpLinkPageData(visitor, token))).toMatchObject({ answers })
  valued(await actByRsvpLink(visitor, token, { action: 'confirm' }, 'a test'))
  expect(await rsvpsOf(event)).toMatchObject([{ answers }])
})
