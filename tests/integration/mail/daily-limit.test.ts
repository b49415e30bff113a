import { beforeEach, describe, expect, it } from 'vitest'
import { previewEditOrStatusChange } from '#domains/events/changes/queries'
import { cancelEvent, restoreEvent } from '#domains/events/edit/commands'
import { announceEvent, startAllDueAnnouncements } from '#domains/events/invitations/commands'
import { inviteNewSubscriber } from '#domains/events/invitations/new-subscribers'
import { getAnnouncementState, getInviteeCounts } from '#domains/events/invitations/queries'
import { stopWaitingMessage } from '#domains/events/messages/commands'
import { getMessages } from '#domains/events/messages/queries'
import { getNotesEmails } from '#domains/events/notes-recipients/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { importFile } from '#domains/import/run/commands'
import { resendFailedMails } from '#domains/mail/commands'
import { getDailyLimit, getListBacklog, setEmailsPerDay } from '#domains/mail/daily-limit'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { createSite } from '#domains/site/store'
import { workers } from '#domains/wire'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import {
  announce,
  decline,
  endWithNotes,
  newsFor,
  sendMessage,
  timesIn,
} from '#tests/integration/support/invited-people'
import { jobs, mailbox, outbox } from '#tests/integration/support/mails'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { aSubscriber, threeEvents } from '#tests/integration/support/three-events'
import { setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, hour, valued } from '#tests/support/community/factories'

let organizer: Member

shareMovingClock('2031-01-01T12:00:00Z')

beforeEach(async () => {
  await createSite(db(), { name: 'Coffee Chat', stage: 'ready' })
  organizer = await aMember('Orla', 'organizer')
})

const releaseHeldMails = () => workers['release-mails']({}, { attempt: 1, last: false })

const subscribers = (count: number) =>
  Promise.all(Array.from({ length: count }, (_, number) => aSubscriber(`reader${number}`)))

async function setLimit(answer: number | 'no-limit') {
  valued(await setEmailsPerDay(organizer, answer))
  await runDueJobs()
}

async function passTime(ms = day + hour) {
  await setClock(Date.now() + ms)
  await purgeExpiredData()
  await releaseHeldMails()
  await runDueJobs()
}

async function sentTo(kind: Parameters<typeof outbox>[0]) {
  const sent = (await outbox(kind)).filter(({ sentAt }) => sentAt)
  return sent.map(({ recipient }) => recipient).sort()
}

/** Two of five subscribers have their invitation, and three wait. */
async function inviteFive(eventId: string) {
  const readers = await subscribers(5)
  await setLimit(4)
  await announce(organizer, eventId)

  const invited = await sentTo('event-announced')
  expect(invited).toHaveLength(2)
  return { invited, waiting: readers.filter(({ email }) => !invited.includes(email)) }
}

describe('who waits', () => {
  it('sends half the limit in any 24 hours, and the rest waits without a job or an attempt', async () => {
    await inviteFive((await anEvent()).id)
    await passTime(23 * hour)

    expect(await getDailyLimit(organizer)).toEqual({ answer: 4, sent: 2, held: 3 })
    expect(await jobs()).not.toContain('send-mail')

    await passTime(2 * hour)
    expect(await sentTo('event-announced')).toHaveLength(4)
    await passTime()
    expect((await outbox('event-announced')).map(({ attempts }) => attempts)).toEqual([1, 1, 1, 1, 1])
  })

  it('keeps the limit when several servers release at once', async () => {
    await inviteFive((await anEvent()).id)
    await setClock(Date.now() + 2 * day)

    await Promise.all(Array.from({ length: 8 }, releaseHeldMails))

    expect(await getDailyLimit(organizer)).toMatchObject({ held: 1 })
  })

  it('applies a higher number, and No limit, at once', async () => {
    await inviteFive((await anEvent()).id)

    await setLimit(8)
    expect(await sentTo('event-announced')).toHaveLength(4)
    await setLimit('no-limit')
    expect(await sentTo('event-announced')).toHaveLength(5)
  })

  it('holds nothing to a guest, someone on the waitlist, a moderator or a new subscriber', async () => {
    const event = await anEvent({ capacity: 1 })
    await inviteFive(event.id)
    for (const name of ['Ana', 'Bo']) valued(await rsvpAsMember(await aMember(name), event.id))
    await db().eventModerator.create({ data: { eventId: event.id, personId: (await aMember('Cy')).id } })
    await Promise.all(['ana', 'bo', 'cy'].map(aSubscriber))
    const newcomer = await aSubscriber('di')

    await inviteNewSubscriber(newcomer.id)
    valued(await sendMessage(organizer, event.id, { subscribers: true }))

    expect(await newsFor(newcomer)).toEqual(['You’re invited'])
    expect(await sentTo('guest-message')).toEqual(['ana@example.org', 'bo@example.org', 'cy@example.org'])
  })

  it('holds the notes for someone who couldn’t make it, but not a guest’s thank-you', async () => {
    const [event, reader] = [await anEvent(), await aSubscriber('bo')]
    await announce(organizer, event.id)
    valued(await decline(reader))
    valued(await rsvpAsMember(await aMember('Ana'), event.id))
    await setLimit(2)

    await endWithNotes(organizer, event.id)
    expect([await sentTo('event-thanks'), await sentTo('notes-sent')]).toEqual([['ana@example.org'], []])

    await passTime()
    expect(await sentTo('notes-sent')).toEqual([reader.email])
  })

  it('releases a message once its recipient has saved a seat', async () => {
    const [event, ana] = [await anEvent(), await aMember('Ana')]
    await inviteFive(event.id)
    await aSubscriber('ana')
    valued(await sendMessage(organizer, event.id, { subscribers: true }))
    await runDueJobs()

    valued(await rsvpAsMember(ana, event.id))
    await passTime(hour)

    expect(await sentTo('guest-message')).toEqual([ana.email])
  })

  it('starts with other people each time', async () => {
    await subscribers(40)
    await setLimit(40)

    for (const event of [await anEvent(), await anEvent()]) {
      await announce(organizer, event.id)
      await db().outgoingMail.deleteMany({ where: { isHeld: true } })
      await passTime()
    }

    // The same 20 of 40 come up twice in one of 10^11 runs.
    expect(new Set(await sentTo('event-announced')).size).toBeGreaterThan(20)
  })

  it('holds failed invitations that are all sent again', async () => {
    await subscribers(5)
    await announce(organizer, (await anEvent()).id)
    await db().outgoingMail.updateMany({ data: { sentAt: null, failedAt: new Date() } })
    await setLimit(4)

    valued(await resendFailedMails(organizer))
    await runDueJobs()

    expect(await getDailyLimit(organizer)).toMatchObject({ sent: 2, held: 3 })
  })
})

describe('what waiting must not make untrue', () => {
  it('sends a cancellation first, and only to those who have their invitation', async () => {
    const event = await anEvent()
    const { invited } = await inviteFive(event.id)
    await announce(organizer, (await anEvent()).id)

    valued(await cancelEvent(organizer, event.id, 'Snow', { emailInvited: true }))
    expect(await getDailyLimit(organizer)).toMatchObject({ held: 5 + 2 })
    await passTime()
    expect(await sentTo('invitation-changed')).toEqual(invited)
    expect(await outbox('invitation-changed')).toHaveLength(2)

    // The three outdated invitations leave their room to the other event's.
    await passTime()
    expect(await getDailyLimit(organizer)).toMatchObject({ sent: 2, held: 3 })
  })

  it('sends neither a change nor a nudge to someone whose invitation waits', async () => {
    const { first, editOne } = await threeEvents()
    const { invited, waiting } = await inviteFive(first)
    expect(await getInviteeCounts(organizer, first)).toEqual({ invited: 2, declined: 0, unanswered: 2 })

    await editOne(first, { date: '2099-01-09' }, { emailInvited: true })
    valued(await sendMessage(organizer, first, { unanswered: true }))
    await runDueJobs()
    await setLimit('no-limit')

    expect([await sentTo('invitation-changed'), await sentTo('guest-message')]).toEqual([invited, invited])
    for (const { email } of waiting)
      expect(await mailbox(email)).toMatchObject([{ text: expect.stringContaining('January 9') }])
  })

  it('tells of a cancellation if a thank-you offered the seat while the invitation waited', async () => {
    const [last, next, ana] = [await anEvent(timesIn(1)), await anEvent(), await aMember('Ana')]
    await aSubscriber('ana')
    valued(await rsvpAsMember(ana, last.id))
    await setLimit(2)
    await announce(organizer, next.id)
    await endWithNotes(organizer, last.id)

    valued(await cancelEvent(organizer, next.id, 'Snow', { emailInvited: true }))
    await setLimit('no-limit')

    expect([await sentTo('event-announced'), await sentTo('invitation-changed')]).toEqual([[], [ana.email]])
  })

  it('drops invitations once RSVPs have closed', async () => {
    const event = await anEvent({ ...timesIn(2), rsvpHours: 24 })
    await inviteFive(event.id)

    await passTime()

    expect(await getAnnouncementState(organizer, event)).toMatchObject({ mailed: 2, waiting: 0 })
  })

  it.each(['stopped', 'moved', 'canceled'] as const)('drops the rest of a message: %s', async (what) => {
    const { first, editOne } = await threeEvents()
    await subscribers(5)
    await setLimit(4)
    valued(await sendMessage(organizer, first, { subscribers: true }))
    await runDueJobs()
    const [message] = await getMessages(organizer, first)
    expect(message?.state).toBe('sending')

    if (what === 'stopped') valued(await stopWaitingMessage(organizer, message?.id ?? '', first))
    if (what === 'moved') await editOne(first, { date: '2099-01-09' })
    if (what === 'canceled') valued(await cancelEvent(organizer, first, 'Snow'))
    await setLimit('no-limit')

    expect(await sentTo('guest-message')).toHaveLength(2)
    expect(await getMessages(organizer, first)).toMatchObject([{ state: 'sent', mailed: 2 }])
  })

  it('keeps an import’s request and its email while they wait, and counts its 7 days from the sending', async () => {
    const { id: eventId } = await anEvent(timesIn(60))
    const list = { name: '', bytes: Buffer.from('ana@example.org\nbo@example.org') }
    await setLimit(2)
    valued(await importFile(null, list, { eventId, consent: 'ask', source: 'Our form', message: 'Still coming?' }))
    await runDueJobs()
    expect(await db().localMail.count()).toBe(1)

    await passTime(31 * day)
    await passTime(6 * day)
    expect([(await sentTo('guest-asked')).length, await db().rsvpRequest.count()]).toEqual([1, 1])

    await passTime(2 * day)
    expect(await db().rsvpRequest.count()).toBe(0)
  })
})

describe('changes that wait', () => {
  const choices = { emailInvited: true }

  /** One subscriber is invited to two dates, and the day's emails are used up. */
  async function anInvitedReader() {
    const [series, reader] = [await threeEvents(), await aSubscriber('ana')]
    for (const id of [series.first, series.second]) await announce(organizer, id)
    await setLimit(2)

    return { ...series, reader, news: async () => (await newsFor(reader)).slice(2) }
  }

  it('says beforehand how long they take', async () => {
    const { first, requestFor } = await anInvitedReader()

    const preview = await previewEditOrStatusChange(organizer, first, await requestFor(first, { date: '2099-01-09' }))

    expect(valued(preview).effects).toContain(
      'Because of the daily limit, emailing invited people will take about 1 day.',
    )
  })

  it('sends a cancellation before an earlier change of a series, which keeps its other date', async () => {
    const { second, editAll, news } = await anInvitedReader()
    await editAll({ startTime: '17:00' }, choices)
    valued(await cancelEvent(organizer, second, 'Snow', choices))

    await passTime()
    expect(await news()).toEqual(['Canceled'])
    await passTime()
    expect(await news()).toEqual(['Canceled', 'Changed'])
  })

  it('tells two moves as one, from the day that the reader knows', async () => {
    const { first, editOne, reader, news } = await anInvitedReader()
    for (const date of ['2099-01-09', '2099-01-10']) await editOne(first, { date }, choices)
    await setLimit('no-limit')

    expect(await news()).toEqual(['Changed'])
    expect((await mailbox(reader.email))[0]?.text).toMatch(/January 10.*It was: Thursday, January 8/s)
  })

  it('says nothing of a move or a cancellation that was undone', async () => {
    const { first, second, editOne, news } = await anInvitedReader()
    for (const date of ['2099-01-09', '2099-01-08']) await editOne(first, { date }, choices)
    valued(await cancelEvent(organizer, second, 'Snow', choices))
    valued(await restoreEvent(organizer, second, choices))
    await setLimit('no-limit')

    expect(await news()).toEqual([])
  })
})

describe('what organizers are told', () => {
  it('announces how long a scheduled invitation will take, and that RSVPs close sooner', async () => {
    const event = await anEvent(timesIn(3))
    await subscribers(5)
    await setLimit(4)

    valued(await announceEvent(organizer, event.id, { action: 'save', inviteDays: 2 }))
    await startAllDueAnnouncements()
    await runDueJobs()

    expect((await mailbox(organizer.email))[0]?.text).toContain('Sending will take about 3 days. RSVPs close sooner')
  })

  it('asks for the limit in production, with over 50 subscribers, until it is answered', async () => {
    const local = env()
    const event = await anEvent()
    const asks = async (mode: typeof local.mode) => {
      setEnv({ ...local, mode })
      const [toDos, notesEmails] = await Promise.all([
        getToDos(organizer),
        getNotesEmails(organizer, event.id),
      ]).finally(() => setEnv(local))
      const isToDo = toDos.some(({ kind }) => kind === 'emails-per-day')
      expect(notesEmails?.asksForLimit).toBe(isToDo)
      return isToDo
    }

    await subscribers(50)
    expect(await asks('production')).toBe(false)
    await aSubscriber('last')
    expect([await asks('production'), await asks('local')]).toEqual([true, false])
    await setLimit('no-limit')
    expect(await asks('production')).toBe(false)
  })
})

describe('emails about upcoming events', () => {
  it('go before older ones, by the event’s start, and the forecast counts only those that go first', async () => {
    const [soon, next, later] = [await anEvent(timesIn(10)), await anEvent(timesIn(20)), await anEvent(timesIn(30))]
    const ask = { consent: 'ask', source: 'Our form', message: 'Still there?' } as const
    const listOf = (text: string) => ({ name: '', bytes: Buffer.from(text) })
    await subscribers(1)
    await setLimit(2)
    valued(await importFile(null, listOf('ana@example.org\nbo@example.org'), ask))
    await runDueJobs()
    valued(await importFile(null, listOf('cy@example.org'), { ...ask, eventId: later.id }))
    valued(await sendMessage(organizer, next.id, { subscribers: true }))
    await announce(organizer, soon.id)

    const backlogs = await Promise.all([timesIn(5), soon, next, later, null].map((event) => getListBacklog(event)))
    expect(backlogs.map((backlog) => backlog?.held)).toEqual([0, 1, 2, 3, 4])

    for (let days = 0; days < 4; days++) await passTime()
    const sent = await db().outgoingMail.findMany({ where: { sentAt: { not: null } }, orderBy: { sentAt: 'asc' } })
    expect(sent.map(({ kind }) => kind)).toEqual([
      'subscriber-asked',
      'event-announced',
      'guest-message',
      'guest-asked',
      'subscriber-asked',
    ])
  })

  it('invite no one once the event has started', async () => {
    await inviteFive((await anEvent(timesIn(0.5))).id)

    await passTime(12.1 * hour)
    expect(await getDailyLimit(organizer)).toMatchObject({ held: 0 })
    expect(await db().outgoingMail.count({ where: { kind: 'event-announced', droppedAt: { not: null } } })).toBe(3)
    await setLimit('no-limit')

    expect(await sentTo('event-announced')).toHaveLength(2)
  })
})
