import { beforeEach, expect, it } from 'vitest'
import { countMessageRecipients } from '#domains/events/messages/store'
import { unblockEmailAddress } from '#domains/mail/commands'
import { blockPerson, unblockPerson } from '#domains/organize/commands-block-person'
import { removeSubscriber, subscribeConfirmedEmail, unsubscribe } from '#domains/people/subscriptions/commands'
import { getUnsubscribePageData, makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import type { Member } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { aMember, day, fromNow, valued } from '#tests/support/community/factories'

const moved = 'new@example.org'
let olga: Member
let ana: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
  ana = await aMember('Ana')
})

/** Subscribes an address, and returns the token of its unsubscribe link. */
async function subscribe(email = ana.email): Promise<string> {
  await transaction((tx) => subscribeConfirmedEmail(tx, { email, source: 'home', askedAt: new Date() }))
  return makeUnsubscribeToken((await db().subscription.findUniqueOrThrow({ where: { email } })).id)
}

/** Whether a message to subscribers and to Ana's tag would reach anyone. */
async function isReached(): Promise<boolean> {
  await db().person.update({ where: { id: ana.id }, data: { tags: ['speaker'] } })
  return (await countMessageRecipients(db(), newId(), ['subscribers', 'tag:speaker'])) > 0
}

const bounce = () => db().subscription.updateMany({ data: { endedAt: new Date(), undeliverable: true } })

const steps = {
  async removal() {
    for (const { id } of await db().subscription.findMany()) valued(await removeSubscriber(olga, id))
  },
  async unblocking() {
    valued(await blockPerson(olga, ana.id))
    valued(await unblockPerson(olga, ana.id))
  },
  async expiry() {
    await db().subscription.updateMany({ data: { endedAt: fromNow(-2_000 * day) } })
    await purgeExpiredData()
  },
  async 'a new address'() {
    ana = await changeAddress(ana, moved)
  },
  async 'a new account'() {
    valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))
    ana = await aMember('Ana')
  },
}

it.each<[(keyof typeof steps)[]]>([
  [['removal']],
  [['unblocking', 'removal']],
  [['expiry']],
  [['a new account']],
  [['a new address', 'removal']],
  [['removal', 'a new address']],
])('lasts through %j, until they subscribe again', async (names) => {
  expect(await isReached()).toBe(true)
  const link = await subscribe()
  valued(await unsubscribe(link))
  for (const name of names) {
    await steps[name]()
    expect(await isReached()).toBe(false)
  }
  expect(await db().subscription.count()).toBe(0)
  await subscribe(ana.email)
  expect([await isReached(), await db().optOut.count()]).toEqual([true, 0])
  valued(await unsubscribe(link))
  expect(await isReached()).toBe(false)
})

it('counts a removed subscriber as unsubscribed, as their link says', async () => {
  const link = await subscribe()
  await steps.removal()
  expect([await getUnsubscribePageData(link), await isReached()]).toEqual([{ state: 'gone' }, false])
})

const bothWays = [
  ['ana@example.org', moved],
  [moved, 'ana@example.org'],
]

it.each(bothWays)('keeps an unsubscribe of %s over an earlier subscription of %s', async (one, other) => {
  const link = await subscribe(one)
  await subscribe(other)
  valued(await unsubscribe(link))
  await changeAddress(ana, moved)
  expect(await isReached()).toBe(false)
})

it.each(bothWays)('ends an unsubscribe of %s by a later subscription of %s, and keeps its link', async (one, other) => {
  const link = await subscribe(one)
  valued(await unsubscribe(link))
  await subscribe(other)
  await changeAddress(ana, moved)
  expect(await isReached()).toBe(true)
  valued(await unsubscribe(link))
  expect(await isReached()).toBe(false)
})

it('can end a subscription that bounced, so that allowing the address does not bring it back', async () => {
  const link = await subscribe()
  await bounce()
  await db().suppressedAddress.create({ data: { email: ana.email, reason: 'No such mailbox' } })
  expect(await getUnsubscribePageData(link)).toMatchObject({ state: 'subscribed' })
  valued(await unsubscribe(link))
  expect(await db().subscription.findMany()).toMatchObject([{ undeliverable: false }])
  valued(await unblockEmailAddress(olga, ana.email))
  expect(await isReached()).toBe(false)
})

it('resumes a subscription that bounced at a new address', async () => {
  await subscribe()
  await bounce()
  await changeAddress(ana, moved)
  expect(await db().subscription.findMany()).toMatchObject([{ email: moved, endedAt: null, undeliverable: false }])
})
