import { globSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { addWalkIn } from '#domains/events/check-in/commands'
import { invitationTokenScopeOf } from '#domains/events/invitations/mail'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { assignModerator, withdrawModeratorInvitation } from '#domains/events/roles/moderators'
import { requestRsvp, rsvpAsMember } from '#domains/events/rsvp/commands'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { getUndoSeriesPageData, undoSeriesToken } from '#domains/events/rsvp/undo-series-booking'
import { writePeopleBatch } from '#domains/import/people/commands'
import { addPerson } from '#domains/import/people/commands-add-person'
import { enqueueMail } from '#domains/mail/outbox'
import { confirmNotesRequest, requestNotesByEmail } from '#domains/notes/emails/email-requests'
import { blockAddress, blockPerson } from '#domains/organize/commands-block-person'
import { requestSignIn, signInByCode, signInByLink, signInByProvider } from '#domains/people/commands'
import { admitsByDomain, checkFormAddress, countMembers, mayJoin } from '#domains/people/person/membership'
import { getPeoplePage, getSignInRequest } from '#domains/people/queries'
import {
  applySubscriptionLinkAction,
  removeSubscriber,
  requestSubscription,
  withdrawSubscriptionRequest,
} from '#domains/people/subscriptions/commands'
import { deleteOwnAccount, deletePersonAsOrganizer } from '#domains/privacy/commands'
import { visitor } from '#lib/auth/actor'
import { signInCodeFor } from '#lib/auth/sign-in-code'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import {
  aMember,
  anEvent,
  aPerson,
  codeOf,
  day,
  fromNow,
  hour,
  linkOf,
  valued,
} from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'

const stranger = 'sam@elsewhere.example.org'
const admits = (email: string) => mayJoin(db(), email)
const add = { source: 'The team', message: 'Hi' }

async function lastMailTo(email: string) {
  await deliver()
  return (await mailbox(email))[0]
}

async function signInLinkOf(email: string): Promise<string> {
  valued(await requestSignIn({ email }, 'a browser'))
  return tokenIn(await lastMailTo(email), 'sign-in/link')
}

async function expectNoTraceOf(email: string): Promise<void> {
  expect(await db().person.count({ where: { email } })).toBe(0)
  expect(await db().subscription.count({ where: { email } })).toBe(0)
}

describe('who may join', () => {
  it('is everyone on a public site', async () => {
    expect(await admits(stranger)).toBe(true)
  })

  it('is not a blocked subscriber who never had an account, even at a listed domain', async () => {
    const olga = await aMember('Olga', 'organizer')
    const email = 'max@team.example.org'
    await closeSite(['team.example.org'])
    valued(await addPerson(olga, { email, name: 'Max', consent: 'agreed', ...add }))
    const token = await signInLinkOf(email)
    const subscription = await db().subscription.findUniqueOrThrow({ where: { email } })

    const id = valued(await blockPerson(olga, subscription.id))

    expect(await db().person.findUnique({ where: { id } })).toMatchObject({ email, name: 'Max' })
    expect([await admits(email), await db().subscription.count({ where: { endedAt: null } })]).toEqual([false, 0])
    expect((await signInByLink({ token, name: 'Max' }, 'a browser')).ok).toBe(false)
  })

  it('is not a blocked address that was only asked, or never seen', async () => {
    const olga = await aMember('Olga', 'organizer')
    await closeSite(['team.example.org'])
    valued(await addPerson(olga, { email: stranger, consent: 'ask', ...add }))

    for (const email of [stranger, 'max@team.example.org']) {
      expect(await admits(email)).toBe(true)
      valued(await blockAddress(olga, email))
      expect(await admits(email)).toBe(false)
    }
    expect(codeOf(await blockAddress(olga, olga.email))).toBe('not-yourself')
  })

  it('is everyone in People, also after unsubscribing, unless they are blocked', async () => {
    const olga = await aMember('Olga', 'organizer')
    const [ana, bo] = [await aPerson('Ana'), await aPerson('Bo')]
    valued(await addPerson(olga, { email: 'cy@example.org', consent: 'agreed', ...add }))
    await db().subscription.updateMany({ data: { endedAt: new Date() } })
    valued(await blockPerson(olga, bo.id))
    await closeSite(['example.org'])

    expect(await admits(bo.email)).toBe(false)
    await closeSite()
    expect([await admits(ana.email), await admits('cy@example.org'), await admits(stranger)]).toEqual([
      true,
      true,
      false,
    ])
    expect([await countMembers(olga), await countMembers(visitor)]).toEqual([3, 0])
  })

  it('is listed in People, where a public site leaves out former subscribers', async () => {
    const olga = await aMember('Olga', 'organizer')
    valued(await addPerson(olga, { email: 'cy@example.org', consent: 'agreed', ...add }))
    await db().subscription.updateMany({ data: { endedAt: new Date() } })
    const noVisits = Prisma.sql`(SELECT NULL::uuid AS "personId", 0 AS "came")`
    const listed = async () =>
      valued(await getPeoplePage(olga, { search: '', show: 'everybody', page: 1 }, noVisits)).found
    expect(await listed()).toBe(1)

    await closeSite()

    expect([await listed(), await countMembers(olga)]).toEqual([2, 2])
  })

  it('is anyone whom an organizer asked to subscribe, come or moderate, until the organizer takes that back', async () => {
    const olga = await aMember('Olga', 'organizer')
    const event = await anEvent()
    await closeSite()

    valued(await addPerson(olga, { email: 'ana@example.org', consent: 'ask', ...add }))
    const guest = { email: 'bo@example.org', name: 'Bo', status: 'yes' } as const
    await writePeopleBatch(db(), [guest], { consent: 'ask', eventId: event.id, ...add }, null)
    valued(await assignModerator(olga, event.id, 'cy@example.org'))

    for (const name of ['ana', 'bo', 'cy']) expect(await lastMailTo(`${name}@example.org`), name).toBeDefined()
    valued(await withdrawModeratorInvitation(olga, event.id, 'cy@example.org'))
    valued(await withdrawSubscriptionRequest(olga, 'ana@example.org'))
    expect([await admits('ana@example.org'), await admits('cy@example.org')]).toEqual([false, false])
  })

  it.each([
    ['ana@example.org', true],
    ['ana@team.example.org', false],
    ['ana@notexample.org', false],
    ['example.org@elsewhere.example.org', false],
  ])('at the domain example.org: %s is %s', async (email, admitted) => {
    await closeSite(['example.org'])

    expect(await admits(email)).toBe(admitted)
  })

  it('is no stranger at a public provider that the site has stored', async () => {
    await closeSite(['hotmail.co.uk'])
    expect([await admits('stranger@hotmail.co.uk'), await admitsByDomain()]).toEqual([false, false])

    await closeSite(['hotmail.co.uk', 'example.org'])
    expect([await admits('ana@example.org'), await admitsByDomain()]).toEqual([true, true])
  })

  it('still is someone whose domain was removed', async () => {
    await closeSite(['example.org'])
    valued(await signInByLink({ token: await signInLinkOf('ana@example.org'), name: 'Ana' }, 'a test'))

    await closeSite([])

    expect([await admits('ana@example.org'), await admits('bo@example.org')]).toEqual([true, false])
  })

  it('follows a member to any address', async () => {
    const ana = await aMember('Ana')
    await closeSite()

    await changeAddress(ana, stranger)

    expect([await admits(stranger), await admits(ana.email)]).toEqual([true, false])
  })

  it('is no longer someone who deleted their account, and the organizer learns how to add them again', async () => {
    const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
    await closeSite()

    valued(await deleteOwnAccount(ana, { email: ana.email, words: false }))

    expect(await admits(ana.email)).toBe(false)
    expect(await lastMailTo(ana.email)).toBeDefined()
    expect(await addPerson(olga, { email: ana.email, consent: 'ask', ...add })).toMatchObject({
      failure: { message: expect.stringContaining('add them as a guest') },
    })
  })
})

describe('an imported member who has never signed in', () => {
  const email = 'max@example.org'

  async function imported() {
    const olga = await aMember('Olga', 'organizer')
    await closeSite()
    valued(await addPerson(olga, { email, name: 'Max <b>李</b>', consent: 'agreed', ...add }))

    return { olga, id: (await db().subscription.findUniqueOrThrow({ where: { email } })).id }
  }

  it('loses only their emails with Remove subscriber, and no import brings those back', async () => {
    const { olga, id } = await imported()

    for (const _twice of [1, 2]) valued(await removeSubscriber(olga, id))

    expect(await db().auditEntry.count({ where: { act: 'subscriber-removed' } })).toBe(1)
    expect((await addPerson(olga, { email, consent: 'agreed', ...add })).ok).toBe(false)
    expect(await db().subscription.count({ where: { endedAt: null } })).toBe(0)
    valued(await signInByLink({ token: await signInLinkOf(email), name: 'Max' }, 'a browser'))
  })

  it('is gone after Erase their data, and no import brings them back', async () => {
    const { olga, id } = await imported()
    const erase = (typed: string, actor = olga) =>
      deletePersonAsOrganizer(actor, { personId: id, email: typed, words: false })
    expect(codeOf(await erase(email, await aMember('Mia')))).toBe('organizers-only')
    expect(codeOf(await erase(olga.email))).toBe('other-address')
    expect([await admits(email), await db().person.count({ where: { email } })]).toEqual([true, 0])

    valued(await erase(email))

    await expectNoTraceOf(email)
    expect(await admits(email)).toBe(false)
    expect((await lastMailTo(email))?.subject).toContain('Your data is deleted')
    expect((await addPerson(olga, { email, consent: 'agreed', ...add })).ok).toBe(false)
  })
})

describe('a stranger', () => {
  it('gets the same page as a member, but no email, and can’t use the code', async () => {
    await closeSite()

    const { requestId } = valued(await requestSignIn({ email: stranger }, 'a browser'))
    const attempt = { request: requestId, code: signInCodeFor(requestId), name: 'Sam' }

    expect(codeOf(await signInByCode(attempt, 'a browser', 'a test'))).toBe('not-a-member')
    expect(await lastMailTo(stranger)).toBeUndefined()
    expect(await getSignInRequest(requestId, 'a browser')).toEqual({ email: stranger })
    await expectNoTraceOf(stranger)
  })

  it('can’t sign in with a provider', async () => {
    await closeSite()

    expect(codeOf(await signInByProvider({ email: stranger }, 'a browser', 'a test'))).toBe('not-a-member')
  })

  it('can’t use the links that were sent while the site was public', async () => {
    const event = await anEvent()
    const signIn = await signInLinkOf(stranger)
    valued(await requestRsvp(event.slug, { name: 'Sam', email: stranger, subscribe: true }))
    const rsvp = tokenIn(await lastMailTo(stranger), 'rsvp')
    valued(await requestSubscription({ email: stranger }))
    const subscribe = tokenIn(await lastMailTo(stranger), 'subscribe')
    valued(await requestNotesByEmail(event.slug, { email: stranger, subscribe: true }))
    const notes = tokenIn(await lastMailTo(stranger), 'notes-request')

    await closeSite()

    expect(codeOf(await signInByLink({ token: signIn, name: 'Sam' }, 'a test'))).toBe('not-a-member')
    expect(codeOf(await getRsvpLinkPageData(visitor, rsvp))).toBe('not-a-member')
    expect(codeOf(await actByRsvpLink(visitor, rsvp, { action: 'confirm' }, 'a test'))).toBe('not-a-member')
    expect(codeOf(await applySubscriptionLinkAction(subscribe, 'confirm'))).toBe('not-a-member')
    expect(codeOf(await confirmNotesRequest(notes))).toBe('bad-link')
    await expectNoTraceOf(stranger)
    expect(await db().session.count()).toBe(0)
  })

  it('doesn’t get the notes that they asked for while the site was public', async () => {
    const event = await anEvent()
    const tree = { type: 'root', children: [] }
    await db().notes.create({
      data: { eventId: event.id, markdown: '', tree, status: 'published', publishedAt: new Date() },
    })
    const ana = await aPerson('Ana')
    for (const email of [stranger, ana.email]) {
      const { id } = await db().notesRequest.create({
        data: { id: newId(), eventId: event.id, email, confirmedAt: new Date() },
      })
      await enqueueMail(db(), { kind: 'notes-sent', to: email, payload: { requestId: id } })
    }

    await closeSite()

    expect(await lastMailTo(stranger)).toBeUndefined()
    expect(await lastMailTo(ana.email)).toBeDefined()
  })

  it('is added at the door by an organizer, but only by name by a moderator', async () => {
    const [olga, mo] = [await aMember('Olga', 'organizer'), await aMember('Mo')]
    const event = await anEvent({ startsAt: fromNow(hour), endsAt: fromNow(2 * hour) })
    valued(await assignModerator(olga, event.id, mo.email))
    await closeSite()

    valued(await addWalkIn(mo, event.id, { id: newId(), name: 'Sam', email: stranger }))
    await expectNoTraceOf(stranger)
    expect(await db().walkIn.count()).toBe(1)

    valued(await addWalkIn(olga, event.id, { id: newId(), name: 'Sam', email: stranger }))
    expect(await admits(stranger)).toBe(true)
  })
})

it('ends a blocked person’s links to events', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const event = await anEvent()
  valued(await rsvpAsMember(ana, event.id))
  const rsvp = linkOf(event, (await db().rsvp.findFirstOrThrow()).id, ana.email)
  const invitation = `${event.id}.${makeToken(ana.id, fromNow(day), invitationTokenScopeOf(event.id, ana.email))}`
  const when = { rule: 'FREQ=MONTHLY;BYDAY=2TH', firstDate: '2099-07-09', startTime: '18:00', endTime: '19:00' }
  const series = await db().series.create({
    data: {
      id: newId(),
      title: 'Tea',
      summary: '',
      mode: 'online',
      timeZone: 'UTC',
      ahead: 1,
      publishes: false,
      ...when,
    },
  })
  const undo = undoSeriesToken({ seriesId: series.id, personId: ana.id, email: ana.email, bookedAt: new Date() })
  const open = async () =>
    [await getRsvpLinkPageData(visitor, rsvp), await getInvitation(visitor, invitation)].map(codeOf)
  await closeSite()
  expect(await open()).toEqual(['ok', 'ok'])
  expect(await getUndoSeriesPageData(undo)).not.toBeNull()

  valued(await blockPerson(olga, ana.id))

  expect(await open()).toEqual(['not-a-member', 'bad-link'])
  expect(await getUndoSeriesPageData(undo)).toBeNull()
})

it('takes only a member’s own address in a form, and refuses a member’s like a stranger’s', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  expect(codeOf(await checkFormAddress(ana, stranger))).toBe('ok')

  await closeSite()

  expect(codeOf(await checkFormAddress(ana, ana.email))).toBe('ok')
  expect(codeOf(await checkFormAddress(ana, stranger))).toBe('own-address-only')
  expect(await checkFormAddress(ana, bo.email)).toEqual(await checkFormAddress(ana, stranger))
})

it('asks who may join in every file that adds an address, unless only organizers reach it', () => {
  const adds =
    /\b(?:lockOrCreatePe(?:rson|ople)ByEmail|lockOrCreateAccount|subscribeConfirmedEmail|upsertSubscription)\(|\.(?:person|subscription)\.(?:create|upsert)|INSERT INTO "(?:Person|Subscription)"/
  const unchecked = globSync('lib/**/*.ts', { exclude: ['lib/db/generated/**', 'lib/domains/sample/**'] }).filter(
    (file) => {
      const source = readFileSync(file, 'utf8')
      return adds.test(source) && !/await (?:mayJoin|checkMayJoin)\(/.test(source)
    },
  )

  expect(unchecked.sort()).toEqual(
    [
      // The SQL itself.
      'lib/domains/people/person/store.ts',
      'lib/domains/people/subscriptions/store.ts',
      // Organizers, and the operator.
      'lib/domains/events/guests/commands.ts',
      'lib/domains/organize/commands-block-person.ts',
      'lib/domains/events/roles/commands-assign.ts',
      'lib/domains/events/roles/commands-with.ts',
      'lib/domains/events/roles/volunteer-offers.ts',
      'lib/domains/import/people/store.ts',
      'lib/domains/people/manage/commands-make-organizer.ts',
      'lib/domains/privacy/commands.ts',
      // Behind `resolveRsvpLink`, which asks.
      'lib/domains/events/rsvp/commands-confirm.ts',
      // For someone who has an account and isn't blocked.
      'lib/domains/events/regulars/future-events.ts',
    ].sort(),
  )
})
