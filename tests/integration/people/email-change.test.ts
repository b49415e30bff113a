import { expect, it } from 'vitest'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import {
  cancelAddressChange,
  confirmOrRefuseEmailChange,
  requestAddressChange,
} from '#domains/people/account/email-change'
import { getAddressChangePageData, getPendingAddressChange } from '#domains/people/account/queries'
import { createSession } from '#domains/people/person/store'
import { type Member, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { deliver, mailbox, outbox, queued, tokenIn, wordsOf } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import {
  aMember,
  anEvent,
  aPerson,
  aRequest,
  codeOf,
  fromNow,
  linkOf,
  valued,
} from '#tests/support/community/factories'

const old = 'ana@example.org'
const next = 'ana@new.example.org'
const yes = (token: string) => confirmOrRefuseEmailChange({ token, action: 'confirm' })
const no = (token: string) => confirmOrRefuseEmailChange({ token, action: 'refuse' })
const addressOf = async (actor: Member) => (await db().person.findUnique({ where: { id: actor.id } }))?.email

/** Requests the change and reads the emails to both addresses. */
async function asks(actor: Member, email = next): Promise<{ from: string; to: string }> {
  valued(await requestAddressChange(actor, { email }))
  await deliver()
  const [[mailOld], [mailNew]] = await Promise.all([mailbox(actor.email), mailbox(email)])
  return { from: tokenIn(mailOld, 'address'), to: tokenIn(mailNew, 'address') }
}

it.each(['the old one first', 'the new one first'])('changes once both addresses have confirmed, %s', async (order) => {
  const ana = await aMember('Ana')
  const other = await transaction((tx) => createSession(tx, ana.id, 'a phone', new Date()))
  const { from, to } = await asks(ana)
  const [first, last] = order.startsWith('the old') ? [from, to] : [to, from]
  for (let look = 0; look < 2; look++) await getAddressChangePageData(first)
  valued(await yes(first))
  expect(await addressOf(ana)).toBe(old)
  expect(await getAddressChangePageData(first)).toMatchObject({ state: 'waiting' })
  valued(await yes(last))
  expect(await addressOf(ana)).toBe(next)
  expect(await db().session.findMany({ select: { id: true } })).toEqual([{ id: ana.sessionId }])
  expect(await db().session.count({ where: { id: other } })).toBe(0)
  expect(await getPendingAddressChange(ana)).toBeNull()
  for (const link of [from, to]) expect(await getAddressChangePageData(link)).toMatchObject({ state: 'done' })
  await deliver()
  const [notice] = await mailbox(old)
  expect(notice?.subject).toMatch(/has changed/)
  expect(notice?.text).not.toMatch(/https?:/)
  expect(notice?.text).not.toContain(next)
})

it('does not tell the old address to the new one', async () => {
  const { to } = await asks(await aMember('Ana'))
  const [mail] = await mailbox(next)
  expect(wordsOf(mail)).not.toMatch(/ana@example|Ana/)
  expect(await getAddressChangePageData(to)).toEqual({
    side: 'new',
    oldIsGone: false,
    state: 'open',
    newEmail: next,
    oldEmail: null,
  })
})

it('is idempotent, and neither link confirms for the other address', async () => {
  const ana = await aMember('Ana')
  const { from } = await asks(ana)
  for (let round = 0; round < 2; round++) valued(await yes(from))
  expect(await addressOf(ana)).toBe(old)
  for (const bad of [from.slice(0, -4), from.replace(/^./, (sign) => (sign === '0' ? '1' : '0')), 'nothing', ''])
    expect(codeOf(await yes(bad))).toBe('address-change-ended')
})

it.each(['from', 'to'] as const)('ends if the owner of the address in %s refuses', async (side) => {
  const ana = await aMember('Ana')
  const links = await asks(ana)
  valued(await no(links[side]))
  expect(await getPendingAddressChange(ana)).toBeNull()
  for (const link of [links.from, links.to]) expect(codeOf(await yes(link))).toBe('address-change-ended')
  expect(await addressOf(ana)).toBe(old)
})

it('ends if it is canceled, requested again, or expires', async () => {
  const ana = await aMember('Ana')
  const first = await asks(ana)
  expect(await getPendingAddressChange(ana)).toMatchObject({ newEmail: next, oldAgreed: false, newAgreed: false })
  valued(await cancelAddressChange(ana))
  valued(await cancelAddressChange(ana))
  expect(codeOf(await yes(first.from))).toBe('address-change-ended')
  const second = await asks(ana)
  valued(await yes(second.from))
  const third = await asks(ana, 'third@example.org')
  expect(codeOf(await yes(second.to))).toBe('address-change-ended')
  await db().addressChange.updateMany({ data: { expiresAt: fromNow(-1000) } })
  expect(codeOf(await yes(third.from))).toBe('address-change-ended')
  expect(await getAddressChangePageData(third.from)).toMatchObject({ state: 'ended' })
  expect(await addressOf(ana)).toBe(old)
})

it('tells only its owner that an address has an account', async () => {
  const ana = await aMember('Ana')
  await aPerson('Bo', { email: next })
  const { from, to } = await asks(ana)
  expect(await queued()).toEqual([`address-from ${old}`, `address-to ${next}`])
  valued(await yes(from))
  expect(await getPendingAddressChange(ana)).toMatchObject({ newEmail: next, oldAgreed: true, newAgreed: false })
  expect(await getAddressChangePageData(from)).toMatchObject({ state: 'waiting' })
  expect(await getAddressChangePageData(to)).toMatchObject({ state: 'taken' })
  expect(codeOf(await yes(to))).toBe('address-taken')
  expect(await addressOf(ana)).toBe(old)
})

it('gives an address that two people request at once to one of them', async () => {
  for (let round = 0; round < 5; round++) {
    await db().person.deleteMany()
    await db().outgoingMail.deleteMany()
    await db().localMail.deleteMany()
    const people = [await aMember('Ana'), await aMember('Bo')]
    const links = []
    for (const one of people) links.push(await asks(one))
    for (const { from } of links) valued(await yes(from))
    const done = await Promise.all(links.map(({ to }) => yes(to)))
    expect(done.map(codeOf).sort()).toEqual(['address-taken', 'ok'])
    expect(await db().person.count({ where: { email: next } })).toBe(1)
  }
})

it('changes once if both confirm at the same time, and ends if the person is deleted', async () => {
  const ana = await aMember('Ana')
  const { from, to } = await asks(ana)
  const done = await Promise.all([from, to, from, to].map(yes))
  expect(done.map(codeOf)).toEqual(['ok', 'ok', 'ok', 'ok'])
  expect(await addressOf(ana)).toBe(next)
  expect(await outbox('address-changed')).toHaveLength(1)
  const bo = await aMember('Bo')
  const links = await asks(bo, 'bo@new.example.org')
  await db().person.delete({ where: { id: bo.id } })
  expect(codeOf(await yes(links.from))).toBe('address-change-ended')
  expect(codeOf(await requestAddressChange(bo, { email: 'x@example.org' }))).toBe('sign-in-first')
})

it('needs a member and a different address, and sends three emails an hour', async () => {
  const ana = await aMember('Ana')
  expect(codeOf(await requestAddressChange(visitor, { email: next }))).toBe('sign-in-first')
  expect(codeOf(await cancelAddressChange(visitor))).toBe('sign-in-first')
  expect(codeOf(await requestAddressChange(ana, { email: old }))).toBe('same-address')
  for (let round = 0; round < 5; round++) valued(await requestAddressChange(ana, { email: next }))
  expect(await queued()).toHaveLength(6)
})

it('keeps RSVPs, with links that work', async () => {
  const event = await anEvent()
  const { link } = await aRequest(event, old, { name: 'Ana' })
  valued(await actByRsvpLink(visitor, link, { action: 'confirm', name: 'Ana' }, 'a test'))
  const session = await db().session.findFirstOrThrow({ include: { person: true } })
  const ana = { kind: 'member', ...session.person, sessionId: session.id } as Member
  const { from, to } = await asks(ana)
  for (const token of [from, to]) valued(await yes(token))
  expect(codeOf(await actByRsvpLink(visitor, link, { action: 'cancel' }, 'a test'))).toBe('bad-link')
  const rsvp = await db().rsvp.findFirstOrThrow()
  const now = linkOf(event, rsvp.id, next, 1)
  valued(await actByRsvpLink(visitor, now, { action: 'cancel' }, 'a test'))
  expect((await db().rsvp.findFirstOrThrow()).status).toBe('cancelled')
})

it('sends emails that were waiting to the new address only', async () => {
  const ana = await aMember('Ana')
  const event = await anEvent()
  const { from, to } = await asks(ana)
  valued(await rsvpAsMember(ana, event.id))
  for (const link of [from, to]) valued(await yes(link))
  await deliver()
  expect((await mailbox(next)).map(({ subject }) => subject)).toContain(`Your seat is saved: ${event.title}`)
  expect((await mailbox(old)).filter(({ subject }) => subject.includes(event.title))).toEqual([])
})
