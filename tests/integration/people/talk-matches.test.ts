import { beforeEach, describe, expect, it } from 'vitest'
import { setVolunteerOfferState } from '#domains/events/roles/volunteer-offers'
import { emailTalkMatchToBothSides } from '#domains/people/offers/commands-manage-offers'
import { getOffer, getTalkMatches } from '#domains/people/offers/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox, wordsOf } from '#tests/integration/support/mails'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

let olga: Member

beforeEach(async () => {
  olga = await aMember('Olga', 'organizer')
})

async function aTalk(side: 'learn' | 'explain' | null, topic: string, change: { about?: string; email?: string } = {}) {
  const { about = 'It matters.', email = `${newId()}@example.org` } = change
  const id = newId()
  const answers = { ...(side && { side }), topic, about }
  const name = side === 'learn' ? 'Leo' : 'Eva'
  await db().offer.create({ data: { id, kind: 'speaker', name, email, answers, confirmedAt: new Date() } })
  return id
}

const topics = async (offerId: string | null = null) =>
  (await getTalkMatches(olga, offerId)).map(({ learn, explain }) => `${learn.topic} / ${explain.topic}`)

describe('a wish and an offer match', () => {
  it.each([
    ['by one word of a title', 'Raft for beginners', 'How does Raft work?'],
    ['by another form of a word', 'Designing schemas', 'Schema design'],
    ['with a typo', 'Kuberentes basics', 'An introduction to Kubernetes'],
    ['with swapped letters', 'Kakfa', 'Kafka in a day'],
    ['without accents', 'Café caching', 'Cafe caches'],
  ])('%s', async (_how, wanted, offered) => {
    await aTalk('learn', wanted)
    await aTalk('explain', offered)
    expect(await topics()).toEqual([`${wanted} / ${offered}`])
  })

  it('by a word of the other’s description', async () => {
    await aTalk('learn', 'Postgres locks')
    await aTalk('explain', 'What I learned from an outage', { about: 'Postgres waited for a lock, and so did we.' })
    expect(await topics()).toHaveLength(1)
  })

  it('if the offer is from a release without the choice', async () => {
    await aTalk('learn', 'Clock skew')
    await aTalk(null, 'Clock skew')
    expect(await topics()).toEqual(['Clock skew / Clock skew'])
  })
})

it.each([
  ['only words that every title has', 'How do I use what we have?', 'How we talk about what you need'],
  [
    'one word of many',
    'Convincing a large team to try trunk-based development',
    'Growing a large tomato garden on a balcony',
  ],
  ['short words that look alike', 'Go', 'C'],
])('does not match %s', async (_what, wanted, offered) => {
  await aTalk('learn', wanted)
  await aTalk('explain', offered)
  expect(await topics()).toEqual([])
})

it('lists the best match first, and those of one offer on its page', async () => {
  const learn = await aTalk('learn', 'Event sourcing with Kafka')
  await aTalk('explain', 'Kafka in a day')
  await aTalk('explain', 'Event sourcing with Kafka')
  const other = await aTalk('explain', 'Sourdough')
  expect(await topics(learn)).toEqual([
    'Event sourcing with Kafka / Event sourcing with Kafka',
    'Event sourcing with Kafka / Kafka in a day',
  ])
  expect(await topics(other)).toEqual([])
})

it('ignores offers of one person, and those that are unconfirmed, planned or over', async () => {
  await aTalk('learn', 'Clock skew', { email: 'ana@example.org' })
  const id = await aTalk('explain', 'Clock skew', { email: 'ana@example.org' })
  expect(await topics()).toEqual([])
  await db().offer.update({ where: { id }, data: { email: 'eva@example.org' } })
  expect(await topics()).toHaveLength(1)
  for (const state of ['planned', 'done', 'declined'] as const) {
    valued(await setVolunteerOfferState(olga, { id, state }))
    expect(await topics()).toEqual([])
  }
  valued(await setVolunteerOfferState(olga, { id, state: 'talking' }))
  await db().offer.update({ where: { id }, data: { confirmedAt: null } })
  expect(await topics()).toEqual([])
})

it('writes to both once, without a name or address of the other', async () => {
  const learnId = await aTalk('learn', 'Clock skew', { email: 'leo@example.org' })
  const explainId = await aTalk('explain', 'Why clocks differ', { email: 'eva@example.org', about: 'Skew.' })
  const pair = { learnId, explainId }
  const both = await Promise.all([1, 2, 3].map(() => emailTalkMatchToBothSides(olga, pair)))
  expect(both.map(codeOf)).toEqual(['ok', 'ok', 'ok'])
  await deliver()
  const [toLeo, ...moreToLeo] = await mailbox('leo@example.org')
  const [toEva, ...moreToEva] = await mailbox('eva@example.org')
  expect([...moreToLeo, ...moreToEva]).toEqual([])
  expect(toLeo).toMatchObject({ subject: 'Answer to your request for a talk' })
  expect(toLeo?.text).toContain('Why clocks differ')
  expect(toEva?.text).toContain('Clock skew')
  // This site has no contact address.
  expect(`${toLeo?.text} ${toEva?.text}`).not.toContain('Reply')
  expect(wordsOf(toLeo)).not.toMatch(/Eva|eva@/)
  expect(wordsOf(toEva)).not.toMatch(/Leo|leo@/)
  expect(valued(await getOffer(olga, learnId))).toMatchObject({ state: 'talking', emails: [{ by: 'Olga' }] })
  // The list has what is left to do, and the page of an offer its history.
  expect(await topics()).toEqual([])
  expect(await getTalkMatches(olga, explainId)).toMatchObject([{ introducedAt: expect.any(Date) }])
})

it('refuses what is no match, and anyone but organizers', async () => {
  const [learnId, explainId] = [await aTalk('learn', 'Clock skew'), await aTalk('explain', 'Clock skew')]
  const pair = { learnId, explainId }
  for (const actor of [visitor, await aMember('Mia')]) {
    expect(codeOf(await emailTalkMatchToBothSides(actor, pair))).toBe('organizers-only')
    expect(await getTalkMatches(actor)).toEqual([])
  }
  for (const wrong of [
    { learnId: explainId, explainId: learnId },
    { learnId, explainId: learnId },
    { learnId, explainId: newId() },
  ])
    expect(codeOf(await emailTalkMatchToBothSides(olga, wrong))).toBe('no-such-match')
  valued(await setVolunteerOfferState(olga, { id: explainId, state: 'done' }))
  expect(codeOf(await emailTalkMatchToBothSides(olga, pair))).toBe('match-closed')
  expect(await db().offerMatch.count()).toBe(0)
})
