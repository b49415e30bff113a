import { expect, it } from 'vitest'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { requestRsvp } from '#domains/events/rsvp/commands'
import { rsvpBody } from '#domains/events/schema'
import { getSubscribersCsv } from '#domains/export/queries'
import { blockPerson } from '#domains/organize/commands-block-person'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import {
  applySubscriptionLinkAction,
  removeSubscriber,
  requestSubscription,
  setOwnSubscription,
  unsubscribe,
} from '#domains/people/subscriptions/commands'
import {
  getIsSubscribed,
  getSubscribePageData,
  getSubscribers,
  getUnsubscribePageData,
} from '#domains/people/subscriptions/queries'
import { subscribeRequestTokenScope, undoDays } from '#domains/people/subscriptions/rules'
import { subscribersQuery } from '#domains/people/subscriptions/schema'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { getOwnData } from '#domains/privacy/queries'
import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox, outbox, queued, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aPerson, codeOf, day, fromNow, valued } from '#tests/support/community/factories'

const ana = 'ana@example.org'
const everyone = subscribersQuery.parse({})

/** Requests a subscription and returns the token in the email's link. */
async function aLink(email = ana): Promise<string> {
  valued(await requestSubscription({ email, source: 'home' }))
  await deliver()
  return tokenIn((await mailbox(email))[0], 'subscribe')
}

/** Subscribes and returns the token to unsubscribe. */
async function aSubscriber(email = ana): Promise<string> {
  const link = await aLink(email)
  valued(await applySubscriptionLinkAction(link, 'confirm'))
  return (await getSubscribePageData(link))?.unsubscribe ?? ''
}

const rowOf = (email = ana) => db().subscription.findUnique({ where: { email } })

it('does nothing before the confirmation, then saves the proof of consent', async () => {
  const link = await aLink()
  expect(await queued()).toEqual([`subscribe-request ${ana}`])
  expect(await getSubscribePageData(link)).toEqual({ email: ana, unsubscribe: null })
  expect(await rowOf()).toBeNull()
  await Promise.all([1, 2, 3].map(async () => valued(await applySubscriptionLinkAction(link, 'confirm'))))
  const asked = await db().subscriptionRequest.findFirstOrThrow()
  const proof = { source: 'home', askedAt: asked.createdAt, confirmedAt: expect.any(Date), endedAt: null }
  expect(await db().subscription.findMany()).toMatchObject([{ email: ana, ...proof }])
  expect(await db().person.count()).toBe(0)
})

it('keeps the first proof of consent when someone confirms a second request', async () => {
  await aSubscriber()
  const before = await rowOf()
  await aSubscriber()
  expect(await rowOf()).toEqual(before)
})

it('sends at most three emails an hour to an address, and answers the same past that', async () => {
  const answers = await Promise.all(Array.from({ length: 6 }, () => requestSubscription({ email: ana })))
  expect(new Set(answers.map((one) => JSON.stringify(one))).size).toBe(1)
  expect(await queued()).toHaveLength(3)
})

it('unsubscribes by the link of any email, and can undo that for a week', async () => {
  const token = await aSubscriber()
  expect(await getUnsubscribePageData(token)).toEqual({ state: 'subscribed', email: ana })
  for (let times = 0; times < 2; times++) valued(await unsubscribe(token))
  expect(await getUnsubscribePageData(token)).toEqual({ state: 'ended', email: ana, undo: true })
  for (let times = 0; times < 2; times++) valued(await applySubscriptionLinkAction(token, 'undo'))
  expect(await rowOf()).toMatchObject({ endedAt: null })
  await db().subscription.updateMany({ data: { endedAt: fromNow(-undoDays * day) } })
  expect(await getUnsubscribePageData(token)).toMatchObject({ undo: false })
  expect(codeOf(await applySubscriptionLinkAction(token, 'undo'))).toBe('undo-expired')
})

it('refuses links that are forged, expired, or for something else', async () => {
  const link = await aLink()
  const asked = await db().subscriptionRequest.findFirstOrThrow()
  const old = makeToken(asked.id, fromNow(-1000), subscribeRequestTokenScope(asked))
  const token = await aSubscriber('bo@example.org')
  for (const wrong of ['', 'x', `${link.slice(0, -12)}AAAAAAAAAAAA`, link.replace(/^[^.]*/, newId()), old, token])
    expect(codeOf(await applySubscriptionLinkAction(wrong, 'confirm')), wrong).toBe('bad-link')
  for (const wrong of ['', `${token.slice(0, -12)}AAAAAAAAAAAA`, link]) {
    expect(codeOf(await unsubscribe(wrong)), wrong).toBe('bad-link')
    expect(await getUnsubscribePageData(wrong)).toBeNull()
  }
})

it('lets members subscribe and unsubscribe without a confirmation email', async () => {
  const member = await aMember('Ana')
  expect(await getIsSubscribed(member)).toBe(false)
  valued(await setOwnSubscription(member, 'on'))
  expect(await getIsSubscribed(member)).toBe(true)
  expect(await rowOf()).toMatchObject({ source: 'settings' })
  valued(await setOwnSubscription(member, 'off'))
  expect(await getIsSubscribed(member)).toBe(false)
  expect(await outbox()).toEqual([])
  expect(codeOf(await setOwnSubscription(visitor, 'on'))).toBe('sign-in-first')
})

it('subscribes with the RSVP form, once the RSVP is confirmed with its box still checked', async () => {
  const event = await anEvent()
  const confirmed = async (name: string, asked: boolean | undefined, answer: { subscribe?: boolean }) => {
    const email = `${name}@example.org`
    valued(await requestRsvp(event.slug, { name, email, subscribe: asked }))
    await deliver()
    const link = tokenIn((await mailbox(email))[0], 'rsvp')
    expect(valued(await getRsvpLinkPageData(visitor, link)).subscribe).toBe(asked === true)
    expect(await rowOf(email)).toBeNull()
    valued(await actByRsvpLink(visitor, link, { action: 'confirm', ...answer }, 'a test'))
    return (await rowOf(email))?.source ?? null
  }
  expect(await confirmed('ana', true, {})).toBe('rsvp')
  expect(await confirmed('bo', true, { subscribe: false })).toBeNull()
  expect(await confirmed('cy', undefined, {})).toBeNull()
  const box = (subscribe: unknown) => rsvpBody.parse({ name: 'Ana', email: ana, subscribe }).subscribe
  expect([box('on'), box(true), box(undefined)]).toEqual([true, true, undefined])
})

it('moves along with a changed address, and old links still unsubscribe', async () => {
  const token = await aSubscriber()
  const member = await aMember('Ana')
  expect(await getIsSubscribed(member)).toBe(true)
  valued(await requestAddressChange(member, { email: 'new@example.org' }))
  await deliver()
  for (const to of [ana, 'new@example.org'])
    valued(await confirmOrRefuseEmailChange({ token: tokenIn((await mailbox(to))[0], 'address'), action: 'confirm' }))
  expect(await db().subscription.findMany()).toMatchObject([{ email: 'new@example.org', endedAt: null }])
  valued(await unsubscribe(token))
  expect(await getIsSubscribed({ ...member, email: 'new@example.org' })).toBe(false)
})

it('ends when the account is deleted or removed', async () => {
  const link = await aLink()
  await aSubscriber()
  const member = await aMember('Ana')
  expect(valued(await getOwnData(member))).toMatchObject({
    emailsAboutFutureEvents: { requests: [{ source: 'home' }, { source: 'home' }], subscription: { source: 'home' } },
  })
  valued(await deleteOwnAccount(member, { email: ana, words: false }))
  expect([await db().subscription.count(), await db().subscriptionRequest.count()]).toEqual([0, 0])
  expect(codeOf(await applySubscriptionLinkAction(link, 'confirm'))).toBe('bad-link')

  const { id } = await aPerson('Bo')
  const token = await aSubscriber('bo@example.org')
  const olga = await aMember('Olga', 'organizer')
  valued(await blockPerson(olga, id))
  expect(valued(await getSubscribers(olga, everyone)).counts).toEqual({ subscribed: 0, ended: 1 })
  valued(await unsubscribe(token))
  expect(codeOf(await applySubscriptionLinkAction(await aLink('bo@example.org'), 'confirm'))).toBe('removed')
})

it('lets organizers search, remove and download subscribers', async () => {
  const olga = await aMember('Olga', 'organizer')
  await aSubscriber()
  valued(await unsubscribe(await aSubscriber('bo@example.org')))
  await aLink('cy@example.org')
  const { subscribers, counts, unconfirmed } = valued(await getSubscribers(olga, everyone))
  expect([subscribers.map(({ email }) => email), counts, unconfirmed]).toEqual([[ana], { subscribed: 1, ended: 1 }, 1])
  const search = async (q: string) => valued(await getSubscribers(olga, subscribersQuery.parse({ q }))).found
  expect([await search('NA@'), await search('%'), await search('bo')]).toEqual([1, 0, 0])

  const file = valued(await getSubscribersCsv(olga))
  expect(file.split('\r\n')).toEqual([
    '\ufeffemail,state,asked at (UTC),through,confirmed at (UTC),confirmed from,ended at (UTC),name,imported from',
    expect.stringMatching(/^bo@example\.org,unsubscribed,[\d-]{10} [\d:]{8},Home page,[\d-]{10} [\d:]{8},,[\d-]{10} /),
    expect.stringMatching(/^ana@example\.org,subscribed,/),
    '',
  ])
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(codeOf(await getSubscribers(actor, everyone))).toBe('organizers-only')
    expect(codeOf(await getSubscribersCsv(actor))).toBe('organizers-only')
    expect(codeOf(await removeSubscriber(actor, subscribers[0]?.id ?? ''))).toBe('organizers-only')
  }
  for (let times = 0; times < 2; times++) valued(await removeSubscriber(olga, subscribers[0]?.id ?? ''))
  expect(await rowOf()).toBeNull()
  expect(await db().auditEntry.findMany()).toMatchObject([{ act: 'subscriber-removed', subjectId: null }])
})

it('escapes formulas in the CSV file', async () => {
  const now = new Date()
  const agreed = { source: 'home', askedAt: now, confirmedAt: now }
  await db().subscription.create({ data: { id: newId(), email: '+cmd@example.org', ...agreed } })
  expect(valued(await getSubscribersCsv(await aMember('Olga', 'organizer')))).toContain("\r\n'+cmd@example.org,")
})

it('keeps an active subscription, however old it is', async () => {
  const long = fromNow(-2000 * day)
  const agreed = { source: 'home', askedAt: long, confirmedAt: long }
  await db().subscription.create({ data: { id: newId(), email: ana, ...agreed } })
  await purgeExpiredData()
  expect(await rowOf()).toMatchObject({ endedAt: null })
})
