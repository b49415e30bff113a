import { expect, it } from 'vitest'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { confirmNotesRequest, requestNotesByEmail } from '#domains/notes/emails/email-requests'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { requestSignIn, signInByCode, signInByLink, signInByProvider } from '#domains/people/commands'
import { applySubscriptionLinkAction, requestSubscription } from '#domains/people/subscriptions/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Result } from '#lib/result'
import { codeIn, deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, anEvent, aRequest, fromNow, hour, valued } from '#tests/support/community/factories'

const email = 'ana@example.org'

async function block(createdAt = fromNow(-hour)): Promise<void> {
  await db().suppressedAddress.create({ data: { email, reason: '550 5.1.1 User unknown', createdAt } })
  await db().subscription.updateMany({ data: { endedAt: createdAt, undeliverable: true } })
}

const isBlocked = async () => (await db().suppressedAddress.count()) > 0

async function lastMail() {
  await deliver()
  return (await mailbox(email))[0]
}

/** Each asks for an email, and returns what confirms it. */
const requests: Record<string, () => Promise<() => Promise<Result<unknown>>>> = {
  'an RSVP': async () => {
    const { link } = await aRequest(await anEvent(), email)
    return () => actByRsvpLink(visitor, link, { action: 'confirm' }, 'a test')
  },
  'a sign-in link': async () => {
    valued(await requestSignIn({ email }, 'a browser'))
    const token = tokenIn(await lastMail(), 'sign-in/link')
    return () => signInByLink({ token, name: 'Ana' }, 'a test')
  },
  'a sign-in code': async () => {
    const { requestId: request } = valued(await requestSignIn({ email }, 'a browser'))
    const code = codeIn(await lastMail())
    return () => signInByCode({ request, code, name: 'Ana' }, 'a browser', 'a test')
  },
  'a change to this address': async () => {
    valued(await requestAddressChange(await aMember('Bo'), { email }))
    const token = tokenIn(await lastMail(), 'address')
    return () => confirmOrRefuseEmailChange({ token, action: 'confirm' })
  },
  'a request for notes': async () => {
    valued(await requestNotesByEmail((await anEvent()).slug, { email }))
    const token = tokenIn(await lastMail(), 'notes-request')
    return () => confirmNotesRequest(token)
  },
}

it.each(Object.entries(requests))('lifts a block and resumes the subscription with %s', async (_name, request) => {
  await aSubscriber('ana')
  await block()
  const confirm = await request()
  expect(await isBlocked()).toBe(true)

  valued(await confirm())

  expect(await isBlocked()).toBe(false)
  expect(await db().subscription.findFirst()).toMatchObject({ endedAt: null, undeliverable: false })
})

it.each(Object.entries(requests))('keeps a block that came after %s was sent', async (_name, request) => {
  const confirm = await request()
  await block(fromNow(1000))

  valued(await confirm())

  expect(await isBlocked()).toBe(true)
})

it('lifts a block when a subscription is confirmed', async () => {
  await block()
  valued(await requestSubscription({ email }))

  valued(await applySubscriptionLinkAction(tokenIn(await lastMail(), 'subscribe'), 'confirm'))

  expect(await isBlocked()).toBe(false)
})

it('sends the invite after Confirm, but lifts nothing when the link is only opened', async () => {
  await block()
  const { link } = await aRequest(await anEvent(), email)
  valued(await getRsvpLinkPageData(visitor, link))
  expect(await isBlocked()).toBe(true)

  valued(await actByRsvpLink(visitor, link, { action: 'confirm' }, 'a test'))

  expect((await lastMail())?.subject).toContain('seat is saved')
})

it('keeps a block when no email was involved: with one click, or through a provider', async () => {
  await block()

  const namePage = valued(await signInByProvider({ email }, 'a browser', 'a test'))
  const token = decodeURIComponent('link' in namePage ? (namePage.link.split('/').at(-1) ?? '') : '')
  valued(await signInByLink({ token, name: 'Ana' }, 'a test'))
  await db().person.deleteMany()
  valued(await rsvpAsMember(await aMember('Ana'), (await anEvent()).id))

  expect(await isBlocked()).toBe(true)
})
