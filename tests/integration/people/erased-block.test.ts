import { zipSync } from 'fflate'
import { beforeEach, expect, it } from 'vitest'
import { addWalkIn } from '#domains/events/check-in/commands'
import { addGuest } from '#domains/events/guests/commands'
import { assignRole } from '#domains/events/roles/commands-assign'
import { requestRsvp } from '#domains/events/rsvp/commands'
import { addPerson } from '#domains/import/people/commands-add-person'
import { importFile } from '#domains/import/run/commands'
import type { ImportOptions } from '#domains/import/schema'
import { confirmNotesRequest, requestNotesByEmail } from '#domains/notes/emails/email-requests'
import { blockAddress, blockPerson, unblockByAddress, unblockPerson } from '#domains/organize/commands-block-person'
import { getPeople } from '#domains/organize/queries-people'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { addOrganizer, requestSignIn, signInByCode, signInByProvider } from '#domains/people/commands'
import { makeOrganizer } from '#domains/people/manage/commands-make-organizer'
import { confirmOffer, submitOffer } from '#domains/people/offers/commands'
import { offerBody } from '#domains/people/offers/schema'
import { applySubscriptionLinkAction, requestSubscription } from '#domains/people/subscriptions/commands'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { seedEmptySite } from '#domains/sample/seed'
import { type Member, visitor } from '#lib/auth/actor'
import { signInCodeFor } from '#lib/auth/sign-in-code'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import type { Result } from '#lib/result'
import { exported, type Files } from '#tests/integration/support/community'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aPerson, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'
import { resetDatabase } from '#tests/support/database/database'

// A block outlasts the erasure of its person.

const trent = 'trent@example.org'
const agreed = { consent: 'agreed', source: 'Our form' } as const
let olga: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

const erase = async (personId: string) =>
  valued(await deletePersonAsOrganizer(olga, { personId, email: trent, words: false }))

async function blockAndErase(): Promise<void> {
  await erase(valued(await blockAddress(olga, trent)))
}

async function lastToken(email: string, part: Parameters<typeof tokenIn>[1]): Promise<string> {
  await deliver()
  return tokenIn((await mailbox(email))[0], part)
}

async function signIn(email: string, name?: string) {
  const { requestId } = valued(await requestSignIn({ email }, 'a browser'))
  return signInByCode({ request: requestId, code: signInCodeFor(requestId), name }, 'a browser', 'a test')
}

const isRefused = async () => codeOf(await signIn(trent)) === 'removed'

async function importAddress(email: string, options: ImportOptions) {
  const { rows } = valued(await importFile(olga, { name: '', bytes: Buffer.from(email) }, { ...agreed, ...options }))
  return rows.map(({ outcome, note }) => `${outcome}: ${note}`)
}

async function moveToNewSite(files: Files): Promise<void> {
  await resetDatabase()
  await seedEmptySite('A new site')
  olga = await aMember('Ole', 'organizer')
  valued(await importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, {}))
}

const routes: Record<string, (email: string) => Promise<Result<unknown>>> = {
  async 'an RSVP'(email) {
    valued(await requestRsvp((await anEvent()).slug, { name: 'Sam', email, subscribe: true }))
    return actByRsvpLink(visitor, await lastToken(email, 'rsvp'), { action: 'confirm' }, 'a test')
  },
  async subscribing(email) {
    valued(await requestSubscription({ email }))
    return applySubscriptionLinkAction(await lastToken(email, 'subscribe'), 'confirm')
  },
  async 'a request for notes'(email) {
    valued(await requestNotesByEmail((await anEvent()).slug, { email, subscribe: true }))
    return confirmNotesRequest(await lastToken(email, 'notes-request'))
  },
  async 'an offer'(email) {
    valued(
      await submitOffer(
        visitor,
        offerBody.parse({ kind: 'speaker', name: 'Sam', email, topic: 'Tea', about: 'Oolong' }),
      ),
    )
    return confirmOffer(await lastToken(email, 'offer'))
  },
  async 'a change of address'(email) {
    valued(await requestAddressChange(await aMember(`Mia${newId()}`), { email }))
    return confirmOrRefuseEmailChange({ token: await lastToken(email, 'address'), action: 'confirm' })
  },
  async 'a walk-in'(email) {
    const { id } = await anEvent({ startsAt: fromNow(-hour), endsAt: fromNow(hour) })
    return addWalkIn(olga, id, { id: newId(), name: 'Kim', email })
  },
  'a sign-in': (email) => signIn(email),
  'a sign-in with a name': (email) => signIn(email, 'Sam'),
  'a sign-in with a provider': (email) => signInByProvider({ email }, 'a browser', 'a test'),
  'Add a guest': async (email) => addGuest(olga, (await anEvent()).id, { name: 'Sam', email }),
  'Add someone': (email) => addPerson(olga, { email, ...agreed }),
  'Add an organizer': (email) => addOrganizer(olga, { email, name: 'Sam' }),
  'a moderator’s invitation': async (email) => assignRole(olga, (await anEvent()).id, { role: 'moderator', email }),
  'a role': async (email) => assignRole(olga, (await anEvent()).id, { role: 'host', email }),
}

it.each(Object.entries(routes))('refuses %s as it does for a blocked account', async (_name, tryWith) => {
  const kept = await aPerson('Kim')
  valued(await blockPerson(olga, kept.id))
  await blockAndErase()

  const answer = await tryWith(trent)

  expect(answer.ok).toBe(false)
  expect(answer).toEqual(await tryWith(kept.email))
  const where = { email: trent }
  expect([await db().person.count({ where }), await db().subscription.count({ where })]).toEqual([0, 0])
  expect(await isRefused()).toBe(true)
})

it('leaves the address out of every list', async () => {
  await blockAndErase()

  for (const options of [{}, { eventId: (await anEvent()).id }, { consent: 'ask', message: 'Hi' } as const])
    expect(await importAddress(trent, options)).toEqual(['excluded: Blocked'])
})

it('refuses the address at a members’ domain, like a stranger’s', async () => {
  await closeSite(['example.org'])
  await blockAndErase()

  expect(codeOf(await signIn(trent, 'Trent'))).toBe('not-a-member')
  expect(codeOf(await signInByProvider({ email: trent, isCurrent: true }, 'a browser', 'a test'))).toBe('not-a-member')
})

it('doesn’t welcome them back in the last email', async () => {
  await blockAndErase()
  await deliver()

  const [farewell] = await mailbox(trent)
  expect(farewell?.text).toContain('stays blocked')
  expect(farewell?.text).not.toContain('welcome back')
})

it('holds whatever deletes the account, and ends with the hash', async () => {
  await aPerson('Trent', { removedAt: new Date() })
  await db().person.delete({ where: { email: trent } })
  expect(await isRefused()).toBe(true)

  await db().retiredEmail.updateMany({ data: { retiredAt: fromNow(-3 * 366 * day) } })
  await purgeExpiredData()

  expect(await isRefused()).toBe(false)
})

it('is lifted by typing the address, which the audit log doesn’t store', async () => {
  await blockAndErase()
  expect(valued(await getPeople(olga)).erasedBlocked).toBe(1)
  expect(codeOf(await unblockByAddress(await aMember('Mia'), trent))).toBe('organizers-only')
  for (const typed of ['trnet@example.org', olga.email])
    expect(await unblockByAddress(olga, typed)).toMatchObject({
      failure: { code: 'not-blocked', fields: { email: [expect.stringContaining('typo')] } },
    })

  valued(await unblockByAddress(olga, trent))

  expect(valued(await getPeople(olga)).erasedBlocked).toBe(0)
  expect(JSON.stringify(await db().auditEntry.findMany())).not.toContain(trent)
  expect(await importAddress(trent, {})).toEqual([expect.stringContaining('Deleted their data')])
  valued(await signIn(trent, 'Trent'))
})

it('unblocks a listed person by their address too', async () => {
  valued(await blockAddress(olga, trent))

  valued(await unblockByAddress(olga, trent))

  expect(await isRefused()).toBe(false)
})

it.each<[string, () => Promise<unknown>]>([
  ['a second block and Unblock', async () => unblockPerson(olga, valued(await blockAddress(olga, trent)))],
  ['the command that makes an organizer', () => makeOrganizer(trent)],
])('stays lifted after %s, also through another erasure', async (_name, lift) => {
  await blockAndErase()

  await lift()

  expect([await isRefused(), valued(await getPeople(olga)).erasedBlocked]).toEqual([false, 0])
  await db().person.delete({ where: { email: trent } })
  expect(await isRefused()).toBe(false)
})

it('moves to another site with an export, and can be lifted there', async () => {
  await seedEmptySite('Tea Club')
  await blockAndErase()
  const files = await exported()
  expect([...files.values()].join()).not.toContain(trent)

  await moveToNewSite(files)

  expect(await isRefused()).toBe(true)
  valued(await unblockByAddress(olga, trent))
  expect(await isRefused()).toBe(false)
})
