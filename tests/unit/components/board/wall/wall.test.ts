import { expect, it } from 'vitest'
import { findBestTextSize } from '#components/board/wall/find-best-text-size.ts'
import { splitUrlForWrapping } from '#components/board/wall/how-to-join.tsx'
import { type WallEvent, WallScreen } from '#components/board/wall/projector-screen.tsx'
import { fontShrinkStepsOf } from '#components/board/wall/title.tsx'
import { type PagingPosition, positionAfter, positionWithin } from '#components/board/wall/use-paging.ts'
import { lastUndoableAction } from '#domains/board/evolve/undo'
import type { Board, Meeting, ThumbValue } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { roomTopics } from '#tests/support/board/full-room'
import { someTitles, wallBoards } from '#tests/support/board/wall-boards'
import {
  aBoard,
  act,
  by,
  discussingTea,
  minutes,
  noon,
  seconds,
  site,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'
import { shownTo, wordsOf } from '#tests/unit/components/board/support/render-for-viewer'

const room = wallBoards()
const event = {
  ...{ slug: 'may', title: 'May', timeZone: 'UTC', offsets: { firstMs: 0, changes: [] }, hasTime: true },
  notesAreComing: true,
  ...{ startsAt: '2026-11-12T12:00:00Z', endsAt: '2026-11-12T13:00:00Z' },
}
const wall = (board: Board, present = 2, change: Partial<WallEvent & Meeting> = {}, cancelled = false, now = noon) => {
  const viewer = { member: null, moderator: false, going: false }
  const meeting = { ...event, ...change }
  const first = {
    boardId: 'board',
    view: viewBoard(board, 'public', cancelled),
    me: null,
    present,
    now,
    viewer,
    meeting,
  }
  return shownTo(null, board, WallScreen, {
    first,
    event: meeting,
    address: 'https://example.org/b/abc',
  })
}

it('shows long titles in a smaller font, by the width of their characters, without cutting any', () => {
  expect(fontShrinkStepsOf('How far do clocks drift?')).toBe(0)
  expect(fontShrinkStepsOf('a'.repeat(60))).toBe(1)
  expect(fontShrinkStepsOf('a'.repeat(140))).toBe(1)
  expect(fontShrinkStepsOf('W'.repeat(140))).toBe(2)
  expect(fontShrinkStepsOf('会'.repeat(29))).toBe(0)
  expect(fontShrinkStepsOf('会'.repeat(75))).toBe(2)
  const long = 'word '.repeat(28).trim()
  const proposed = act(withTopics(), by('mo'), { type: 'propose', id: 'long', title: long, details: '' })
  const discussing = act(proposed, by('mo'), { type: 'set-phase', phase: 'discussing' })
  expect(wall(act(discussing, by('mo'), { type: 'start-topic', topicId: 'long' }))).toContain(
    `<h3 dir="ltr" class="heading-tight wall-title long">${long}</h3>`,
  )
  expect(wall(discussing)).toContain('class="heading-tight wall-title">Tea</h3>')
})

it('never shows hidden topics, not even on a screen where a moderator is signed in', () => {
  const writing = withTopics(aBoard({ topicsHidden: true }))
  const viewer = { member: { id: 'person-mo', name: 'Mo' }, moderator: true, going: false }
  const first = { boardId: 'board', view: viewBoard(writing, 'moderator'), me: null, present: 2, now: noon, viewer }
  const shown = shownTo(null, writing, WallScreen, { first, event, address: 'https://example.org/b/abc' })
  expect(wordsOf(shown)).toContain('You’ll see each other’s topics when voting starts. 2 topics so far.')
  expect(shown).not.toMatch(/Tea|Naps/)
})

it('never says that none of zero people have voted', () => {
  const voting = act(aBoard(), by('mo'), { type: 'set-phase', phase: 'voting' })
  expect(wordsOf(wall(voting, 0))).toContain('0 of 1 done voting')
})

it.each([3, 20, 100])('has all of %i topics while people propose and vote', (count) => {
  const titles = someTitles(count)
  for (const board of [room.collecting(titles), room.voting(room.collecting(titles))]) {
    const shown = wall(board)
    expect(shown.match(/class="sticky-note"/g)).toHaveLength(count)
    expect(shown).toContain(titles.at(-1))
  }
})

it('keeps a line for the votes of every topic while people vote in the open', () => {
  const linesOf = (board: Board) => wall(board).match(/\d+ votes(?=" data-fixed-size)/g)
  const collecting = room.collecting(someTitles(6), { votesHidden: false })

  expect(linesOf(collecting)).toBeNull()
  expect(linesOf(room.voting(collecting))).toEqual(['4 votes', '4 votes', '3 votes', '3 votes', '3 votes', '0 votes'])
})

it('keeps the color of a topic’s sticky note when its discussion starts', () => {
  const paperOf = (board: Board) => wall(board).match(/class="sticky-note" style="([^"]+)"><[^>]+>Clocks/)?.[1]
  const collecting = room.collecting(['Clocks'])

  expect(paperOf(collecting)).toContain('--pale')
  expect(paperOf(room.discussing(collecting))).toBe(paperOf(collecting))
})

it('shows no votes while they are hidden, and keeps the topics in the order of proposal', () => {
  const topicsOf = (board: Board) => wall(board).match(/<ul aria-label="Topics">.*<\/ul>/)?.[0]
  expect(topicsOf(room.voting(room.collecting()))).toBe(topicsOf(room.collecting()))
  expect(topicsOf(room.voting(room.collecting(roomTopics, { votesHidden: false })))).toContain('aria-label="4 votes"')
})

it('takes the largest text that needs no more pages than the smallest', () => {
  expect(findBestTextSize(() => 1)).toBe(1)
  expect(findBestTextSize((fit) => (fit <= 0.4 ? 1 : 2))).toBe(0.375)
  expect(findBestTextSize((fit) => (fit <= 0.75 ? 3 : 4))).toBe(0.75)
  expect(findBestTextSize((fit) => (fit === 0 ? 1 : 2))).toBe(0)
})

it.each([
  ['https://example.org/b/7XK2QD#BM8VG76M5D', ['example.org', '/b/7XK2QD', '#BM8VG76M5D']],
  ['http://192.168.178.20:34567/b/7XK2QD', ['192.168.178.20:34567', '/b/7XK2QD']],
  [
    'https://distributed-systems.example.org:8443/b/7XK2QD',
    ['distributed', '-systems', '.example', '.org:8443', '/b/7XK2QD'],
  ],
  ['https://example.org/events/coffee-in-may/board', ['example.org', '/events', '/coffee', '-in', '-may', '/board']],
])('wraps %s only between words', (address, parts) => expect(splitUrlForWrapping(address)).toEqual(parts))

it('gives the whole wall to a thumb vote, with the choices, the time and how many have voted', () => {
  const shown = wall(room.thumbs(room.discussing(room.collecting()), ['up', 'up', 'down']))
  expect(wordsOf(shown)).toContain(
    `${roomTopics[0]} Another sip? Vote on another 3 minutes. A tie means we move on. More time Either Move on 20 Vote on your phone 3 of 17 voted, 6 more needed`,
  )
  expect(shown).not.toMatch(/0:00|To discuss/)
})

it('says that a thumb vote has no time limit', () => {
  const open = room.thumbs(room.discussing(room.collecting(roomTopics, { romanVoteSeconds: 0 })), ['up'])
  expect(wordsOf(wall(open))).toContain('Vote on your phone 1 of 17 voted, 8 more needed No time limit.')
})

it('shows the result of a thumb vote, or that too few have voted', () => {
  const result = (values: ThumbValue[]) => wall(room.counted(room.thumbs(room.discussing(room.collecting()), values)))
  const movesOn = result([...Array(8).fill('down'), 'up', 'sideways'])
  expect(wordsOf(movesOn)).toContain('Moving on 1 More time 1 Either 8 Move on 10 of 17 voted Happens in')
  expect(movesOn).toContain('wall-thumb-down won')
  const tooFew = result(['up', 'up', 'up'])
  expect(wordsOf(tooFew)).toContain(
    '3 more minutes? 3 More time 0 Either 0 Move on Show your thumb 3 of 17 voted by phone. The moderator decides',
  )
  for (const shown of [movesOn, tooFew]) expect(wordsOf(shown)).toMatch(/To discuss .* of 17 voted(?!.*Discussed)/)
  expect(tooFew).not.toMatch(/ won"|Vote on your phone/)
})

it('says how many people are done voting, and how many topics there are', () => {
  const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
  expect(wordsOf(wall(voting, 120))).toMatch(/0 of 120 done voting\.(?! Everyone)/)
  const withTwoVotes = act(voting, by('mo'), { type: 'change-settings', settings: { votesEach: 2 } })
  expect(wordsOf(wall(withTwoVotes, 120))).toContain('0 of 120 done voting. Everyone has 2 votes.')
  expect(wordsOf(wall(withTopics()))).toContain('2 topics so far.')
  expect(wordsOf(wall(aBoard()))).toContain('No topics yet. Propose the first one.')
})

it("says if the next topics are in the moderator's order", () => {
  const discussing = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'discussing' })
  expect(wordsOf(wall(discussing))).not.toContain('order')
  const moved = act(discussing, by('mo'), { type: 'move-topic', topicId: 'naps', beforeId: 'tea' })
  expect(wordsOf(wall(moved))).toContain('In the moderator’s order.')
})

it('shows how many topics are open, the same number as it lists', () => {
  const discussing = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'discussing' })
  const finished = act(act(discussing, by('mo'), { type: 'start-topic', topicId: 'tea' }), by('mo'), {
    type: 'finish-topic',
  })
  const again = act(finished, by('mo'), { type: 'set-phase', phase: 'voting' })
  expect(wall(again).match(/<li /g)).toHaveLength(1)
  const collecting = act(finished, by('mo'), { type: 'set-phase', phase: 'collecting' })
  expect(wordsOf(wall(collecting))).toContain('1 topic so far. Propose yours.')
})

it('does not announce a timebox that will not come, because the outcome was held or the topic restored by undo', () => {
  const end = noon + minutes(5)
  const raised = ['ana', 'bo'].reduce(
    (board, who) => act(board, by(who), { type: 'thumb', value: 'up' }, end),
    votingOnTea(),
  )
  const counted = act(raised, site, { type: 'round-up', roundId: 'box', endsAt: end + seconds(20) }, end + seconds(20))
  expect(wordsOf(wall(counted))).toContain('Another 3 minutes 2 More time')
  const held = act(counted, by('mo'), { type: 'hold-outcome' }, end + seconds(21))
  expect(wordsOf(wall(held))).toContain('The moderator decides 2 More time 0 Either 0 Move on')
  expect(wordsOf(wall(held))).not.toContain('Another 3 minutes')
  const finished = act(raised, by('mo'), { type: 'finish-topic' }, end + seconds(5))
  const back = act(
    finished,
    by('mo'),
    { type: 'undo', actId: lastUndoableAction(finished)?.id ?? '' },
    end + seconds(6),
  )
  expect(wordsOf(wall(back))).toContain('The moderator decides')
})

it('says which topics there is probably no time for', () => {
  const endsAt = new Date(noon + minutes(6)).toISOString()
  expect(wordsOf(wall(discussingTea(), 2, { endsAt }))).toContain('To discuss 1 Naps Probably no time for more.')
})

it('counts raised hands, without names', () => {
  const raised = act(discussingTea(), by('ana'), { type: 'raise-hand', topicId: 'tea', participantId: 'ana' })
  expect(wordsOf(wall(raised))).toContain('1 hand raised.')
  expect(wall(raised)).not.toContain('Ana')
})

it('counts raised hands during a thumb vote too', () => {
  const raised = room.raised(room.discussing(room.collecting()), 2)
  expect(wordsOf(wall(room.thumbs(raised, [])))).toContain('2 hands raised.')
})

it('ends with the discussed topics if the notes are private, but with no hidden one', () => {
  const first = room.discussing(room.collecting(['Rude', 'Queues', 'Not reached'], { notesHidden: true }))
  const second = room.moderate(
    first,
    { type: 'finish-topic' },
    { type: 'hide', what: 'topic', targetId: 'topic-0' },
    { type: 'start-topic', topicId: 'topic-1' },
  )
  expect(wordsOf(wall(room.closed(second, ['Ask early'])))).toContain('on your phone. Queues &lt; 1 min Get the notes')
})

const finishTea = (board = discussingTea()) => act(board, by('mo'), { type: 'finish-topic' })
const startNaps = (board: Board) => act(board, by('mo'), { type: 'start-topic', topicId: 'naps' })
const question = 'What should we remember? One sentence, on your phone'

function withNotesOnTea(board: Board): Board {
  const kinds = ['decision', 'takeaway', 'note', 'takeaway', 'takeaway'] as const
  const noted = kinds.reduce(
    (next, kind, at) =>
      act(next, by('bo'), { type: 'add-line', id: `line-${at}`, topicId: 'tea', kind, text: `Sip ${at}` }),
    board,
  )
  return act(noted, by('mo'), { type: 'hide', what: 'line', targetId: 'line-1' })
}

it('asks about the topic that just ended in the middle, and then shows its first visible takeaway', () => {
  expect(wordsOf(wall(finishTea()))).toMatch(/Just discussed Tea What should .* on your phone Up next Naps$/)
  expect(wordsOf(wall(finishTea(), 2, { mode: 'online' }))).toContain('remember? One sentence, on the board')
  expect(wordsOf(wall(withNotesOnTea(finishTea())))).toContain('Just discussed Tea Sip 3 Up next Naps')
})

it('shows takeaways under Discussed, where only the latest topic asks', () => {
  const onNaps = startNaps(finishTea())
  expect(wordsOf(wall(onNaps))).toContain(`Discussed 1 Tea ${question}`)
  expect(wordsOf(wall(withNotesOnTea(onNaps)))).toMatch(/Discussed 1 Tea Sip 3 Join on your phone/)
  expect(wordsOf(wall(finishTea(onNaps)))).toMatch(
    /Just discussed Naps What should .* Discussed 2 Tea Join on your phone/,
  )
  expect(wordsOf(wall(finishTea(onNaps)))).toContain('on your phone We’ve covered everything.')
  expect(wall(withNotesOnTea(discussingTea()))).not.toContain('Sip')
})

it('asks until the next topic’s first minute is over, and shows no answer, if it may not read the notes', () => {
  const answered = withNotesOnTea(finishTea(discussingTea(withTopics(aBoard({ notesHidden: true })))))
  expect(wordsOf(wall(answered))).toContain(`Just discussed Tea ${question}`)

  const napsAfter = (ms: number) => wordsOf(wall(startNaps(answered), 2, {}, false, noon + ms))
  expect(napsAfter(seconds(59))).toContain(`Discussed 1 Tea ${question}`)
  expect(napsAfter(seconds(59))).not.toContain('Sip')
  expect(napsAfter(seconds(60))).toMatch(/Discussed 1 Tea Join on your phone/)
})

it('does not ask about a hidden topic', () => {
  const hidden = act(withNotesOnTea(finishTea()), by('mo'), { type: 'hide', what: 'topic', targetId: 'tea' })
  expect(wordsOf(wall(hidden))).toMatch(/Up next Naps$/)
  expect(wall(hidden)).not.toMatch(/remember|Sip/)
})

it('ends with the next date and the way to the notes, also on a locked board', () => {
  const closed = act(act(discussingTea(), by('mo'), { type: 'lock-board' }), by('mo'), {
    type: 'set-phase',
    phase: 'closed',
  })
  const next = { title: 'Papers', when: 'Thursday, December 10', isSameSeries: false }
  expect(wordsOf(wall(closed, 2, { next }))).toContain('Next event Papers Thursday, December 10')
  expect(wordsOf(wall(closed, 2, { next: { ...next, isSameSeries: true } }))).toContain(
    'We meet again on Thursday, December 10 Get the notes and invitations by email',
  )
  expect(wordsOf(wall(closed, 2, { notesAreComing: false }))).not.toContain('notes')
})

it('asks for the closing round and leads with its takeaways, without hidden ones or names', () => {
  const closed = room.closed(room.noted(room.discussing(room.collecting()), ['Rehearse it']), ['Ask early', 'Rude'])
  const targetId = viewBoard(closed, 'public').closing?.[1]?.id ?? ''
  expect(wordsOf(wall(room.moderate(closed, { type: 'hide', what: 'line', targetId })))).toContain(
    `Thank you for coming. Add your takeaway on your phone. Ask early ${roomTopics[0]} Rehearse it Get the notes`,
  )
})

it('shows where the hour went until there is a takeaway, and stops asking once the closing round is over', () => {
  const closed = room.closed(room.discussing(room.collecting()))
  expect(wordsOf(wall(closed))).toContain(`Add your takeaway on your phone. ${roomTopics[0]} &lt; 1 min`)
  expect(wall({ ...closed, closedAt: noon - minutes(25 * 60) })).not.toContain('Add your takeaway')
})

it('shows To discuss, Discussing and Discussed, with the latest topic on top of the pile and no hidden one', () => {
  const later = [1, 2, 3].reduce(
    (board, at) => room.moderate(board, { type: 'finish-topic' }, { type: 'start-topic', topicId: `topic-${at}` }),
    room.discussing(room.collecting(['One', 'Rude', 'Three', 'Four', 'Five'])),
  )
  expect(wordsOf(wall(room.moderate(later, { type: 'hide', what: 'topic', targetId: 'topic-1' })))).toMatch(
    /To discuss 1 Five .* Discussing Four 5:00 of 5 minutes Discussed 2 Three What should .* phone One$/,
  )
})

it('hides an empty column, and lists more topics in the other one', () => {
  const first = room.discussing(room.collecting([...'ABCDEFGH']))
  expect(wordsOf(wall(first))).toMatch(/To discuss 7 (\w ){5}Join on your phone .* of 5 minutes$/)
  const second = room.moderate(first, { type: 'finish-topic' }, { type: 'start-topic', topicId: 'topic-1' })
  expect(wordsOf(wall(second))).toMatch(/To discuss 6 (\w ){3}Join on your phone .* Discussed 1 A /)

  const last = wall(startNaps(finishTea()))
  expect(last).not.toContain('To discuss')
  expect(wordsOf(last)).toMatch(/Discussing Naps .* Discussed 1 Tea .* Join on your phone/)

  const only = room.discussing(room.collecting(['A']))
  expect(wall(only)).toContain('QR code')
  expect(wall(only, 2, { mode: 'online' })).not.toContain('wall-side')
})

it('says which time is the event’s end, and which is the time of day', () => {
  expect(wordsOf(wall(discussingTea()))).toMatch(/Event ends in 60 min · 1:00\sPM Now 12:00\sPM/)
})

it('leads with the link at an online event, and has no QR code and no word of phones', () => {
  const talking = room.discussing(room.collecting())
  for (const board of [room.split(room.collecting(), 2), talking, room.thumbs(talking, []), room.closed(talking)]) {
    const shown = wall(board, 2, { mode: 'online' })
    expect(wordsOf(shown)).toMatch(/^(Join at|Get the notes and invitations by email) example.org \/b\/abc May/)
    expect(shown).not.toMatch(/QR code|phone/)
  }
  for (const mode of ['hybrid', 'in-person'] as const) expect(wall(talking, 2, { mode })).toContain('QR code')
})

it('asks for real thumbs between its columns, and does the same after a vote without a tap', () => {
  const voting = room.thumbs(room.discussing(room.collecting(roomTopics, { realThumbs: true })), [])
  expect(wordsOf(wall(voting))).toMatch(
    /To discuss .* 3 more minutes\? More time Either Move on Show your thumb The moderator decides$/,
  )

  const untapped = room.counted(room.thumbs(room.discussing(room.collecting()), []))
  expect(wordsOf(wall(untapped))).toBe(wordsOf(wall(voting)))
})

it.each(['online', 'in-person'] as const)('offers no notes if the board was closed before its %s event', (mode) => {
  const shown = wall(room.closed(room.collecting()), 2, { mode, startsAt: '2026-11-13T12:00:00Z' })
  expect(wordsOf(shown)).toMatch(/This board is closed\.$/)
  expect(shown).not.toMatch(/email|QR code/)
})

it('turns the pages of the overview and of each slide with the keys', () => {
  const at = (slide: number | undefined, page = 0, held = true): PagingPosition => ({ slide, page, held })
  const rotating = at(undefined, 1, false)
  expect(positionAfter(rotating, 1, 3, [])).toEqual(at(undefined, 2))
  expect(positionAfter(at(undefined, 2), 1, 3, [])).toEqual(at(undefined, 0))
  expect(positionAfter(at(undefined, 1), 0, 3, [])).toEqual(rotating)
  const slides = [0, 4]
  expect(positionAfter(rotating, 1, 3, slides)).toEqual(at(0))
  expect(positionAfter(rotating, -1, 3, slides)).toEqual(at(undefined, 0))
  expect(positionAfter(at(undefined, 0), 1, 3, slides)).toEqual(at(undefined, 1))
  expect(positionAfter(at(undefined, 2), 1, 3, slides)).toEqual(at(0))
  expect(positionAfter(at(0), 1, 2, slides)).toEqual(at(0, 1))
  expect(positionAfter(at(0, 1), 1, 2, slides)).toEqual(at(4))
  expect(positionAfter(at(4), -1, 1, slides)).toEqual(at(0))
  expect(positionAfter(at(4), 1, 1, slides)).toEqual(at(undefined))
  expect(positionAfter(at(0), -1, 1, slides)).toEqual(at(undefined))
  expect(positionAfter(at(4, 1), 0, 2, slides)).toEqual(at(undefined, 0, false))
})

it('stays as near as it can to a held page or topic that is gone', () => {
  const held = (slide: number | undefined, page: number) => ({ slide, page, held: true })
  expect(positionWithin(held(undefined, 2), 2, [])).toEqual(held(undefined, 1))
  expect(positionWithin(held(2, 1), 2, [1, 2, 3])).toEqual(held(2, 1))
  expect(positionWithin(held(2, 1), 2, [1, 3])).toEqual(held(3, 0))
  expect(positionWithin(held(3, 1), 2, [1])).toEqual(held(undefined, 0))
})

it('says that the event is canceled, and asks no one to join', () => {
  for (const board of [
    withTopics(),
    votingOnTea(),
    act(discussingTea(), by('mo'), { type: 'set-phase', phase: 'closed' }),
  ]) {
    const words = wordsOf(wall(board, 2, { mode: 'online' }, true))
    expect(words).toContain('This event is canceled.')
    expect(words).not.toMatch(/example|Propose|Up next|Thank you|Add your/)
  }
})
