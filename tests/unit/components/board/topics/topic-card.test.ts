import { expect, it } from 'vitest'
import { TopicCard } from '#components/board/topics/card.tsx'
import { TopicSheet } from '#components/board/topics/topic-sheet.tsx'
import type { Board, Settings } from '#domains/board/model/state'
import { offeredLanguages } from '#lib/language'
import { inLanguage } from '#lib/translation/catalogs'
import { aBoard, act, by, discussingTea, minutes, noon, seconds, withTopics } from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const card = (who: string | null, board: Board, topicId = 'tea') => shownTo(who, board, TopicCard, { topicId })
const words = (who: string | null, board: Board, topicId = 'tea') => wordsOf(card(who, board, topicId))
const sheet = (who: string | null, board: Board, topicId = 'tea') => shownTo(who, board, TopicSheet, { topicId })
const topics = (changes: Partial<Settings> = {}) => withTopics(aBoard(changes))
const vote = (board: Board, who: string, topicId = 'tea') => act(board, by(who), { type: 'vote', topicId })

it('offers to vote once, then to take the vote back', () => {
  const board = topics()
  expect(card('ana', board)).toContain('aria-label="Vote for Tea"')
  const voted = card('ana', vote(board, 'ana'))
  expect(voted).toContain('aria-label="Voted. Take back your vote for Tea"')
  expect(voted).toContain('aria-label="1 vote, 1 is yours"')
  expect(voted).not.toContain('Vote for Tea')
})

it("offers to add and take back votes if a topic may get several, and counts one's own", () => {
  const two = vote(vote(vote(topics({ stacking: true }), 'ana'), 'ana'), 'bo')
  const html = card('ana', two)
  expect(html).toContain('aria-label="Vote again for Tea"')
  expect(html).toContain('aria-label="Take back one of your 2 votes for Tea"')
  expect(html).toContain('aria-label="3 votes, 2 are yours"')
  const spent = card('ana', vote(two, 'ana'))
  expect(spent).toMatch(/<button[^>]*aria-label="Vote again for Tea" aria-disabled="true"/)
  expect(spent).toContain('You’re out of votes.')
})

it("only shows one's own votes while votes are hidden", () => {
  const voting = act(topics({ stacking: true }), by('mo'), { type: 'set-phase', phase: 'voting' })
  const two = vote(vote(vote(voting, 'ana'), 'ana'), 'bo')
  expect(words('ana', two)).toBe('Tea Your topic 2')
  expect(card('ana', two)).toContain('one of your 2 votes')
  for (const who of ['ana', 'mo']) expect(card(who, two) + sheet(who, two)).not.toContain('vote-count')
})

it('gives screen readers the number of votes in words, once', () => {
  expect(card('bo', topics())).not.toContain('vote-count')
  expect(card('bo', vote(topics(), 'bo'))).toMatch(/<span role="img" aria-label="1 vote, 1 is yours"[^>]*>1</)
})

it('explains calmly that people cannot vote for their own topic', () => {
  const board = topics({ selfVotes: false })
  expect(card('ana', board)).toMatch(/aria-label="Vote for Tea" aria-disabled="true"/)
  expect(words('ana', board)).toContain('You can’t vote for your own topic on this board.')
  expect(card('bo', board)).not.toContain('aria-disabled')
})

it('names voters if the board does, except in the public view', () => {
  const named = topics({ votesNamed: true })
  const two = vote(vote(named, 'ana'), 'bo')
  expect(wordsOf(sheet('mo', two))).toContain('Votes from Ana, Bo')
  expect(sheet(null, two)).not.toContain('Ana')
  const more = ['c', 'd', 'e'].reduce((board, name) => {
    const joined = act(board, { system: true }, { type: 'join', participantId: name, personId: `p-${name}`, name })
    return vote(joined, name)
  }, two)
  expect(wordsOf(sheet('bo', more))).toContain('Votes from Ana, Bo, c, d, e')
})

it('still shows earlier votes after a reset, and marks paper votes', () => {
  const fresh = act(vote(vote(topics(), 'ana'), 'bo'), by('mo'), { type: 'fresh-ballots' })
  expect(words('ana', fresh)).toContain('2 earlier votes')
  const people = act(fresh, by('mo'), { type: 'set-paper-voters', count: 2 })
  expect(words('ana', act(people, by('mo'), { type: 'set-paper-votes', topicId: 'tea', votes: 2 }))).toContain(
    'Your topic · 2 earlier votes · 2 on paper',
  )
})

it('shows no earlier votes during the discussion', () => {
  const fresh = act(vote(topics(), 'ana'), by('mo'), { type: 'fresh-ballots' })
  const discussing = act(fresh, by('mo'), { type: 'set-phase', phase: 'discussing' })
  expect([words('bo', fresh), words('bo', discussing)].map((text) => text.includes('1 earlier vote'))).toEqual([
    true,
    false,
  ])
})

it('puts moderator actions into one menu, named after the topic', () => {
  const board = act(topics(), by('mo'), { type: 'propose', id: 'mine', title: 'Mine', details: '' })
  const names = [...card('mo', board, 'mine').matchAll(/<button[^>]*aria-label="([^"]*)"/g)].map(([, name]) => name)
  expect(names).toEqual(['More for Mine', 'Vote for Mine'])
  expect(wordsOf(sheet('mo', board))).toBe(
    'Tea Ana Vote Move to top Move up Move down Merge… Park Edit title Hide Remove…',
  )
  expect(wordsOf(sheet('bo', board))).toBe('Tea Ana Vote')
})

it('shows details without their Markdown', () => {
  const details = `## Why\n\n- **Because** of [clocks](https://example.org/)\n${'and so on '.repeat(20)}`
  const board = act(topics(), by('bo'), { type: 'propose', id: 'long', title: 'Long', details })
  expect(words('ana', board, 'long')).toMatch(/ Why Because of clocks and so on [a-z ]+ Bo /)
})

it('reveals the author of an anonymous topic only to themselves', () => {
  const board = act(topics(), by('bo'), { type: 'propose', id: 'quiet', title: 'Quiet', details: '', anonymous: true })
  expect(words('mo', board, 'quiet')).toMatch(/^Quiet Anonymous /)
  expect(wordsOf(sheet('mo', board, 'quiet'))).not.toContain('Bo')
  expect(words('bo', board, 'quiet')).toContain('Your topic, anonymous')
})

it('lets authors edit and withdraw a topic while it is open or parked, but not after its discussion began', () => {
  const parked = act(topics(), by('mo'), { type: 'park-topic', topicId: 'tea' })
  for (const label of ['Edit Tea', 'Withdraw Tea']) expect(sheet('ana', parked)).toContain(`aria-label="${label}"`)
  expect(sheet('bo', parked)).not.toContain('Withdraw Tea')
  const taken = act(act(topics(), by('mo'), { type: 'set-phase', phase: 'discussing' }), by('mo'), {
    ...{ type: 'start-topic', topicId: 'tea' },
  })
  expect(sheet('ana', taken)).not.toContain('Withdraw Tea')
})

it('shows how long a discussed topic took and how often it was extended', () => {
  const [fifth, eighth] = [noon + minutes(5), noon + minutes(8)]
  const more = { type: 'continue-topic' } as const
  const finish = { type: 'finish-topic' } as const
  const facts = (board: Board) => words('bo', board).replace(/^Tea /, '')
  const first = discussingTea()
  expect(facts(act(first, by('mo'), finish, noon + seconds(246)))).toMatch(/^Ana · 4 min$/)
  const once = act(first, by('mo'), more, fifth)
  expect(facts(once)).toMatch(/^Ana$/)
  expect(facts(act(once, by('mo'), finish, noon + seconds(309)))).toMatch(/^Ana · 5 min · extended once$/)
  const twice = act(once, by('mo'), more, eighth)
  const done = act(twice, by('mo'), finish, eighth + seconds(66))
  expect(words('ana', done)).toContain('Your topic · 9 min · extended twice')
  for (const who of ['bo', 'mo']) expect(words(who, done)).toContain('Ana · 9 min · extended twice')
  expect(words(null, done)).toMatch(/ 9 min · extended twice$/)
  const thrice = act(twice, by('mo'), more, noon + minutes(11))
  expect(facts(act(thrice, by('mo'), finish, noon + minutes(12)))).toMatch(/^Ana · 12 min · extended 3 times$/)
})

it.each(offeredLanguages)('never labels the vote button like Withdraw in %s', (language) => {
  for (const board of [topics(), vote(topics(), 'ana')]) {
    const html = inLanguage(language, () => sheet('ana', board))
    const buttons = [...html.matchAll(/<button[^>]*aria-label="([^"]*)"[^>]*>(.*?)<\/button>/g)]
    // The vote button, Edit and Withdraw.
    expect(buttons).toHaveLength(3)
    expect(new Set(buttons.map(([, name]) => name)).size).toBe(3)
    expect(new Set(buttons.map(([, , text = '']) => wordsOf(text).replace(/ ?…/, ''))).size).toBe(3)
  }
})
