import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type InvitationFacts, longPostOf, shortPostOf } from '#domains/events/invitations/rules-posts'
import { offeredLanguages } from '#lib/language'
import { formatEventTime } from '#lib/time/date-format'
import { inLanguage } from '#lib/translation/catalogs'
import { typedText } from '#tests/support/text/typed-text'

const talkNight: InvitationFacts = {
  title: 'Talk night',
  when: 'Thursday, January 14, 6:00 – 7:00 PM PT',
  where: 'Café Central',
  summary: 'One short talk, then Lean Coffee.',
  speakers: [{ name: 'Ana Ng', line: 'Talk: What queues taught us' }],
  topics: [
    { title: 'Clock skew', isLeftOver: false },
    { title: 'Backups', isLeftOver: true },
  ],
  url: 'https://meet.example.org/events/2027-01-14-talk-night',
}

it('names talk, speaker and topics in the long post', () => {
  expect(longPostOf(talkNight).split('\n\n')).toEqual([
    'Talk night\nThursday, January 14, 6:00 – 7:00 PM PT\nCafé Central',
    'One short talk, then Lean Coffee.',
    'With:\n• Ana Ng – Talk: What queues taught us',
    'On the table so far:\n• Clock skew',
    'Topics that we didn’t get to:\n• Backups',
    `Save a seat: ${talkNight.url}`,
  ])
})

it('shortens a long summary, so that the rest fits LinkedIn’s 3,000 characters', () => {
  const post = longPostOf({ ...talkNight, summary: 'Many words. '.repeat(400) })
  expect(post.length).toBeLessThanOrEqual(3_000)
  expect(post).toMatch(/…\n\nWith:[\s\S]+Backups\n\nSave a seat: \S+$/)
})

it('has in the short post what fits', () => {
  const { title, when, where, url } = talkNight
  const speaker = 'Ana Ng – Talk: What queues taught us'
  expect(shortPostOf(talkNight).split('\n')).toEqual([title, speaker, when, where, '• Clock skew', '• Backups', url])

  const topics = [{ title: 'A long topic '.repeat(13), isLeftOver: false }, ...talkNight.topics]
  expect(shortPostOf({ ...talkNight, topics })).toBe(shortPostOf(talkNight))
})

it('shares the room between a long title and a long talk', () => {
  const speakers = [{ name: 'Ana Ng', line: 'Queues '.repeat(22).trim() }]
  const post = shortPostOf({ ...talkNight, title: 'Night '.repeat(20).trim(), speakers })
  expect(post).toMatch(/^(?:Night ){10,}Night…\nAna Ng – (?:Queues ){9,}Queues…\nThursday/)
})

it('cuts no emoji in two', () => {
  const post = shortPostOf({ ...talkNight, title: '👩‍👩‍👧'.repeat(40), speakers: [] })
  expect(post).toMatch(/^(?:👩‍👩‍👧)+…\n/u)
})

const facts = fc.record({
  title: typedText(120),
  where: typedText(200),
  summary: typedText(2_000),
  speakers: fc.array(fc.record({ name: typedText(120), line: typedText(160) }), { maxLength: 6 }),
  topics: fc.array(fc.record({ title: typedText(200), isLeftOver: fc.boolean() }), { maxLength: 5 }),
  url: fc.nat(80).map((length) => `https://meet.example.org/events/2027-09-30-${'x'.repeat(length)}`),
})

const overnight = {
  startsAt: new Date('2027-10-01T02:00Z'),
  endsAt: new Date('2027-10-01T04:30Z'),
  timeZone: 'America/Argentina/Buenos_Aires',
  hasTime: true,
}

it.each(offeredLanguages)('fits any event with its time and whole link, in %s', async (language) => {
  const when = inLanguage(language, () => formatEventTime(overnight, 'h12'))
  await fc.assert(
    fc.property(facts, (event) => {
      const short = inLanguage(language, () => shortPostOf({ ...event, when }))
      expect(short.length).toBeLessThanOrEqual(300)
      expect(short.isWellFormed()).toBe(true)
      expect(short.split('\n')).toContain(when)
      expect(short.split('\n').at(-1)).toBe(event.url)

      const long = inLanguage(language, () => longPostOf({ ...event, when }))
      expect(long.length).toBeLessThanOrEqual(3_000)
      expect(long.endsWith(event.url)).toBe(true)
    }),
  )
})

it('leaves only the link if that takes all the room', () => {
  const url = `https://meet.example.org/events/${'x'.repeat(266)}`
  expect(shortPostOf({ ...talkNight, url })).toBe(url)
})
