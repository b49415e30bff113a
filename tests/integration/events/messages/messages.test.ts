import { afterEach, expect, it } from 'vitest'
import { cancelEvent, unpublishEvent } from '#domains/events/edit/commands'
import {
  cancelScheduledMessage,
  deleteMessageDraft,
  queueMessageMails,
  saveOrSendMessage,
  saveOrSendMessageByButton,
} from '#domains/events/messages/commands'
import { getMessage, getMessages } from '#domains/events/messages/queries'
import { messageBody } from '#domains/events/messages/schema'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { setPersonTags } from '#domains/people/manage/commands-person-tags'
import { unsubscribe } from '#domains/people/subscriptions/commands'
import { getUnsubscribePageData } from '#domains/people/subscriptions/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { singleton } from '#lib/singleton'
import { localDateOf } from '#lib/time/dates'
import { deliver, jobs, mailbox, outbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { startSmtp } from '#tests/support/mail/smtp'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a mail was not accepted')

const local = env()
const mailTransport = singleton('mail-transport')

afterEach(() => {
  setEnv(local)
  mailTransport.value = undefined
})

const aMessage = (event: Event, change: object = {}) =>
  messageBody.parse({
    id: newId(),
    eventId: event.id,
    subject: 'Bring a mug',
    markdown: 'There’s **no** dishwasher.',
    ...change,
  })

async function subscribe(...names: string[]): Promise<void> {
  const at = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.createMany({
    data: names.map((name) => ({ id: newId(), email: `${name}@example.org`, ...at })),
  })
}

const recipients = async () => (await outbox('guest-message')).map(({ recipient }) => recipient.split('@')[0]).sort()

it('reaches each chosen person once, however many groups they are in and workers run', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy, di] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy'), await aMember('Di')]
  const before = await anEvent({ startsAt: fromNow(3 * day) })
  for (const guest of [ana, cy, di]) valued(await rsvpAsMember(guest, before.id))
  await db().event.update({ where: { id: before.id }, data: { startsAt: fromNow(-2 * day), endsAt: fromNow(-day) } })
  const event = await anEvent({ capacity: 1 })
  valued(await rsvpAsMember(ana, event.id))
  valued(await rsvpAsMember(bo, event.id))
  const fay = await aMember('Fay')
  valued(await rsvpAsMember(fay, event.id))
  await db().rsvp.updateMany({ where: { personId: fay.id }, data: { awaitsApproval: true } })
  await subscribe('ana', 'eve', 'di')
  await db().subscription.update({ where: { email: 'di@example.org' }, data: { endedAt: new Date() } })
  const message = aMessage(event, { going: true, waitlist: true, last: true, subscribers: true, intent: 'send' })
  valued(await saveOrSendMessage(olga, message))
  valued(await saveOrSendMessage(olga, message))
  expect((await jobs()).filter((task) => task === 'send-message')).toHaveLength(1)
  await Promise.all([queueMessageMails(message.id), queueMessageMails(message.id)])
  expect(await recipients()).toEqual(['ana', 'bo', 'cy', 'eve'])
  valued(await cancelRsvpAsMember(bo, event.id))
  await deliver()
  const [hers] = await mailbox(ana.email)
  expect(hers).toMatchObject({ subject: 'Bring a mug' })
  expect(hers?.html).toContain('<strong>no</strong>')
  expect(hers?.text).toMatch(/There’s no dishwasher\.[\s\S]*\/rsvp\//)
  expect(hers?.headers).not.toHaveProperty('List-Unsubscribe')
  const [eves] = await mailbox('eve@example.org')
  expect(eves?.headers).toMatchObject({ 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' })
  expect((await mailbox(bo.email)).map(({ subject }) => subject)).not.toContain('Bring a mug')
  const view = valued(await getMessage(olga, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser))
  expect(view).toMatchObject({ state: 'sent', outcome: { counts: { sent: 3, dropped: 1, failed: 0, waiting: 0 } } })
})

it('lets guests of the last event unsubscribe, who never subscribed', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const before = await anEvent({ startsAt: fromNow(3 * day) })
  valued(await rsvpAsMember(ana, before.id))
  await db().event.update({ where: { id: before.id }, data: { startsAt: fromNow(-2 * day), endsAt: fromNow(-day) } })
  const event = await anEvent()
  const send = async () => {
    const message = aMessage(event, { last: true, intent: 'send' })
    const written = await saveOrSendMessage(olga, message)
    if (written.ok) await queueMessageMails(message.id)
    await deliver()
    return written
  }
  valued(await send())
  const [mail] = (await mailbox(ana.email)).filter(({ subject }) => subject === 'Bring a mug')
  expect(mail?.headers).toMatchObject({ 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' })
  const token = /\/unsubscribe\/([\w.-]+)/.exec(mail?.text ?? '')?.[1] ?? ''
  expect(await getUnsubscribePageData(token)).toEqual({ state: 'subscribed', email: ana.email })
  for (let times = 0; times < 2; times++) valued(await unsubscribe(token))
  expect(await getUnsubscribePageData(token)).toEqual({ state: 'ended', email: ana.email, undo: false })
  expect(codeOf(await send())).toBe('no-recipients')
})

it('reaches people with a tag once, but no one who unsubscribed or was blocked', async () => {
  const olga = await aMember('Olga', 'organizer')
  const [ana, bo, cy, di] = [await aMember('Ana'), await aMember('Bo'), await aMember('Cy'), await aMember('Di')]
  const event = await anEvent()
  const view = async (id = newId()) =>
    valued(await getMessage(olga, { eventId: event.id, id, page: 1 }, readTopicTeaser))
  expect((await view()).tags).toEqual([])
  for (const { id } of [ana, bo, cy, di]) valued(await setPersonTags(olga, { personId: id, tags: ['speaker'] }))
  valued(await setPersonTags(olga, { personId: olga.id, tags: ['host'] }))
  valued(await rsvpAsMember(ana, event.id))
  await subscribe('cy')
  await db().subscription.update({ where: { email: cy.email }, data: { endedAt: new Date() } })
  await db().person.update({ where: { id: di.id }, data: { removedAt: new Date() } })
  expect((await view()).tags).toEqual([
    { tag: 'host', count: 1 },
    { tag: 'speaker', count: 2 },
  ])
  expect(codeOf(await saveOrSendMessage(olga, aMessage(event, { tag: 'nobody', intent: 'send' })))).toBe(
    'no-recipients',
  )
  const message = aMessage(event, { going: true, tag: 'Speaker', intent: 'send' })
  valued(await saveOrSendMessage(olga, message))
  await queueMessageMails(message.id)
  expect(await recipients()).toEqual(['ana', 'bo'])
  await deliver()
  const [mail] = await mailbox(bo.email)
  expect(mail?.headers).toMatchObject({ 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' })
  expect(mail?.text).not.toContain('last event')
  valued(await unsubscribe(/\/unsubscribe\/([\w.-]+)/.exec(mail?.text ?? '')?.[1] ?? ''))
  expect((await view()).tags).toContainEqual({ tag: 'speaker', count: 1 })
})

it('keeps the tag of a draft, also once no one has it', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent()
  const message = aMessage(event, { tag: 'speaker' })
  valued(await saveOrSendMessage(olga, message))
  const { saved, tags } = valued(
    await getMessage(olga, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser),
  )
  expect([saved?.tag, tags]).toEqual(['speaker', [{ tag: 'speaker', count: 0 }]])
})

it('goes to the organizer as a test that saves nothing, and is kept as a draft', async () => {
  const [olga, ole] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer')]
  const event = await anEvent()
  const message = aMessage(event, { intent: 'try' })
  valued(await saveOrSendMessage(olga, message))
  await deliver()
  expect(await mailbox(olga.email)).toMatchObject([{ subject: 'Bring a mug' }])
  const view = () => getMessage(ole, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser).then(valued)
  expect((await view()).saved).toBeNull()
  valued(await saveOrSendMessage(olga, { ...message, intent: 'save' }))
  valued(await saveOrSendMessage(olga, { ...message, revision: 1, markdown: 'Only trying this out' }))
  expect(await view()).toMatchObject({
    state: 'draft',
    saved: { markdown: message.markdown, revision: 1 },
    outcome: null,
  })
  valued(await saveOrSendMessage(ole, { ...message, intent: 'save', revision: 1, subject: 'Bring two mugs' }))
  expect(codeOf(await saveOrSendMessage(olga, { ...message, intent: 'save', revision: 1 }))).toBe('edited-meanwhile')
  expect((await view()).saved?.subject).toBe('Bring two mugs')
  expect(await getMessages(olga, event.id)).toMatchObject([{ state: 'draft', mailed: 0 }])
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(codeOf(await saveOrSendMessage(actor, message))).toBe('organizers-only')
    expect(codeOf(await getMessage(actor, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser))).toBe(
      'organizers-only',
    )
    expect(await getMessages(actor, event.id)).toEqual([])
  }
})

it('can be scheduled in the event’s time zone, and stopped until then', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent()
  valued(await rsvpAsMember(await aMember('Ana'), event.id))
  const later = { date: localDateOf(fromNow(3 * day), event.timeZone), time: '09:30' }
  const message = aMessage(event, { going: true, intent: 'send', ...later })
  const codeFor = async (change: object) => codeOf(await saveOrSendMessage(olga, { ...message, ...change }))
  expect(await codeFor({ date: '2020-01-01' })).toBe('invalid')
  expect(await codeFor({ time: undefined })).toBe('invalid')
  expect(await codeFor({ going: false })).toBe('no-audience')
  expect(await codeFor({ going: false, waitlist: true, date: undefined, time: undefined })).toBe('no-recipients')
  expect(await codeFor({ eventId: (await anEvent({ status: 'draft' })).id })).toBe('not-published')
  valued(await saveOrSendMessage(olga, message))
  const view = () => getMessage(olga, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser).then(valued)
  expect(await view()).toMatchObject({ state: 'scheduled', when: later })
  await queueMessageMails(message.id)
  expect(await recipients()).toEqual([])
  expect(await codeFor({ intent: 'save', revision: 1 })).toBe('message-sent')
  valued(await cancelScheduledMessage(olga, message.id, event.id))
  valued(await cancelScheduledMessage(olga, message.id, event.id))
  expect(await view()).toMatchObject({ state: 'draft', when: later })
  await db().guestMessage.update({ where: { id: message.id }, data: { sendAt: fromNow(-1_000) } })
  await queueMessageMails(message.id)
  expect(await recipients()).toEqual(['ana'])
  expect(codeOf(await cancelScheduledMessage(olga, message.id, event.id))).toBe('message-sent')
})

it('can be scheduled before anyone has a seat, keeps its date when stopped, and is deleted only as a draft', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  const later = { date: localDateOf(fromNow(3 * day), event.timeZone), time: '09:30' }
  const message = aMessage(event, { going: true, intent: 'send', ...later })
  valued(await saveOrSendMessage(olga, message))
  expect(codeOf(await deleteMessageDraft(olga, message.id, event.id))).toBe('message-sent')

  // As an earlier release stored it.
  await db().guestMessage.updateMany({ data: { draftDate: null, draftTime: null } })
  valued(await unpublishEvent(olga, event.id))
  const view = valued(await getMessage(olga, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser))
  expect(view).toMatchObject({ state: 'draft', when: later })

  expect(codeOf(await deleteMessageDraft(olga, message.id, null))).toBe('no-such-message')
  valued(await deleteMessageDraft(olga, message.id, event.id))
  expect(await getMessages(olga, event.id)).toEqual([])
})

it('is only saved if its button named another time than its fields', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await rsvpAsMember(await aMember('Ana'), event.id))
  const date = localDateOf(fromNow(3 * day), event.timeZone)
  const message = aMessage(event, { going: true })
  valued(await saveOrSendMessage(olga, message))
  const press = async (revision: number, fields: object) =>
    valued(await saveOrSendMessageByButton(olga, { ...message, intent: 'send', revision, ...fields })).isButtonOutdated

  expect(await press(1, { buttonDate: date })).toBe(true)
  expect(await press(2, { buttonDate: '', date, time: '09:30' })).toBe(true)
  expect(await press(3, { buttonDate: date, date, time: '09:30' })).toBe(false)
})

it.each([
  ['sending', {}],
  ['scheduled', { date: '2099-01-18', time: '09:30' }],
])('is %s at the first press after an edit, unless the button counted other people', async (state, when) => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await rsvpAsMember(await aMember('Ana'), event.id))
  const message = aMessage(event, { waitlist: true })
  valued(await saveOrSendMessage(olga, message))
  const press = async (revision: number, fields: object) => {
    valued(await saveOrSendMessageByButton(olga, { ...message, intent: 'send', revision, ...when, ...fields }))
    return valued(await getMessage(olga, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser))
  }

  expect(await press(1, { going: true, buttonHasCount: true })).toMatchObject({ state: 'draft' })
  const edit = { subject: 'New subject', markdown: 'New text.', going: true, waitlist: false }
  expect(await press(2, edit)).toMatchObject({ state, saved: { subject: 'New subject' } })
})

/** Schedules a message, and lets its time come. */
async function aDueMessage(olga: Member, event: Event, change: object): Promise<string> {
  const later = { date: localDateOf(fromNow(3 * day), event.timeZone), time: '09:30' }
  const message = aMessage(event, { subject: 'See you tomorrow', intent: 'send', ...later, ...change })
  valued(await saveOrSendMessage(olga, message))
  await db().guestMessage.update({ where: { id: message.id }, data: { sendAt: fromNow(-1_000) } })
  return message.id
}

it('is a draft again once its event is canceled, and can still be sent after that', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const event = await anEvent()
  valued(await rsvpAsMember(ana, event.id))
  const id = await aDueMessage(olga, event, { going: true })
  expect(valued(await cancelEvent(olga, event.id, 'The room is gone.'))).toEqual({
    mailed: 1,
    stopped: [{ id, eventId: event.id, subject: 'See you tomorrow' }],
  })
  await queueMessageMails(id)
  expect(await recipients()).toEqual([])
  const view = valued(await getMessage(olga, { eventId: event.id, id, page: 1 }, readTopicTeaser))
  expect(view).toMatchObject({ state: 'draft', saved: { sendAt: null, subject: 'See you tomorrow' } })
  const sorry = aMessage(event, { going: true, subject: 'Dinner instead?', intent: 'send' })
  valued(await saveOrSendMessage(olga, sorry))
  await queueMessageMails(sorry.id)
  await deliver()
  const [mail, ...others] = await mailbox(ana.email)
  expect(others.map(({ subject }) => subject)).toEqual(['Canceled: Coffee Chat'])
  expect(mail?.subject).toBe('Dinner instead?')
  expect(mail?.text).not.toContain('Change or cancel your RSVP')
})

it('does not reach guests late, after they read that the event is canceled', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const event = await anEvent()
  valued(await rsvpAsMember(ana, event.id))
  await subscribe('eve')
  const message = aMessage(event, { going: true, subscribers: true, subject: 'See you soon', intent: 'send' })
  valued(await saveOrSendMessage(olga, message))
  await queueMessageMails(message.id)
  expect(valued(await cancelEvent(olga, event.id, 'The room is gone.'))).toEqual({ mailed: 1, stopped: [] })
  await deliver()
  expect((await mailbox(ana.email)).map(({ subject }) => subject)).toEqual(['Canceled: Coffee Chat'])
  // No one told subscribers.
  expect(await mailbox('eve@example.org')).toMatchObject([{ subject: 'See you soon' }])
})

it('is a draft again once its event is unpublished', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent()
  await subscribe('eve')
  await db().person.create({ data: { id: newId(), email: 'eve@example.org', name: 'Eve', tags: ['friend'] } })
  // A sent message to subscribers would be an invitation, which keeps the event published.
  const sent = aMessage(event, { tag: 'friend', intent: 'send' })
  valued(await saveOrSendMessage(olga, sent))
  await queueMessageMails(sent.id)
  expect(await db().outgoingMail.count({ where: { recipient: 'eve@example.org' } })).toBe(1)
  const id = await aDueMessage(olga, event, { subscribers: true })
  expect(valued(await unpublishEvent(olga, event.id))).toEqual({
    mailed: 0,
    stopped: [{ id, eventId: event.id, subject: 'See you tomorrow' }],
  })
  await queueMessageMails(id)
  await deliver()
  expect(await mailbox('eve@example.org')).toEqual([])
  expect(await getMessages(olga, event.id)).toMatchObject([{ state: 'draft' }, { state: 'sent' }])
})

it('says why an email failed', async () => {
  const smtp = await startSmtp()
  try {
    const olga = await aMember('Olga', 'organizer')
    const event = await anEvent()
    await subscribe('ana')
    const message = aMessage(event, { subscribers: true, intent: 'send' })
    valued(await saveOrSendMessage(olga, message))
    await queueMessageMails(message.id)
    setEnv({ ...local, mailUrl: smtp.url })
    smtp.replies.recipient = '550 5.1.1 no such user'
    await deliver()
    const view = valued(await getMessage(olga, { eventId: event.id, id: message.id, page: 1 }, readTopicTeaser))
    expect(view.outcome).toMatchObject({
      counts: { failed: 1 },
      rows: [{ recipient: 'ana@example.org', status: 'failed', reason: expect.stringContaining('no such user') }],
    })
  } finally {
    await smtp.close()
  }
})

it('writes to one pool, with the way in that these guests need', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ mode: 'hybrid', place: 'Back room', separateSeats: true, onlineSeats: 1 })
  valued(await rsvpAsMember(await aMember('Ana'), event.id, { mode: 'in-person' }))
  for (const name of ['Bo', 'Cy']) valued(await rsvpAsMember(await aMember(name), event.id, { mode: 'online' }))
  valued(
    await saveOrSendMessage(olga, aMessage(event, { going: true, waitlist: true, pool: 'online', intent: 'send' })),
  )
  await runDueJobs()
  expect(await recipients()).toEqual(['bo', 'cy'])
  const [[seated], [waiting]] = [await mailbox('bo@example.org'), await mailbox('cy@example.org')]
  expect(seated?.text).toMatch(/dishwasher.*\/j\//s)
  expect(seated?.text).not.toContain('Back room')
  expect(waiting?.text).not.toContain('/j/')
})

it('writes to subscribers without an event, once', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await rsvpAsMember(await aMember('Bo'), event.id))
  await subscribe('ana')
  const message = aMessage(event, { eventId: '', subscribers: true, going: true, intent: 'send' })
  const presses = await Promise.all([saveOrSendMessage(olga, message), saveOrSendMessage(olga, message)])
  expect(presses.map(codeOf)).toEqual(['ok', 'ok'])
  await runDueJobs()
  expect(await recipients()).toEqual(['ana'])
  expect(await db().auditEntry.count({ where: { act: 'news-sent' } })).toBe(1)
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.text).toMatch(/dishwasher.*\/unsubscribe\//s)
  expect(mail?.text).not.toContain('/events/')
})

it('offers a seat to subscribers who have no RSVP', async () => {
  const [olga, event] = [await aMember('Olga', 'organizer'), await anEvent()]
  valued(await rsvpAsMember(await aMember('Bo'), event.id))
  await subscribe('ana', 'bo')
  valued(await saveOrSendMessage(olga, aMessage(event, { subscribers: true, intent: 'send' })))
  await runDueJobs()
  expect((await mailbox('ana@example.org'))[0]?.text).toMatch(/Save my seat:\n.*\/invitation\//)
  expect((await mailbox('bo@example.org'))[0]?.text).toMatch(/See the topics:\n.*\/seat\//)
})
