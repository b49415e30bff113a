import { expect, it } from 'vitest'
import { setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { confirmOffer, submitOffer } from '#domains/people/offers/commands'
import { replyToOfferByEmail } from '#domains/people/offers/commands-manage-offers'
import { getOffer, getOfferConfirmationPageData, getOffers } from '#domains/people/offers/queries'
import { offerTokenScope } from '#domains/people/offers/rules'
import { type OfferInput, offerBody } from '#domains/people/offers/schema'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { workers } from '#domains/wire'
import { visitor } from '#lib/auth/actor'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, type Message, mailbox, outbox, queued } from '#tests/integration/support/mails'
import { aMember, aPerson, codeOf, day, fromNow, valued } from '#tests/support/community/factories'

const typed = {
  kind: 'speaker',
  name: 'Mallory',
  email: 'Ana@Example.org',
  topic: 'Spam me',
  about: 'https://evil.example.org',
}
const offer = (change: object = {}): OfferInput => offerBody.parse({ ...typed, ...change })
const linkIn = (mail: Message | undefined) =>
  decodeURIComponent(/\/offer\/([\w.%-]+)/.exec(mail?.text ?? '')?.[1] ?? '')
const newOnes = { state: 'new', page: 1 } as const

const vic = { kind: 'host', name: 'Vic', email: 'vic@example.org', answers: {} }
const anOldOffer = { ...vic, confirmedAt: fromNow(-400 * day) }

/** An offer that was sent and confirmed, as organizers see it. */
async function aConfirmedOffer() {
  const olga = await aMember('Olga', 'organizer')
  valued(await submitOffer(visitor, offer()))
  await deliver()
  valued(await confirmOffer(linkIn((await mailbox('ana@example.org'))[0])))
  const [found] = valued(await getOffers(olga, newOnes)).offers
  if (!found) throw new Error('The offer is not in Organize.')
  return { olga, id: found.id }
}

it('sends a visitor one email to confirm, without their text, and does nothing else', async () => {
  const olga = await aMember('Olga', 'organizer')
  for (const email of ['ana@example.org', 'olga@example.org']) {
    expect(valued(await submitOffer(visitor, offer({ email })))).toEqual({ confirmed: false })
    await deliver()
    const [mail, ...more] = await mailbox(email)
    expect(more).toEqual([])
    for (const word of ['Mallory', 'Spam me', 'evil.example']) expect(JSON.stringify(mail)).not.toContain(word)
  }
  expect(await queued()).toEqual(['offer-request ana@example.org', 'offer-request olga@example.org'])
  expect(valued(await getOffers(olga, newOnes))).toMatchObject({ offers: [], unconfirmed: 2, counts: { new: 0 } })
  const [row] = await db().offer.findMany()
  expect(codeOf(await getOffer(olga, row?.id ?? ''))).toBe('no-such-offer')
  expect(codeOf(await replyToOfferByEmail(olga, { id: row?.id ?? '', text: 'Hi.' }))).toBe('no-such-offer')
  expect(codeOf(await setVolunteerOfferState(olga, { id: row?.id ?? '', state: 'done' }))).toBe('no-such-offer')
  expect(await db().person.count()).toBe(1)
})

it('emails organizers once it is confirmed, and tells them only its kind', async () => {
  await aMember('Olga', 'organizer')
  valued(await submitOffer(visitor, offer()))
  await deliver()
  const link = linkIn((await mailbox('ana@example.org'))[0])
  expect(await getOfferConfirmationPageData(link)).toMatchObject({
    name: 'Mallory',
    email: 'ana@example.org',
    done: false,
  })
  await Promise.all([1, 2, 3].map(() => confirmOffer(link)))
  await deliver()
  expect(await getOfferConfirmationPageData(link)).toMatchObject({ done: true })
  const mails = await mailbox('olga@example.org')
  expect(mails.map(({ subject }) => subject)).toEqual(['Someone offered to speak'])
  for (const word of ['Mallory', 'Spam me', 'evil.example', 'ana@']) expect(JSON.stringify(mails)).not.toContain(word)
})

it('refuses a wrong or expired link, and that of a removed person', async () => {
  await aMember('Olga', 'organizer')
  valued(await submitOffer(visitor, offer()))
  await deliver()
  const link = linkIn((await mailbox('ana@example.org'))[0])
  const row = await db().offer.findFirstOrThrow()
  const old = makeToken(row.id, fromNow(-1000), offerTokenScope(row))
  for (const wrong of ['', 'x', `${link.slice(0, -12)}AAAAAAAAAAAA`, link.replace(/^[^.]*/, newId()), old]) {
    expect(codeOf(await confirmOffer(wrong))).toBe('bad-link')
    expect(await getOfferConfirmationPageData(wrong)).toBeNull()
  }
  await aPerson('Ana', { removedAt: new Date() })
  expect(codeOf(await confirmOffer(link))).toBe('removed')
  expect(await outbox('offer-arrived')).toEqual([])
})

it('sends at most three emails an hour to an address, and answers the same past that', async () => {
  const answers = await Promise.all(Array.from({ length: 6 }, () => submitOffer(visitor, offer())))
  expect(new Set(answers.map((one) => JSON.stringify(one))).size).toBe(1)
  expect(await queued()).toHaveLength(3)
  expect(await db().offer.count()).toBe(6)
})

it('sends each organizer three emails an hour, then one delayed email about the rest', async () => {
  const olga = await aMember('Olga', 'organizer')
  for (const name of ['Ana', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'])
    valued(await submitOffer(await aMember(name), offer({ name, email: `${name}@example.org` })))
  expect(await queued()).toEqual(Array.from({ length: 4 }, () => `offer-arrived ${olga.email}`))
  const due = await db().$queryRaw<{ late: boolean; mailId: string }[]>`
    SELECT j.run_at > now() + interval '50 minutes' AS late, m."id"::text AS "mailId" FROM graphile_worker.jobs j
      JOIN "OutgoingMail" m ON j.key = 'mail:' || m."id" WHERE m."droppedAt" IS NULL ORDER BY j.run_at`
  expect(due.map(({ late }) => late)).toEqual([false, false, false, true])
  // Di's is answered by then, the two after hers are not.
  const di = await db().offer.findFirstOrThrow({ where: { name: 'Di' } })
  valued(await replyToOfferByEmail(olga, { id: di.id, text: 'Gladly.' }))
  await workers['send-mail']({ mailId: due[3]?.mailId ?? '' }, { attempt: 1, last: false })
  expect((await mailbox(olga.email)).map(({ subject }) => subject)).toEqual(['2 new offers'])
})

it('needs no confirmation for a member’s own address, three times an hour', async () => {
  await aMember('Olga', 'organizer')
  const ana = await aMember('Ana')
  expect(valued(await submitOffer(ana, offer()))).toEqual({ confirmed: true })
  expect(valued(await submitOffer(ana, offer({ email: 'bo@example.org' })))).toEqual({ confirmed: false })
  const codes = await Promise.all([1, 2, 3, 4].map(() => submitOffer(ana, offer())))
  expect(codes.map(codeOf).sort()).toEqual(['ok', 'ok', 'too-many', 'too-many'])
  expect(await queued()).toEqual([
    'offer-arrived olga@example.org',
    'offer-arrived olga@example.org',
    'offer-arrived olga@example.org',
    'offer-request bo@example.org',
  ])
  await db().person.update({ where: { id: ana.id }, data: { removedAt: new Date() } })
  expect(codeOf(await submitOffer(ana, offer()))).toBe('removed')
})

it('gets one of two answers that are sent at once, and shows who answered', async () => {
  const { olga, id } = await aConfirmedOffer()
  const ole = await aMember('Ole', 'organizer')
  const both = await Promise.all([
    replyToOfferByEmail(olga, { id, text: 'Gladly. In March?' }),
    replyToOfferByEmail(ole, { id, text: 'Not this year.' }),
  ])
  expect(both.map(codeOf).sort()).toEqual(['answered-meanwhile', 'ok'])
  await deliver()
  const [mail] = await mailbox('ana@example.org')
  const {
    emails: [answer, ...more],
    state,
  } = valued(await getOffer(olga, id))
  expect(mail).toMatchObject({
    subject: 'Answer to your offer to speak',
    text: expect.stringContaining(answer?.text ?? '?'),
  })
  expect(more).toEqual([])
  expect(state).toBe('talking')
  expect(answer?.by).toBe(both[0]?.ok ? 'Olga' : 'Ole')
  expect(await outbox('offer-answered')).toHaveLength(1)
})

it('is listed by state, newest first, in pages', async () => {
  const olga = await aMember('Olga', 'organizer')
  const rows = Array.from({ length: 60 }, (_, at) => ({
    ...vic,
    id: newId(),
    name: `Vic ${at}`,
    confirmedAt: fromNow(-at * day),
  }))
  await db().offer.createMany({ data: [...rows.toReversed(), { ...anOldOffer, id: newId(), state: 'closed' }] })
  const pages = await Promise.all([1, 2, 9].map(async (page) => valued(await getOffers(olga, { state: 'new', page }))))
  const names = (from: number, to: number) => rows.slice(from, to).map(({ name }) => name)
  expect(pages.map(({ page, pages: count, offers }) => [page, count, offers.map(({ name }) => name)])).toEqual([
    [1, 2, names(0, 50)],
    [2, 2, names(50, 60)],
    [2, 2, names(50, 60)],
  ])
  expect(pages[0]?.counts).toEqual({ new: 60, talking: 0, planned: 0, done: 1, declined: 0 })
})

it('can be read by organizers only', async () => {
  const { id } = await aConfirmedOffer()
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(codeOf(await getOffers(actor, newOnes))).toBe('organizers-only')
    expect(codeOf(await getOffer(actor, id))).toBe('organizers-only')
  }
})

it('is deleted after seven days without confirmation, else after a year', async () => {
  const old = { ...anOldOffer, createdAt: fromNow(-400 * day) }
  const rows = [
    { ...anOldOffer, confirmedAt: null, createdAt: fromNow(-8 * day) },
    { ...anOldOffer, confirmedAt: null, createdAt: fromNow(-6 * day) },
    { ...old, changedAt: fromNow(-300 * day) },
    { ...old, changedAt: fromNow(-366 * day) },
  ].map((row) => ({ id: newId(), ...row }))
  await db().offer.createMany({ data: rows })
  await purgeExpiredData()
  const left = await db().offer.findMany({ select: { id: true } })
  expect(left.map(({ id }) => id).sort()).toEqual([rows[1]?.id, rows[2]?.id].sort())
})

it('names the field that is missing, too long, or not a number', () => {
  const fields = (body: object) => offerBody.safeParse(body).error?.issues.map((issue) => issue.path.join('.'))
  expect(
    fields({
      kind: 'host',
      name: '',
      email: 'x',
      venue: '',
      city: 'Here',
      capacity: '-1',
      dates: '\u200b',
    })?.toSorted(),
  ).toEqual(['accessibility', 'capacity', 'dates', 'email', 'name', 'venue'])
  expect(fields({ ...typed, about: 'x'.repeat(2001) })).toEqual(['about'])
  expect(fields({ ...typed, kind: 'sponsor' })).toEqual(['kind'])
})
