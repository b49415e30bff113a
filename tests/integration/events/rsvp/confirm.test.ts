import { expect, it } from 'vitest'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpByLink, undoCancelByLink } from '#domains/events/rsvp/commands'
import { rsvpLinkExpiry, rsvpTokenScope } from '#domains/events/rules'
import { type Actor, visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { changeAddress } from '#tests/integration/support/change-address'
import { queued } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import {
  aMember,
  anEvent,
  aPerson,
  aRequest,
  codeOf,
  day,
  fromNow,
  hour,
  linkOf,
  rsvpsOf,
  valued,
} from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { fingerprint } from '#tests/support/database/dump'

const confirm = (
  link: string,
  { actor = visitor, name = 'Ana', topic }: { actor?: Actor; name?: string; topic?: string } = {},
) => actByRsvpLink(actor, link, { action: 'confirm', name, topic }, 'a test')

const topicsOf = (boardId: string) => db().topic.findMany({ where: { boardId }, orderBy: { position: 'asc' } })

it('creates the RSVP with Confirm: seat, invitation, topic, member and session', async () => {
  const event = await anEvent()
  const { link, request } = await aRequest(event, 'ana@example.org', { topic: 'Clock skew' })
  expect(valued(await getRsvpLinkPageData(visitor, link))).toMatchObject({
    state: 'unconfirmed',
    first: true,
    topic: 'Clock skew',
  })
  const { session } = valued(await confirm(link, { name: 'Ana B.', topic: 'Clock skew, again' }))
  const [rsvp] = await rsvpsOf(event)
  expect(rsvp).toMatchObject({ id: request.id, status: 'going', person: { name: 'Ana B.', email: 'ana@example.org' } })
  expect(await db().session.findMany()).toMatchObject([{ id: session?.id, personId: rsvp?.personId }])
  expect(await topicsOf(event.id)).toMatchObject([{ title: 'Clock skew, again' }])
  expect(await queued()).toEqual(['rsvp-confirmed ana@example.org', 'rsvp-request ana@example.org'])
  expect(valued(await getRsvpLinkPageData(visitor, link))).toMatchObject({ state: 'going', first: false, topic: '' })
})

it('is idempotent: one RSVP, mail, topic and session', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org', { topic: 'Leases' })
  const done = await Promise.all(Array.from({ length: 6 }, () => confirm(link, { topic: 'Leases' })))
  expect(done.map(codeOf)).toEqual(Array(6).fill('ok'))
  expect(codeOf(await confirm(link, { topic: 'Leases' }))).toBe('ok')
  expect(await rsvpsOf(event)).toHaveLength(1)
  expect(await topicsOf(event.id)).toHaveLength(1)
  expect(await db().session.count()).toBe(1)
  expect(await queued()).toEqual(['rsvp-confirmed ana@example.org', 'rsvp-request ana@example.org'])
})

it('does not restore a canceled RSVP when Confirm is pressed on an old page', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await confirm(link))
  valued(await cancelRsvpByLink(link))
  expect(codeOf(await confirm(link, { name: 'Old name' }))).toBe('ok')
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'cancelled', person: { name: 'Ana' } }])
})

it('merges repeated requests for an event into one RSVP, also in parallel', async () => {
  const event = await anEvent()
  const first = await aRequest(event, 'ana@example.org')
  const second = await aRequest(event, 'ana@example.org')
  const third = await aRequest(event, 'ana@example.org', { topic: 'Quorums' })
  await Promise.all([confirm(first.link), confirm(second.link)])
  valued(await confirm(third.link, { topic: 'Quorums' }))
  const rsvps = await rsvpsOf(event)
  expect(rsvps).toHaveLength(1)
  expect(await topicsOf(event.id)).toMatchObject([{ title: 'Quorums' }])
  const confirmed = await db().rsvpRequest.findMany()
  expect(confirmed.map((request) => request.rsvpId)).toEqual(Array(3).fill(rsvps[0]?.id))
  for (const { link } of [first, second, third]) {
    valued(await cancelRsvpByLink(link))
    valued(await undoCancelByLink(link))
  }
})

it('confirms if the board refuses the topic, but rolls a change back', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org', { topic: 'Late' })
  const { link: other } = await aRequest(event, 'bo@example.org', { topic: 'Early' })
  valued(await confirm(other, { name: 'Bo', topic: 'Early' }))
  await db().board.update({
    where: { id: event.id },
    data: { stage: 'closed', phase: 'closed', proposing: false, closedAt: new Date() },
  })
  expect(valued(await confirm(link, { topic: 'Late' })).topicRefused).toBe('board-closed')
  expect(await rsvpsOf(event)).toHaveLength(2)

  const known = await fingerprint(databaseUrl, ['public."RateLimit"'])
  const change = { action: 'change', name: 'Anna', topic: 'Late' } as const
  expect(codeOf(await actByRsvpLink(visitor, link, change, 'a test'))).not.toBe('ok')
  expect(await fingerprint(databaseUrl, ['public."RateLimit"'])).toEqual(known)
})

it('lets only guests with a seat propose if the board requires an RSVP', async () => {
  const event = await anEvent({ capacity: 1 })
  const { link } = await aRequest(event, 'ana@example.org', { topic: 'Leases' })
  valued(await confirm(link, { topic: 'Leases' }))
  await db().board.update({ where: { id: event.id }, data: { admission: 'rsvps' } })
  const { link: waits } = await aRequest(event, 'bo@example.org', { topic: 'Quorums' })
  expect(valued(await confirm(waits, { name: 'Bo', topic: 'Quorums' })).topicRefused).toBe('rsvps-only')
  const propose = { action: 'change', topic: 'Fences' } as const
  expect(codeOf(await actByRsvpLink(visitor, waits, propose, 'a test'))).toBe('rsvps-only')
  expect(codeOf(await actByRsvpLink(visitor, link, propose, 'a test'))).toBe('ok')
  expect(await db().topic.count({ where: { boardId: event.id } })).toBe(2)
})

it('changes name and topic with the same link', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  const change = { action: 'change', name: 'Anna', topic: 'Gossip' } as const
  expect(codeOf(await actByRsvpLink(visitor, link, change, 'a test'))).toBe('not-confirmed')
  valued(await confirm(link))
  valued(await actByRsvpLink(visitor, link, change, 'a test'))
  expect(await rsvpsOf(event)).toMatchObject([{ person: { name: 'Anna' } }])
  expect(await topicsOf(event.id)).toMatchObject([{ title: 'Gossip' }])
})

const yesterday = async (id: string) =>
  db().rsvpRequest.update({ where: { id }, data: { createdAt: fromNow(-day - hour) } })

const moderates = async () => {
  const { id: personId } = await aPerson('Ana')
  await db().eventModerator.create({ data: { eventId: (await anEvent()).id, personId } })
}

it.each<{ who: string; signedIn: boolean; prepare: (requestId: string) => Promise<unknown>; over?: string }>([
  { who: 'a new address', signedIn: true, prepare: async () => null },
  { who: 'a known member', signedIn: true, prepare: () => aPerson('Ana') },
  { who: 'a request of the day before', signedIn: false, prepare: yesterday },
  { who: 'an organizer', signedIn: false, prepare: () => aPerson('Ana', { role: 'organizer' }) },
  { who: 'a moderator of any event', signedIn: false, prepare: moderates },
  { who: 'a browser of somebody else', signedIn: false, prepare: async () => null, over: 'Bo' },
])('may sign the guest in: $who, $signedIn', async ({ signedIn, prepare, over }) => {
  const event = await anEvent()
  const { link, request } = await aRequest(event, 'ana@example.org')
  await prepare(request.id)
  const actor = over ? await aMember(over) : visitor
  expect(valued(await getRsvpLinkPageData(actor, link)).first).toBe(signedIn)
  expect(valued(await confirm(link, { actor })).session !== null).toBe(signedIn)
  expect(await db().session.count({ where: { person: { email: 'ana@example.org' } } })).toBe(signedIn ? 1 : 0)
})

it('signs in only with the first confirmation', async () => {
  const event = await anEvent()
  const [first, second] = [await aRequest(event, 'ana@example.org'), await aRequest(event, 'ana@example.org')]
  expect(valued(await confirm(first.link)).session).not.toBeNull()
  expect(valued(await getRsvpLinkPageData(visitor, second.link)).first).toBe(false)
  expect(valued(await confirm(second.link)).session).toBeNull()
  valued(await cancelRsvpByLink(first.link))
  const third = await aRequest(event, 'ana@example.org')
  expect(valued(await confirm(third.link)).session).toBeNull()
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going' }])
})

it('accepts the link until a day after the event', async () => {
  const event = await anEvent()
  const scope = rsvpTokenScope({ eventId: event.id, email: 'ana@example.org', generation: 0 })
  const { request } = await aRequest(event, 'ana@example.org')
  const good = makeToken(request.id, rsvpLinkExpiry(event.endsAt), scope)
  const late = makeToken(request.id, fromNow(-1000), scope)
  const over = { startsAt: fromNow(-2 * day), endsAt: fromNow(-day - hour) }
  await db().event.update({ where: { id: event.id }, data: over })
  expect(codeOf(await getRsvpLinkPageData(visitor, late))).toBe('link-expired')
  expect(codeOf(await confirm(late))).toBe('link-expired')
  expect(codeOf(await cancelRsvpByLink(late))).toBe('link-expired')
  await db().event.update({ where: { id: event.id }, data: { endsAt: event.endsAt } })
  expect(codeOf(await confirm(good))).toBe('ok')
  expect(rsvpLinkExpiry(event.endsAt).getTime() - event.endsAt.getTime()).toBe(day)
})

it('revokes all links of an RSVP with a change of address, also of merged requests', async () => {
  const [event, ana] = [await anEvent(), await aMember('Ana')]
  const [first, second] = [await aRequest(event, 'ana@example.org'), await aRequest(event, 'ana@example.org')]
  valued(await confirm(first.link))
  valued(await confirm(second.link))
  await changeAddress(ana, 'ana@new.example.org')
  for (const { link } of [first, second])
    for (const act of [
      getRsvpLinkPageData(visitor, link),
      cancelRsvpByLink(link),
      undoCancelByLink(link),
      confirm(link),
    ])
      expect(codeOf(await act)).toBe('bad-link')
  expect(codeOf(await cancelRsvpByLink(linkOf(event, first.request.id, 'ana@new.example.org', 0)))).toBe('bad-link')
  valued(await cancelRsvpByLink(linkOf(event, first.request.id, 'ana@new.example.org', 1)))
})

it('refuses links for another event, address or purpose', async () => {
  const [event, other] = [await anEvent(), await anEvent()]
  const { request } = await aRequest(event, 'ana@example.org')
  const expiry = rsvpLinkExpiry(event.endsAt)
  const subject = `${event.id} ana@example.org`
  for (const link of [
    linkOf(other, request.id, 'ana@example.org'),
    linkOf(event, request.id, 'bo@example.org'),
    makeToken(request.id, expiry, { purpose: 'sign-in', subject, generation: 0 }),
    'nonsense',
    `${request.id}.zzzzzzzzz.abc`,
  ])
    expect(codeOf(await confirm(link))).toBe('bad-link')
  expect(await rsvpsOf(event)).toEqual([])
})

it('refuses people who were removed', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await confirm(link))
  valued(await cancelRsvpByLink(link))
  const { link: again } = await aRequest(event, 'ana@example.org')
  await db().person.updateMany({ data: { removedAt: new Date() } })
  expect(codeOf(await confirm(again))).toBe('removed')
  expect(codeOf(await undoCancelByLink(link))).toBe('removed')
  expect(codeOf(await actByRsvpLink(visitor, link, { action: 'change', name: 'Ha' }, 'a test'))).toBe('removed')
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'cancelled', person: { name: 'Ana' } }])
})

it('applies a repeated form only once', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await confirm(link))
  const change = { action: 'change' as const, id: newId(), name: 'Ana', topic: 'Leases' }
  for (let sent = 0; sent < 3; sent++) valued(await actByRsvpLink(visitor, link, change, 'a test'))
  expect(await topicsOf(event.id)).toHaveLength(1)
})

it('keeps a link valid until a day after an event that was moved', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, 'ana@example.org')
  const old = { startsAt: fromNow(-3 * day), endsAt: fromNow(-2 * day) }
  const written = makeToken(
    link.split('.')[0] ?? '',
    rsvpLinkExpiry(old.endsAt),
    rsvpTokenScope({ eventId: event.id, email: 'ana@example.org', generation: 0 }),
  )
  expect(codeOf(await confirm(written))).toBe('ok')
  await db().event.update({ where: { id: event.id }, data: old })
  expect(codeOf(await getRsvpLinkPageData(visitor, written))).toBe('link-expired')
})
