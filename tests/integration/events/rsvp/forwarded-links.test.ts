import { expect, it } from 'vitest'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { requestSignIn, signInByLink } from '#domains/people/commands'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import {
  aMember,
  anEvent,
  aPerson,
  aRequest,
  codeOf,
  day,
  fromNow,
  linkOf,
  rsvpsOf,
  valued,
} from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { fingerprint } from '#tests/support/database/dump'

const email = 'ana@example.org'
const counts = ['public."RateLimit"']
const act = (
  link: string,
  action: 'confirm' | 'change',
  said: { name?: string; topic?: string } = {},
  actor: Actor = visitor,
) => actByRsvpLink(actor, link, { action, ...said }, 'a test')

const anOrganizer = () => aMember('Ana', 'organizer')
const aModerator = async () => {
  const ana = await aMember('Ana')
  await db().eventModerator.create({ data: { eventId: (await anEvent()).id, personId: ana.id } })
  return ana
}
const aSignedIn = async () => {
  const ana = await aMember('Ana')
  valued(await requestSignIn({ email }, 'a laptop'))
  await deliver()
  valued(await signInByLink({ token: tokenIn((await mailbox(email))[0], 'sign-in/link') }, 'a test'))
  return ana
}

it.each([
  ['an organizer', anOrganizer],
  ['a moderator of any event', aModerator],
  ['a member who has signed in', aSignedIn],
])('does not let a forwarded link rename or propose for %s without sign-in', async (_who, make) => {
  const [ana, eve, event] = [await make(), await aMember('Eve'), await anEvent()]
  valued(await rsvpAsMember(ana, event.id))
  const [rsvp] = await rsvpsOf(event)
  const link = linkOf(event, rsvp?.id ?? '', email)
  expect(valued(await getRsvpLinkPageData(visitor, link))).toMatchObject({ mayActForGuest: false, name: 'Ana' })
  const before = await fingerprint(databaseUrl, counts)
  for (const said of [{ name: 'Somebody Else' }, { topic: 'Tea' }, { name: 'Ana', topic: 'Tea' }])
    for (const actor of [visitor, eve]) expect(codeOf(await act(link, 'change', said, actor))).toBe('sign-in-for-that')
  expect(codeOf(await act(link, 'change', { name: 'Ana' }))).toBe('ok')
  expect(await fingerprint(databaseUrl, counts)).toEqual(before)

  expect(valued(await getRsvpLinkPageData(ana, link)).mayActForGuest).toBe(true)
  valued(await act(link, 'change', { name: 'Ana B.', topic: 'Tea' }, ana))
  expect(await rsvpsOf(event)).toMatchObject([{ person: { name: 'Ana B.' } }])
  expect(await db().topic.count()).toBe(1)
})

it('lets organizers confirm a seat by link, but only under their own name', async () => {
  await anOrganizer()
  const event = await anEvent()
  const { link } = await aRequest(event, email, { name: 'Somebody Else', topic: 'Tea' })
  expect(valued(await getRsvpLinkPageData(visitor, link))).toMatchObject({
    mayActForGuest: false,
    name: 'Ana',
    topic: 'Tea',
  })
  expect(valued(await act(link, 'confirm', { name: 'Somebody Else', topic: 'Tea' })).topicRefused).toBe(
    'sign-in-for-that',
  )
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going', person: { name: 'Ana' } }])
  expect(await db().topic.count()).toBe(0)
})

it('accepts a topic only while Confirm signs the member in', async () => {
  await aPerson('Ana', { hasSignedIn: true })
  const [event, other] = [await anEvent(), await anEvent()]
  const { link } = await aRequest(event, email)
  expect(valued(await getRsvpLinkPageData(visitor, link))).toMatchObject({ mayActForGuest: true, first: true })
  expect(valued(await act(link, 'confirm', { name: 'Ana B.', topic: 'Tea' })).session).not.toBeNull()
  expect(await rsvpsOf(event)).toMatchObject([{ person: { name: 'Ana' } }])
  expect(await db().topic.count()).toBe(1)
  expect(valued(await getRsvpLinkPageData(visitor, link)).mayActForGuest).toBe(false)
  expect(codeOf(await act(link, 'change', { name: 'Eve' }))).toBe('sign-in-for-that')

  const { link: late, request } = await aRequest(other, email)
  await db().rsvpRequest.update({ where: { id: request.id }, data: { createdAt: fromNow(-2 * day) } })
  expect(valued(await getRsvpLinkPageData(visitor, late))).toMatchObject({ mayActForGuest: false, first: false })
  expect(valued(await act(late, 'confirm', { topic: 'Milk' })).topicRefused).toBe('sign-in-for-that')
})

it('keeps the name of the request if Confirm has none', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, email, { name: 'Ana' })
  valued(await act(link, 'confirm'))
  expect(await rsvpsOf(event)).toMatchObject([{ person: { name: 'Ana', hasSignedIn: false } }])
  valued(await act(link, 'change', { name: 'Anna' }))
  expect(await rsvpsOf(event)).toMatchObject([{ person: { name: 'Anna' } }])
})
