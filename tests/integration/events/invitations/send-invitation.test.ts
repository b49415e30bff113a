import { afterEach, expect, it } from 'vitest'
import { cancelEvent } from '#domains/events/edit/commands'
import { announceEvent, announceEventOrRefuseRepeat } from '#domains/events/invitations/commands'
import { getAnnouncement, getAnnouncementState } from '#domains/events/invitations/queries'
import { getSocialMediaPosts } from '#domains/events/invitations/queries-social-post'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { runHealthChecks } from '#domains/health/queries'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { unsubscribe } from '#domains/people/subscriptions/commands'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { singleton } from '#lib/singleton'
import { deliver, jobs, mailbox, outbox, queued, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'
import { startSmtp } from '#tests/support/mail/smtp'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a mail was not accepted')

const local = env()
const mailTransport = singleton('mail-transport')

afterEach(() => {
  setEnv(local)
  mailTransport.value = undefined
})

async function subscribers(...names: string[]): Promise<void> {
  const at = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.createMany({
    data: names.map((name) => ({ id: newId(), email: `${name}@example.org`, ...at })),
  })
}

const work = (eventId: string) => workers['announce-event']({ eventId }, { attempt: 1, last: false })

it('has the invitation as a post for organizers, while people can still come', async () => {
  const event = await anEvent({ mode: 'hybrid', place: 'Café Central', title: 'Coffee Chat' })
  const olga = await aMember('Olga', 'organizer')
  expect((await getSocialMediaPosts(olga, event.id, readTopicTeaser))?.long).toMatch(
    /^Coffee Chat\n.+\nCafé Central, or online\n\n(?:.+\n\n)*Save a seat: http.+\/events\/\S+$/,
  )
  await db().event.update({
    where: { id: event.id },
    data: { summary: '', summaryTree: { type: 'root', children: [] } },
  })
  expect((await getSocialMediaPosts(olga, event.id, readTopicTeaser))?.long).toContain('This is a Lean Coffee')
  expect(await getSocialMediaPosts(await aMember('Mia'), event.id, readTopicTeaser)).toBeNull()
  await db().event.update({ where: { id: event.id }, data: { status: 'draft' } })
  expect(await getSocialMediaPosts(olga, event.id, readTopicTeaser)).toBeNull()
})

it('emails each subscriber once, however often it is requested or run', async () => {
  await subscribers('ana', 'bo')
  const [olga, ole, event] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer'), await anEvent()]
  expect(await getAnnouncementState(olga, event)).toEqual({ state: 'open', recipients: 2 })
  const presses = await Promise.all([olga, olga, ole].map((actor) => announceEvent(actor, event.id)))
  expect(presses.map(codeOf)).toEqual(['ok', 'ok', 'ok'])
  expect(await jobs()).toEqual(['announce-event'])
  expect(await outbox()).toEqual([])
  await Promise.all([work(event.id), work(event.id)])
  await work(event.id)
  expect(await queued()).toEqual(['event-announced ana@example.org', 'event-announced bo@example.org'])
  expect(await getAnnouncementState(olga, event)).toMatchObject({ state: 'sent', mailed: 2, finished: true })
  expect(await db().auditEntry.count({ where: { act: 'event-announced' } })).toBe(1)
})

it('resumes after an interruption', async () => {
  const names = Array.from({ length: 1_100 }, (_, at) => `s${at}`)
  await subscribers(...names)
  const event = await anEvent()
  valued(await announceEvent(await aMember('Olga', 'organizer'), event.id))
  await db().$executeRaw`
    CREATE FUNCTION cut_short() RETURNS trigger LANGUAGE plpgsql AS
      'BEGIN IF (SELECT count(*) FROM "OutgoingMail") > 500 THEN RAISE EXCEPTION ''cut short''; END IF; RETURN NULL; END'`
  await db().$executeRaw`
    CREATE TRIGGER cut_short AFTER INSERT ON "OutgoingMail" FOR EACH STATEMENT EXECUTE FUNCTION cut_short()`
  try {
    await expect(work(event.id)).rejects.toThrow('cut short')
  } finally {
    await db().$executeRaw`DROP FUNCTION cut_short CASCADE`
  }
  expect(await outbox()).toHaveLength(500)
  await work(event.id)
  expect(new Set((await outbox()).map(({ recipient }) => recipient)).size).toBe(1_100)
  expect(await outbox()).toHaveLength(1_100)
})

it('gives way to other emails, and does not count as a delay', async () => {
  await subscribers('ana')
  const event = await anEvent()
  valued(await announceEvent(await aMember('Olga', 'organizer'), event.id))
  await work(event.id)
  valued(await rsvpAsMember(await aMember('Bo'), event.id))
  const first = await db().$queryRaw<{ kind: string }[]>`
    SELECT m."kind" FROM graphile_worker.jobs j JOIN "OutgoingMail" m ON j.key = 'mail:' || m."id"
     ORDER BY j.priority, j.run_at`
  expect(first.map(({ kind }) => kind)).toEqual(['rsvp-confirmed', 'event-announced'])
  await db().$executeRaw`UPDATE graphile_worker._private_jobs SET run_at = now() - interval '1 hour' WHERE priority > 0`
  expect((await runHealthChecks(60_000)).queue?.oldest).toBeLessThan(60)
})

it('leaves out attendees and people who have unsubscribed, even just before sending', async () => {
  await subscribers('ana', 'bo', 'cy', 'di')
  const event = await anEvent()
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  valued(await rsvpAsMember(ana, event.id))
  expect(await getAnnouncementState(olga, event)).toEqual({ state: 'open', recipients: 3 })
  valued(await announceEvent(olga, event.id))
  await work(event.id)
  valued(await rsvpAsMember(bo, event.id))
  await db().subscription.update({ where: { email: 'cy@example.org' }, data: { endedAt: new Date() } })
  await deliver()
  const reached = (await outbox('event-announced')).filter(({ sentAt }) => sentAt !== null)
  expect(reached.map(({ recipient }) => recipient)).toEqual(['di@example.org'])
})

it('refuses drafts, canceled or past events, and an empty list', async () => {
  const olga = await aMember('Olga', 'organizer')
  const codeFor = async (change: object) => codeOf(await announceEvent(olga, (await anEvent(change)).id))
  expect(await codeFor({})).toBe('no-recipients')
  await subscribers('ana')
  expect(await codeFor({ status: 'draft' })).toBe('not-published')
  expect(await codeFor({ status: 'cancelled' })).toBe('event-cancelled')
  expect(await codeFor({ startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) })).toBe('event-over')
  expect(codeOf(await announceEvent(olga, newId()))).toBe('no-such-event')
  for (const actor of [visitor, await aMember('Mia')]) {
    const { id } = await anEvent()
    expect(codeOf(await announceEvent(actor, id))).toBe('organizers-only')
    expect(codeOf(await getAnnouncement(actor, id, readTopicTeaser))).toBe('organizers-only')
  }
  expect(await jobs()).toEqual([])
  const called = await anEvent()
  valued(await announceEvent(olga, called.id))
  await work(called.id)
  valued(await cancelEvent(olga, called.id, 'The room is gone.'))
  await deliver()
  expect(await mailbox('ana@example.org')).toEqual([])
})

it('previews the email for the organizer, without the link to join', async () => {
  await subscribers('ana')
  const event = await anEvent({ title: 'Clocks' })
  const olga = await aMember('Olga', 'organizer')
  const { mail } = valued(await getAnnouncement(olga, event.id, readTopicTeaser))
  valued(await announceEvent(olga, event.id))
  await work(event.id)
  await deliver()
  const [sent] = await mailbox('ana@example.org')
  const token = /\/unsubscribe\/([\w.-]+)/.exec(sent?.text ?? '')?.[1] ?? ''
  expect(sent?.subject).toBe(mail.subject)
  expect(sent?.html).toBe(
    mail.html
      .replaceAll('/invitation/preview', `/invitation/${tokenIn(sent, 'invitation')}`)
      .replace('/preview', `/${token}`),
  )
  expect(sent?.text).not.toContain('example.org/room')
})

it('stops writing to a mailbox that does not exist, but retries a full one', async () => {
  const smtp = await startSmtp()
  try {
    const olga = await aMember('Olga', 'organizer')
    for (const [name, reply] of Object.entries({ ana: '550 5.1.1 no such user', bo: '552 5.2.2 mailbox full' })) {
      setEnv({ ...local, mailUrl: smtp.url })
      smtp.replies.recipient = reply
      await subscribers(name)
      const event = await anEvent()
      valued(await announceEvent(olga, event.id))
      await work(event.id)
      await deliver()
    }
    const rows = await db().subscription.findMany({ orderBy: { email: 'asc' } })
    expect(rows.map(({ endedAt, undeliverable }) => [endedAt !== null, undeliverable])).toEqual([
      [true, true],
      [false, false],
    ])
  } finally {
    await smtp.close()
  }
})

it('has the headers for one-click unsubscribe', async () => {
  const smtp = await startSmtp()
  try {
    await subscribers('ana')
    const event = await anEvent()
    valued(await announceEvent(await aMember('Olga', 'organizer'), event.id))
    await work(event.id)
    setEnv({ ...local, mailUrl: smtp.url })
    await deliver()
    // Each on one line, because some relays refold headers after signing.
    const message = smtp.messages[0] ?? ''
    expect(message).toMatch(/^List-Id: <subscribers(\.[\w-]+)+>\r$/im)
    expect(message).toMatch(/^List-Unsubscribe-Post: List-Unsubscribe=One-Click\r$/m)
    const address = /^List-Unsubscribe: <(\S+)>\r$/m.exec(message)?.[1] ?? ''
    expect(address).toMatch(/^http:\/\/127\.0\.0\.1:3000\/api\/unsubscribe\//)
    valued(await unsubscribe(decodeURIComponent(address.split('/').at(-1) ?? '')))
    expect(await db().subscription.count({ where: { endedAt: null } })).toBe(0)
  } finally {
    await smtp.close()
  }
})

it('sends the organizer a test with the note in Markdown, and changes nothing', async () => {
  await subscribers('ana')
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  const note = 'We have **cake**: [menu](https://example.org/menu) <b>'
  valued(await announceEvent(olga, event.id, { action: 'try', note, inviteDays: 1, topics: 'abc' }))
  expect(await db().event.findUnique({ where: { id: event.id } })).toEqual(event)
  expect(await queued()).toEqual([`event-announced ${olga.email}`])
  expect(await getAnnouncementState(olga, event)).toMatchObject({ state: 'open', recipients: 1 })
  await deliver()
  const [test] = await mailbox(olga.email)
  expect(test?.subject).toMatch(/^\[Test\] You’re invited/)
  expect(test?.html).not.toMatch(/\/invitation\/|\/unsubscribe\//)
  valued(await announceEvent(olga, event.id, { action: 'send', note }))
  await work(event.id)
  await deliver()
  for (const mail of [test, ...(await mailbox('ana@example.org'))]) {
    expect(mail?.html).toMatch(
      /<strong>cake<\/strong>: <a [^>]*href="https:\/\/example.org\/menu"[^>]*>menu<\/a> &lt;b&gt;/,
    )
    expect(mail?.text).toMatch(/^We have cake: menu/)
  }
})

it('refuses a note that is too nested, and shows one from an earlier release as it was typed', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  const note = `${'>'.repeat(900)} Cake`
  expect(await announceEvent(olga, event.id, { action: 'save', note })).toMatchObject({
    failure: { fields: { note: [expect.stringContaining('nested')] } },
  })
  await db().event.updateMany({ data: { inviteNote: note } })
  expect(valued(await getAnnouncement(olga, event.id, readTopicTeaser)).mail.text).toContain(note)
})

it.each(['send', 'send-late'] as const)('tells a stale page that %s sent nothing', async (action) => {
  await subscribers('ana')
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await announceEventOrRefuseRepeat(olga, event.id, { action: 'send' }))
  await work(event.id)

  expect(codeOf(await announceEventOrRefuseRepeat(olga, event.id, { action }))).toBe('already-sent')
  valued(await announceEvent(olga, event.id, { action }))
})
