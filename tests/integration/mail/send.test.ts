import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { subscriberFooter } from '#domains/events/mail-parts/mail'
import { cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { enqueueMail } from '#domains/mail/outbox'
import { getFailedMails, getRetryingMails } from '#domains/mail/queries'
import { sendQueuedMail } from '#domains/mail/send'
import { closeTransport, deliverMail } from '#domains/mail/transport'
import { mailTemplates, workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { isOutage } from '#lib/db/outage'
import { env, setEnv } from '#lib/env'
import { singleton } from '#lib/singleton'
import { deliver, jobs, mailbox, outbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, valued } from '#tests/support/community/factories'
import { type SmtpServer, startSmtp } from '#tests/support/mail/smtp'
import { makeCertificate } from '#tests/support/network/certificate'
import { freePort } from '#tests/support/network/ports'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a mail was not accepted')

const local = env()
const mailTransport = singleton('mail-transport')
let smtp: SmtpServer

beforeEach(async () => {
  smtp = await startSmtp()
})

afterEach(async () => {
  setEnv(local)
  mailTransport.value = undefined
  await smtp.close()
})

const useSmtp = () => setEnv({ ...local, mailUrl: smtp.url })

/** Creates a waiting mail for a request. */
async function aMail(to = 'ana@example.org'): Promise<string> {
  await aRequest(await anEvent(), to)
  const mail = (await outbox('rsvp-request')).find(({ recipient }) => recipient === to)
  return mail?.id ?? ''
}

const send = (mailId: string, last = false) => workers['send-mail']({ mailId }, { attempt: 1, last })
const rowOf = (id: string) => db().outgoingMail.findUniqueOrThrow({ where: { id } })

it.each([
  ['the recipient, for now', { recipient: '451 later' }],
  ['the message, for now', { message: '452 full' }],
  ['our login, which says nothing of the mail', { login: '535 wrong password' }],
  ['us without a login', { sender: '530 5.7.0 Authentication Required' }],
  ['us without encryption', { sender: '530 5.7.0 Must issue a STARTTLS command first' }],
  ['our sender', { sender: '553 5.7.1 Sender address rejected: not owned by user' }],
  ['our sender, which it says of the recipient', { recipient: '553 5.7.1 <a@example.org>: Sender address rejected' }],
  ['to relay', { recipient: '554 5.7.1 <ana@example.org>: Relay access denied' }],
  ['more mail today', { sender: '550 5.4.5 Daily user sending limit exceeded' }],
  ['more mail today, at the end', { message: '550 5.4.5 Daily sending quota exceeded' }],
  ['the recipient, for an unknown reason', { recipient: '550 no' }],
  ['the message, for an unknown reason', { message: '554 no' }],
  ['nothing and hangs up on the message', { message: null }],
])('throws if the server rejects %s temporarily, so that the job is retried', async (_what, reply) => {
  useSmtp()
  const mailId = await aMail()
  const usual = { ...smtp.replies }
  Object.assign(smtp.replies, reply)
  await expect(send(mailId)).rejects.toThrow('was not accepted')
  expect(await rowOf(mailId)).toMatchObject({ sentAt: null, failedAt: null, attempts: 1 })
  Object.assign(smtp.replies, usual)
  await send(mailId)
  expect(await rowOf(mailId)).toMatchObject({ sentAt: expect.any(Date), failedAt: null, lastError: null })
})

const passTwoDays = () =>
  db().$executeRaw`UPDATE graphile_worker._private_jobs SET created_at = now() - interval '49 hours'`

it.each([
  ['the recipient for good', { recipient: '550 5.1.1 <ana@example.org> nobody here' }, false],
  ['the message for good', { message: '552 5.3.4 too large' }, false],
  ['it for an unknown reason, at the last try', { message: '554 no' }, true],
  ['it for now, at the last try', { recipient: '451 later' }, true],
])('lists a mail as failed if the server rejects %s permanently', async (_what, reply, last) => {
  useSmtp()
  const mailId = await aMail()
  Object.assign(smtp.replies, reply)
  if (last) await passTwoDays()
  await send(mailId, last)
  const failed = valued(await getFailedMails(await aMember('Olga', 'organizer'))).mails
  expect(failed).toMatchObject([{ id: mailId, kind: 'rsvp-request', recipient: 'ana@example.org' }])
  expect(failed[0]?.lastError).toMatch(/refused it with \d{3}/)
  expect(failed[0]?.lastError).not.toContain('@')
  expect(codeOf(await getFailedMails(await aMember('Mia')))).toBe('organizers-only')
})

it.each([
  [{ login: '535 5.7.8 Bad credentials' }, /didn’t accept our user name and password.*It said: 535 5\.7\.8 Bad/],
  [{ login: '550 5.7.30 Basic authentication is not supported' }, /^Microsoft 365 .* another provider\./],
  [{ sender: '553 not yours' }, /Set MAIL_FROM to an address your account can send from\. A new account may/],
  [{ sender: '550 5.4.5 Daily user sending limit exceeded' }, /sending limit of the mail account is used up/],
  [{ sender: '530 5.7.0 Must issue a STARTTLS command first' }, /use smtps:\/\/ for port 465/],
])('tells organizers what to fix while a mail waits: %j', async (reply, advice) => {
  useSmtp()
  const mailId = await aMail()
  Object.assign(smtp.replies, reply)
  await expect(send(mailId)).rejects.toThrow()
  expect(valued(await getRetryingMails(await aMember('Olga', 'organizer')))).toEqual([
    { count: 1, reason: expect.stringMatching(advice) },
  ])
  expect(codeOf(await getRetryingMails(await aMember('Mia')))).toBe('organizers-only')
  Object.assign(smtp.replies, { login: '235 welcome', sender: '250 fine' })
  await send(mailId)
  expect(valued(await getRetryingMails(await aMember('Ola', 'organizer')))).toEqual([])
})

it('sends a mail after the mail server restarted during its delivery', async () => {
  // A port that no one else can take during the restart.
  const port = await freePort()
  await smtp.close()
  smtp = await startSmtp({ port })
  useSmtp()
  const mailId = await aMail()
  smtp.replies.message = null
  await expect(send(mailId)).rejects.toThrow('was not accepted')
  await smtp.close()
  await expect(send(mailId)).rejects.toThrow('was not accepted')
  expect(await rowOf(mailId)).toMatchObject({ failedAt: null, lastError: expect.stringContaining('(ECONNREFUSED)') })
  smtp = await startSmtp({ port })
  await send(mailId)
  expect(await rowOf(mailId)).toMatchObject({ sentAt: expect.any(Date), attempts: 3, lastError: null })
  expect(smtp.messages).toHaveLength(1)
})

it('sends emails over one connection, and over the next one if the server ends it', async () => {
  useSmtp()
  await send(await aMail('ana@example.org'))
  await send(await aMail('ben@example.org'))
  expect(smtp.connections()).toBe(1)
  smtp.hangUp()
  await send(await aMail('cleo@example.org'))
  expect(smtp.connections()).toBe(2)
  smtp.replies.sender = () => (smtp.connections() === 2 ? '421 4.7.0 Too many messages on this connection' : '250 fine')
  await send(await aMail('dan@example.org'))
  expect(smtp.connections()).toBe(3)
  expect(smtp.messages).toHaveLength(4)
})

async function startSelfSignedSmtp() {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-smtp-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const secure = await startSmtp({ tls: makeCertificate(folder) })
  onTestFinished(secure.close)
  return secure
}

it('sends through a server on loopback with a self-signed certificate, and greets it with the site’s host', async () => {
  const secure = await startSelfSignedSmtp()
  setEnv({ ...local, mailUrl: secure.url, siteUrl: 'https://meet.example.org' })

  await send(await aMail())

  expect(secure.messages).toHaveLength(1)
  expect(secure.greetings).toEqual(['meet.example.org'])
})

it('says how to trust a self-signed certificate that it rejects', async () => {
  const secure = await startSelfSignedSmtp()
  setEnv({ ...local, mailUrl: `${secure.url}?tls.rejectUnauthorized=true` })
  const mailId = await aMail()
  await expect(send(mailId)).rejects.toThrow('was not accepted')
  expect(secure.messages).toEqual([])
  expect((await rowOf(mailId)).lastError).toMatch(/NODE_EXTRA_CA_CERTS.*\(DEPTH_ZERO_SELF_SIGNED_CERT\)/)
})

it("quotes a sender's name with a colon, which would otherwise be a group", async () => {
  setEnv({ ...local, mailUrl: smtp.url, mailFrom: 'Lean Coffee: Berlin, <hello@example.org>' })
  await send(await aMail())
  expect(/^From: (.*)$/im.exec(smtp.messages[0] ?? '')?.[1]).toBe('"Lean Coffee: Berlin," <hello@example.org>')
})

it.each([
  ['hello@example.org', 'Tea Chat', 'Tea Chat <hello@example.org>'],
  ['<hello@example.org>', 'Tea: <a@example.org>', '"Tea: <a@example.org>" <hello@example.org>'],
  ['Olga <hello@example.org>', 'Tea Chat', 'Olga <hello@example.org>'],
])('sends in the community’s name unless MAIL_FROM gives one: %s', async (mailFrom, name, from) => {
  await db().site.create({ data: { name, tagline: '', frequency: '', timeZone: 'UTC' } })
  setEnv({ ...local, mailUrl: smtp.url, mailFrom })
  await send(await aMail())
  expect(/^From: (.*)$/im.exec(smtp.messages[0] ?? '')?.[1]).toBe(from)
})

it('lists a mail as failed if no server responds to the last attempt', async () => {
  useSmtp()
  const mailId = await aMail()
  await smtp.close()
  await passTwoDays()
  await expect(send(mailId)).rejects.toThrow()
  await send(mailId, true)
  expect(await rowOf(mailId)).toMatchObject({
    failedAt: expect.any(Date),
    lastError: expect.stringContaining('can’t reach the mail server'),
  })
})

it('keeps the Message-ID in a retry, and never sends a delivered mail again', async () => {
  useSmtp()
  const mailId = await aMail()
  await send(mailId)
  await db().outgoingMail.updateMany({ data: { sentAt: null } })
  await send(mailId)
  await send(mailId)
  expect(smtp.messages).toHaveLength(2)
  const headers = (name: string) => smtp.messages.map((text) => new RegExp(`^${name}: (.*)$`, 'im').exec(text)?.[1])
  expect(headers('message-id')).toEqual(Array(2).fill(`<${mailId}@127.0.0.1>`))
  expect(headers('x-pm-metadata-mail')).toEqual([mailId, mailId])
  expect(headers('to')).toEqual(Array(2).fill('ana@example.org'))
  expect(headers('auto-submitted')).toEqual(Array(2).fill('auto-generated'))
})

it('waits while the database is read-only, then sends once', async () => {
  useSmtp()
  const mailId = await aMail()
  await db().$executeRaw`
    CREATE FUNCTION disk_full() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION USING ERRCODE = ''53100''; END'`
  await db().$executeRaw`
    CREATE TRIGGER disk_full BEFORE UPDATE ON "OutgoingMail" FOR EACH ROW EXECUTE FUNCTION disk_full()`
  try {
    for (let tries = 0; tries < 3; tries++) await expect(send(mailId)).rejects.toSatisfy(isOutage)
    expect(smtp.messages).toEqual([])
  } finally {
    await db().$executeRaw`DROP FUNCTION disk_full CASCADE`
  }
  await send(mailId)
  expect(smtp.messages).toHaveLength(1)
})

it('stores a repeated mail only once in the local mailbox', async () => {
  const mailId = await aMail()
  await send(mailId)
  await db().outgoingMail.updateMany({ data: { sentAt: null } })
  await send(mailId)
  expect(await mailbox('ana@example.org')).toHaveLength(1)
})

it('sends an invitation as a calendar part with its method', async () => {
  useSmtp()
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana' }, 'a test'))
  await deliver()
  expect(smtp.messages.filter((text) => /Content-Type: text\/calendar;.*method=REQUEST/i.test(text))).toHaveLength(1)
  expect(smtp.messages.every((text) => /text\/plain/.test(text) && /text\/html/.test(text))).toBe(true)
})

it('drops an invitation that is no longer valid', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana' }, 'a test'))
  valued(await cancelRsvpByLink(link))
  await deliver()
  expect(await outbox('rsvp-confirmed')).toMatchObject([{ sentAt: null, droppedAt: expect.any(Date) }])
  const methods = (await mailbox('ana@example.org')).flatMap((mail) => mail.attachments.map((one) => one.contentType))
  expect(methods).toEqual(['text/calendar; method=CANCEL; charset=utf-8'])
})

it('drops an invitation that a newer one replaces', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana' }, 'a test'))
  await db().rsvp.updateMany({ data: { sequence: 1 } })
  await deliver()
  expect(await outbox('rsvp-confirmed')).toMatchObject([{ sentAt: null, droppedAt: expect.any(Date) }])
})

it('leaves no mail and no job when its transaction is rolled back', async () => {
  const event = await anEvent()
  const rollback = transaction(async (tx) => {
    await enqueueMail(tx, { kind: 'rsvp-request', to: 'ana@example.org', payload: { requestId: event.id } })
    throw new Error('rolled back')
  })
  await expect(rollback).rejects.toThrow('rolled back')
  expect(await outbox()).toEqual([])
  expect(await jobs()).toEqual([])
})

it('opens at most three connections', async () => {
  useSmtp()
  const mail = { subject: 'Hi', text: 'Hi', html: 'Hi' }
  await Promise.all(['a', 'b', 'c', 'd'].map((id) => deliverMail(id, 'ana@example.org', mail)))
  expect([smtp.connections(), smtp.messages.length]).toEqual([3, 4])
})

it('shows a refusal that it does not recognize once, for all emails that wait', async () => {
  useSmtp()
  for (const name of ['ana', 'bo']) {
    smtp.replies.recipient = `550 Slow down (session ${name})`
    await expect(send(await aMail(`${name}@example.org`))).rejects.toThrow('was not accepted')
  }
  const held = valued(await getRetryingMails(await aMember('Olga', 'organizer')))
  expect(held).toEqual([{ count: 2, reason: expect.stringContaining('550 Slow down') }])
})

it('blocks a guest’s dead address, but none that was only typed, deleted, or refused for another reason', async () => {
  useSmtp()
  const event = await anEvent()
  for (const name of ['Ana', 'Bo']) valued(await rsvpAsMember(await aMember(name), event.id))
  await aMail('typed@example.org')
  await transaction((tx) => enqueueMail(tx, { kind: 'farewell', to: 'deleted@example.org', payload: {} }))
  smtp.replies.recipient = (to) => (to === 'bo@example.org' ? '550 Slow down' : '550 5.1.1 no such user')
  for (const { id } of await outbox()) await send(id, true)
  expect(await db().suppressedAddress.findMany()).toMatchObject([{ email: 'ana@example.org' }])
})

it('sends emails to subscribers but not to guests through MAIL_BROADCAST_URL, and names that setting if they fail', async () => {
  const broadcast = await startSmtp()
  onTestFinished(broadcast.close)
  onTestFinished(closeTransport)
  setEnv({ ...local, mailUrl: smtp.url, mailBroadcastUrl: broadcast.url })
  const mailId = await aMail('subscriber@example.org')
  const render = async () => ({ subject: 'Hi', text: 'Hi', html: 'Hi', headers: subscriberFooter('token').headers })
  const announce = () =>
    sendQueuedMail({ ...mailTemplates, 'rsvp-request': render }, mailId, { attempt: 1, last: false })
  broadcast.replies.login = '535 wrong password'
  await expect(announce()).rejects.toThrow('was not accepted')
  expect((await rowOf(mailId)).lastError).toContain('Check them in MAIL_BROADCAST_URL.')
  broadcast.replies.login = '235 welcome'
  await announce()
  await send(await aMail('guest@example.org'))
  expect(broadcast.messages).toEqual([expect.stringContaining('To: subscriber@')])
  expect(smtp.messages).toEqual([expect.stringContaining('To: guest@')])
})

it.each(['subscriber-asked', 'guest-asked'])(
  'sends %s through MAIL_BROADCAST_URL, since it goes to a whole list',
  async (kind) => {
    const broadcast = await startSmtp()
    onTestFinished(broadcast.close)
    onTestFinished(closeTransport)
    setEnv({ ...local, mailUrl: smtp.url, mailBroadcastUrl: broadcast.url })
    const id = await aMail('imported@example.org')
    await db().outgoingMail.update({ where: { id }, data: { kind } })

    const render = async () => ({ subject: 'Hi', text: 'Hi', html: 'Hi' })
    await sendQueuedMail({ ...mailTemplates, [kind]: render }, id, { attempt: 1, last: false })

    expect([broadcast.messages.length, smtp.messages.length]).toEqual([1, 0])
  },
)
