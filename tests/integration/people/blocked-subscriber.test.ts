import { zipSync } from 'fflate'
import { beforeEach, expect, it } from 'vitest'
import { countMessageRecipients } from '#domains/events/messages/store'
import { getSubscribersCsv } from '#domains/export/queries'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { unblockEmailAddress } from '#domains/mail/commands'
import { suppressRecipient } from '#domains/mail/store-suppressed-addresses'
import { blockPerson, unblockPerson } from '#domains/organize/commands-block-person'
import { getPeople } from '#domains/organize/queries-people'
import { makeOrganizer } from '#domains/people/manage/commands-make-organizer'
import {
  applySubscriptionLinkAction,
  removeSubscriber,
  subscribeConfirmedEmail,
  unsubscribe,
} from '#domains/people/subscriptions/commands'
import { getUnsubscribePageData, makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { deleteSubscriptionsOf } from '#domains/people/subscriptions/store'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { seedEmptySite } from '#domains/sample/seed'
import type { Member } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import type { Subscription } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { exported, type Files } from '#tests/integration/support/community'
import { aMember, anEvent, valued } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'
import { resetDatabase } from '#tests/support/database/database'

// A block pauses a subscription.

const email = 'ana@example.org'
let olga: Member
let ana: Member
let subscription: Subscription

const stored = () => db().subscription.findUniqueOrThrow({ where: { email } })
const subscribe = () =>
  transaction((tx) => subscribeConfirmedEmail(tx, { email, source: 'home', askedAt: new Date() }, '192.0.2.7'))

beforeEach(async () => {
  await seedEmptySite('Tea Club')
  olga = await aMember('Olga', 'organizer')
  ana = await aMember('Ana')
  await subscribe()
  subscription = await stored()
})

const block = async () => valued(await blockPerson(olga, ana.id))
const unblock = async () => valued(await unblockPerson(olga, ana.id))
const link = () => makeUnsubscribeToken(subscription.id)
const isReached = async () => (await countMessageRecipients(db(), newId(), ['subscribers'])) > 0

async function bounce(): Promise<void> {
  const { id } = await db().outgoingMail.create({ data: { id: newId(), kind: 'test', recipient: email, payload: {} } })
  await transaction((tx) => suppressRecipient(tx, id, 'No such mailbox'))
}

async function importList(means: 'yes' | 'no', options: ImportOptions = {}): Promise<void> {
  const bytes = Buffer.from(`Email,Status\n${email},${means}\n`)
  valued(
    await importFile(
      olga,
      { name: 'list.csv', bytes },
      {
        consent: 'agreed',
        source: 'Our form',
        meanings: [
          { column: 2, means },
          { column: 2, value: means, means },
        ],
        ...options,
      },
    ),
  )
}

async function importExport(files: Files): Promise<void> {
  valued(await importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, {}))
}

async function startNewSite(): Promise<void> {
  await resetDatabase()
  await seedEmptySite('A new site')
  olga = await aMember('Ole', 'organizer')
}

it('keeps the proof of consent, and Unblock restores the subscription with it', async () => {
  const invitation = await db().invitation.create({
    data: { eventId: (await anEvent()).id, email, announced: true, declinedAt: new Date() },
  })

  await block()

  expect(await isReached()).toBe(false)
  expect(valued(await getPeople(olga)).counts).toMatchObject({ subscribers: 0, unsubscribed: 0, removed: 1 })
  expect(valued(await getSubscribersCsv(olga))).toMatch(/ana@example\.org,blocked,.*192\.0\.2\.7/)
  expect(valued(await getOwnData(ana))).toMatchObject({
    emailsAboutFutureEvents: {
      subscription: { confirmedFrom: '192.0.2.7', pausedByBlock: true },
      unsubscribedAt: null,
    },
  })

  await unblock()

  expect(await stored()).toEqual(subscription)
  expect(await db().invitation.findMany()).toEqual([invitation])
  expect(await isReached()).toBe(true)
})

it('restores it when the command line makes them an organizer', async () => {
  await block()

  valued(await makeOrganizer(email))

  expect(await stored()).toEqual(subscription)
})

it('offers to unsubscribe on the page of an old link', async () => {
  await block()

  for (const id of [subscription.id, ana.id])
    expect(await getUnsubscribePageData(makeUnsubscribeToken(id))).toEqual({ state: 'subscribed', email })
})

const remove = async () => valued(await removeSubscriber(olga, subscription.id))

const waysOut: [string, () => Promise<unknown>][] = [
  ['an invitation’s link', async () => valued(await unsubscribe(link()))],
  ['a guest’s link', async () => valued(await unsubscribe(makeUnsubscribeToken(ana.id)))],
  ['a bounce', bounce],
  ['Remove subscriber', remove],
  ['Remove subscriber on a site for members only', () => closeSite().then(remove)],
]

it.each([...waysOut, ['a list that says no', () => importList('no')]])(
  'restores nothing after %s during the block',
  async (_name, leave) => {
    await block()
    await leave()

    await unblock()

    expect(await isReached()).toBe(false)
  },
)

it.each(waysOut)('restores nothing after %s before the block', async (_name, leave) => {
  await leave()
  await block()

  await unblock()

  expect(await isReached()).toBe(false)
})

it('takes no preview, no yes and no answer to an event for an unsubscribe', async () => {
  await block()
  await importList('no', { dryRun: true })
  await importList('yes')
  await importList('no', { eventId: (await anEvent()).id })
  expect(await isReached()).toBe(false)

  await unblock()

  expect(await isReached()).toBe(true)
})

it.each<[string, () => Promise<unknown>]>([
  ['Undo', () => unsubscribe(link()).then(() => applySubscriptionLinkAction(link(), 'undo'))],
  ['Allow again', () => bounce().then(() => unblockEmailAddress(olga, email))],
  ['any other write', () => db().subscription.updateMany({ data: { endedAt: null } })],
])('waits for Unblock after %s', async (_name, resume) => {
  await block()

  await resume()

  expect(await isReached()).toBe(false)
  await unblock()
  expect(await isReached()).toBe(true)
})

it('restores nothing after a block by an earlier release, which deleted the subscription', async () => {
  await db().person.update({ where: { email }, data: { removedAt: new Date() } })
  await transaction((tx) => deleteSubscriptionsOf(tx, [email]))

  await unblock()

  expect(await db().subscription.count()).toBe(0)
})

it('erases the proof with the person', async () => {
  await block()

  valued(await deletePersonAsOrganizer(olga, { personId: ana.id, email, words: false }))

  expect(await db().subscription.count()).toBe(0)
})

it.each([
  ['an empty site', async () => undefined],
  ['a site that they subscribe to', subscribe],
])('stays paused when its export is imported into %s', async (_name, prepare) => {
  await block()
  const files = await exported()
  await startNewSite()
  await prepare()

  await importExport(files)

  expect(await isReached()).toBe(false)
  valued(await unblockPerson(olga, (await db().person.findUniqueOrThrow({ where: { email } })).id))
  expect(await stored()).toMatchObject({ endedAt: null, source: 'home', confirmedFrom: '192.0.2.7' })
})

it('restores nothing after the import of an export in which they have unsubscribed', async () => {
  valued(await unsubscribe(link()))
  const files = await exported()
  await startNewSite()
  ana = await aMember('Ana')
  await subscribe()
  await block()

  await importExport(files)

  await unblock()
  expect(await isReached()).toBe(false)
})
