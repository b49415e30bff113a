import { ServerResponse } from 'node:http'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { cancelRsvpByLink, rsvpAsMember, undoCancelByLink } from '#domains/events/rsvp/commands'
import { getInboundStatus } from '#domains/mail/bounces-and-inbound-webhook'
import { unblockEmailAddress } from '#domains/mail/commands'
import { getFailedMails, getSuppressedAddresses } from '#domains/mail/queries'
import { findActiveSubscriptionId, optOutOfEmails, upsertSubscription } from '#domains/people/subscriptions/store'
import { db, transaction } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env, setEnv } from '#lib/env'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { log } from '#lib/log'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox, outbox, tokenIn } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, linkOf, rsvpsOf, valued } from '#tests/support/community/factories'
import { aBounce, aReply, asJson, asMultipart, type Post, rawPosts, reportPosts } from '#tests/support/mail/inbound'
import { allowLog } from '#tests/support/runner/strict-log'
import { POST } from '../../../app/api/mail/inbound/route.ts'

allowLog('the inbound hook')

const local = env()
afterEach(() => setEnv(local))

const secret = 'a-secret-of-the-provider'
beforeEach(() => setEnv({ ...local, mailInboundSecret: secret }))

function post({ body, type }: Post, authorization = `Bearer ${secret}`): Promise<Response> {
  const headers = { authorization, 'content-type': type }
  const request = new Request('http://127.0.0.1/api/mail/inbound', { method: 'POST', headers, body })
  const context = { response: new ServerResponse(request as never), address: '127.0.0.1', loopback: true, nonce: '' }
  return withRequestContext(context, () => POST(request, { params: Promise.resolve({}) }))
}

/** Posts a raw message or a provider's request. Returns what the site did, or the code of its refusal. */
async function receive(given: string | Post, authorization?: string): Promise<string> {
  const answer = await post(typeof given === 'string' ? { body: given, type: 'message/rfc822' } : given, authorization)
  const { done, code } = await answer.json()
  return done ?? code
}

const aLetter = 'From: ana@example.org\r\n\r\nHello'

async function aGuest(email = 'ana@example.org') {
  const event = await anEvent()
  const ana = { ...(await aMember('Ana')), email }
  await db().person.update({ where: { id: ana.id }, data: { email } })
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  const [invitation] = await invitations(ana.email)
  const { uid, sequence } = invitation as unknown as { uid: string; sequence: number }
  const same = { uid, sequence, from: ana.email }
  const start = Date.now()
  const answers = (answer: string, seconds: number, change: object = {}) =>
    receive(aReply({ ...same, answer, at: new Date(start + seconds * 1_000), ...change }))
  const [sent] = await outbox('rsvp-confirmed')
  return { event, ana, answers, same, mailId: sent?.id ?? '' }
}

const statusAt = async (event: Event) => (await rsvpsOf(event))[0]?.status

it('cancels the RSVP on a “No” and restores it on a later “Yes”, in whatever order they arrive', async () => {
  const { event, ana, answers } = await aGuest()
  expect(await answers('ACCEPTED', 1)).toBe('noted')
  expect(await answers('DECLINED', 10)).toBe('canceled')
  expect(await answers('DECLINED', 10)).toBe('ignored')
  expect(await statusAt(event)).toBe('cancelled')
  await deliver()
  expect((await mailbox(ana.email))[0]?.subject).toMatch(/^RSVP canceled/)
  expect(await answers('ACCEPTED', 5)).toBe('ignored')
  expect(await answers('ACCEPTED', 20)).toBe('restored')
  expect(await answers('TENTATIVE', 30)).toBe('noted')
  expect(await answers('DECLINED', 15)).toBe('ignored')
  expect(await statusAt(event)).toBe('going')
})

it('leaves alone what the guest chose on the site since', async () => {
  const { event, ana, answers } = await aGuest()
  const [rsvp] = await rsvpsOf(event)
  const link = linkOf(event, rsvp?.id ?? '', ana.email)
  valued(await cancelRsvpByLink(link))
  expect(await answers('ACCEPTED', 10)).toBe('ignored')
  expect(await statusAt(event)).toBe('cancelled')
  valued(await undoCancelByLink(link))
  expect(await answers('DECLINED', 20)).toBe('ignored')
  expect(await statusAt(event)).toBe('going')
})

it('takes an answer only from the guest’s own address', async () => {
  const { event, answers } = await aGuest()
  await aMember('Mallory')
  expect(await answers('DECLINED', 1, { from: 'mallory@example.org' })).toBe('ignored')
  expect(await answers('DECLINED', 1, { from: 'mallory@example.org', attendee: 'ana@example.org' })).toBe('ignored')
  expect(await answers('DECLINED', 1, { uid: `${newId()}@example.org` })).toBe('ignored')
  expect(await statusAt(event)).toBe('going')
})

it('stops emails to an address that bounced, except those that someone asks for', async () => {
  const { event, ana } = await aGuest()
  const olga = await aMember('Olga', 'organizer')
  const [sent] = await outbox('rsvp-confirmed')
  const mailId = sent?.id ?? ''
  expect(await receive(aBounce(newId()))).toBe('ignored')
  expect(await receive(aBounce(mailId, '4.4.1', 'delayed'))).toBe('ignored')
  expect(await receive(aBounce(mailId, '5.2.2'))).toBe('bounced')
  expect(await getSuppressedAddresses(olga)).toEqual([])
  for (const _twice of [1, 2]) expect(await receive(aBounce(mailId))).toBe('bounced')
  expect(await getSuppressedAddresses(olga)).toMatchObject(
    [{ email: ana.email, reason: /no such user here/ }].map((one) => ({
      ...one,
      reason: expect.stringMatching(one.reason),
    })),
  )
  expect(valued(await getFailedMails(olga)).mails).toMatchObject([{ id: mailId, mayResend: true }])
  const [rsvp] = await rsvpsOf(event)
  valued(await cancelRsvpByLink(linkOf(event, rsvp?.id ?? '', ana.email)))
  await deliver()
  expect((await outbox('rsvp-cancelled'))[0]).toMatchObject({
    sentAt: null,
    lastError: expect.stringContaining('no longer'),
  })
  valued(await unblockEmailAddress(olga, ana.email))
  expect(await getSuppressedAddresses(olga)).toEqual([])
  expect(codeOf(await unblockEmailAddress(await aMember('Mia'), ana.email))).toBe('organizers-only')
})

it('survives a message of 30 MB and parts that are nested deeply', async () => {
  const { event, answers } = await aGuest()
  const large = aLetter.padEnd(30 * 1024 * 1024, 'a')
  expect(await receive(large)).toBe('ignored')
  expect(await receive(asMultipart({ email: large }))).toBe('ignored')
  const deep = Array.from(
    { length: 5_000 },
    (_, at) => `Content-Type: multipart/mixed; boundary=p${at}\r\n\r\n--p${at}`,
  )
  expect(await receive(['From: a@example.org', ...deep].join('\r\n'))).toBe('ignored')
  expect(await getInboundStatus(await aMember('Olga', 'organizer'))).toMatchObject({ refused: null })
  expect(await answers('DECLINED', 1)).toBe('canceled')
  expect(await statusAt(event)).toBe('cancelled')
  expect(await db().suppressedAddress.count()).toBe(0)
})

it('takes the secret as a token or a password, and asks for it if it is missing', async () => {
  expect(await receive(aLetter, 'Bearer another')).toBe('wrong-secret')
  expect((await post(asJson({}), '')).headers.get('www-authenticate')).toMatch(/^Basic realm=/)
  expect(await db().inboundHook.count()).toBe(0)
  expect(await receive(aLetter, `Basic ${btoa(`any:${secret}`)}`)).toBe('ignored')
  setEnv(local)
  expect(await receive(aLetter)).toBe('inbound-off')
})

it.each(['Mailgun', 'SendGrid', 'Postmark', 'Amazon SES'])(
  'cancels the RSVP on a “No” that %s posts',
  async (provider) => {
    const { event, same } = await aGuest()
    const no = aReply({ ...same, answer: 'DECLINED', at: new Date() })
    expect(await receive(rawPosts(no)[provider] ?? '')).toBe('canceled')
    expect(await statusAt(event)).toBe('cancelled')
  },
)

it('refuses and logs a body that is no email, and shows organizers when the last good one came', async () => {
  const olga = await aMember('Olga', 'organizer')
  const warnings = vi.spyOn(log(), 'warn')
  onTestFinished(() => void warnings.mockClear())
  expect(await receive(asJson({ type: 'email.received', data: { from: 'ana@example.org' } }))).toBe('not-an-email')
  expect(warnings).toHaveBeenLastCalledWith(expect.objectContaining({ refusal: 'incomplete' }), expect.any(String))
  expect(await getInboundStatus(olga)).toMatchObject({ emailAt: null, refused: { latest: true } })
  await receive(aLetter)
  expect(await getInboundStatus(olga)).toMatchObject({ emailAt: expect.any(Date), refused: { latest: false } })
  expect(await receive('\0\n\r')).toBe('not-an-email')
  expect(await getInboundStatus(olga)).toMatchObject({ emailAt: expect.any(Date), refused: { latest: true } })
  expect(await getInboundStatus(await aMember('Mia'))).toBeNull()
})

it('promises that a “No” in the calendar works only after an email has come in', async () => {
  const event = await anEvent()
  const promisesTo = async (name: string) => {
    const guest = await aMember(name)
    valued(await rsvpAsMember(guest, event.id))
    await deliver()
    const [mail] = await mailbox(guest.email)
    const calendar = mail?.attachments[0]?.content.replaceAll('\r\n ', '')
    return [mail?.text.includes('Answer “No”'), calendar?.includes('Answer “No”'), calendar?.includes('RSVP=TRUE')]
  }
  for (const other of [asJson({}), ...Object.values(reportPosts(newId(), '5.1.1'))]) await receive(other)
  expect(await promisesTo('Ana')).toEqual([false, false, false])
  await receive(aLetter)
  expect(await promisesTo('Bo')).toEqual([true, true, true])
  setEnv(local)
  expect(await promisesTo('Cleo')).toEqual([false, false, false])
})

it.each([
  ['another account', { from: 'ana@home.example.org', attendee: 'ana+meet@example.org' }],
  ['the address without its tag', { from: 'ana@example.org' }],
])('emails the guest their link to cancel if a “No” comes from %s', async (_what, sender) => {
  const { event, ana, answers } = await aGuest('ana+meet@example.org')
  await answers('ACCEPTED', 1, sender)
  await answers('DECLINED', 1, { from: '%@example.org' })
  expect(await outbox('rsvp-link')).toEqual([])
  for (const seconds of [2, 3, 4, 5]) await answers('DECLINED', seconds, sender)
  await deliver()
  expect(await statusAt(event)).toBe('going')
  expect(await mailbox(sender.from)).toEqual([])
  const asked = (await mailbox(ana.email)).filter(({ subject }) => subject.startsWith('Confirm your “No”'))
  expect(asked, 'the hourly limit').toHaveLength(3)
  valued(await cancelRsvpByLink(tokenIn(asked[0], 'rsvp')))
  expect(await statusAt(event)).toBe('cancelled')
})

async function aSubscriber() {
  const guest = await aGuest()
  const { email } = guest.ana
  const consent = { email, source: 'api', askedAt: new Date(), confirmedAt: new Date(), confirmedFrom: null } as const
  await transaction((tx) => upsertSubscription(tx, consent))
  const isSubscribed = async () => (await findActiveSubscriptionId(db(), email)) !== null
  return { ...guest, email, isSubscribed, olga: await aMember('Olga', 'organizer') }
}

it('only lists an email as failed if it came back because of our sender, or because a server gave up', async () => {
  const { mailId, olga, isSubscribed } = await aSubscriber()
  for (const [status, said] of Object.entries({ '5.0.0': '550 SPF check failed', '4.4.7': 'Timed out' })) {
    expect(await receive(aBounce(mailId, status, 'failed', `${said}\0`))).toBe('bounced')
    expect(valued(await getFailedMails(olga)).mails).toMatchObject([{ lastError: expect.stringContaining(said) }])
  }
  expect([await getSuppressedAddresses(olga), await isSubscribed()]).toEqual([[], true])
})

it('pauses the subscription of a dead address, until an organizer allows it again', async () => {
  const { mailId, email, olga, isSubscribed } = await aSubscriber()
  for (const bounce of [aBounce(mailId), ...Object.values(reportPosts(mailId, '5.1.1'))]) {
    expect(await receive(bounce)).toBe('bounced')
    expect([await getSuppressedAddresses(olga), await isSubscribed()]).toMatchObject([[{ email }], false])
    valued(await unblockEmailAddress(olga, email))
    expect([await getSuppressedAddresses(olga), await isSubscribed()]).toEqual([[], true])
  }
})

it.each(['before', 'after'])('gives no subscription back that the person ended %s the bounce', async (when) => {
  const { mailId, email, olga, isSubscribed } = await aSubscriber()
  const steps = [() => transaction((tx) => optOutOfEmails(tx, email, new Date())), () => receive(aBounce(mailId))]
  for (const step of when === 'before' ? steps : steps.toReversed()) await step()
  valued(await unblockEmailAddress(olga, email))
  expect(await isSubscribed()).toBe(false)
})

it('lists a subscription that an earlier release paused without blocking the address, and gives it back', async () => {
  const { email, olga, isSubscribed } = await aSubscriber()
  await db().subscription.updateMany({ data: { endedAt: new Date(), undeliverable: true } })
  expect(await getSuppressedAddresses(olga)).toMatchObject([{ email, createdAt: expect.any(Date) }])
  valued(await unblockEmailAddress(olga, email))
  expect(await isSubscribed()).toBe(true)
})

it('finds a bounced email by the id that the provider gave it', async () => {
  const { mailId, olga } = await aSubscriber()
  const theirs = `0100019a2b3c4d5e-${newId()}-000000`
  await db().outgoingMail.update({ where: { id: mailId }, data: { response: `250 Ok ${theirs}` } })
  for (const guess of ['Ok', theirs.slice(0, 30)]) expect(await receive(aBounce(guess))).toBe('ignored')
  expect(await receive(aBounce(theirs))).toBe('bounced')
  expect(valued(await getFailedMails(olga)).mails).toMatchObject([{ id: mailId }])
})

const outlook = '550 5.5.0 Requested action not taken: mailbox unavailable (S2017062302).'
const microsoft365 = '550 5.4.1 Recipient address rejected: Access denied.'

it.each<[string, number, ...[said: string | null, daysAgo: number][]]>([
  ['two days apart', 1, [outlook, 2], [outlook, 0]],
  ['at Microsoft 365', 1, [null, 9], [microsoft365, 2], [microsoft365, 0]],
  ['once', 0, [outlook, 0]],
  ['within a day', 0, [outlook, 0.5], [outlook, 0.2], [outlook, 0]],
  ['with a delivery in between', 0, [outlook, 4], [null, 2], [outlook, 0]],
  ['after a bounce of another kind', 0, ['550 5.7.1 Recipient address rejected: Access denied', 2], [outlook, 0]],
])('after Microsoft’s unclear bounces %s, blocks %i address', async (_when, blocked, ...mails) => {
  for (const [said, daysAgo] of mails) {
    const [id, at] = [newId(), new Date(Date.now() - daysAgo * 86_400_000)]
    const mail = { id, kind: 'event-announced', recipient: 'ana@example.org', payload: {} }
    await db().outgoingMail.create({ data: { ...mail, createdAt: at, sentAt: at } })
    if (!said) continue
    for (const _twice of [1, 2]) expect(await receive(aBounce(id, '5.0.0', 'failed', said))).toBe('bounced')
    await db().outgoingMail.update({ where: { id }, data: { failedAt: at } })
  }
  expect(await db().suppressedAddress.count()).toBe(blocked)
})
