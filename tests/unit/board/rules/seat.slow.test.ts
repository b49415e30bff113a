import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { applyEvents, type BoardActor, decide } from '#domains/board/decide/decide'
import { privateViewOf, Reader, type Viewer, viewerAccessOf } from '#domains/board/live/reader'
import { withoutNamesAndTexts } from '#domains/board/model/board-events'
import type { Board, Settings } from '#domains/board/model/state'
import { viewBoard } from '#domains/board/view/view'
import { readEnv, setEnv } from '#lib/env'
import { aBoard, act, answer, by, type CommandDraft, command, noon, site, withTopics } from '#tests/unit/board/boards'

// A moderator's private view has the board's code, which comes from the site's key.
const read = readEnv(
  {},
  { secret: 'a-site-key-for-tests-that-is-long', instance: 'test0000', databaseUrl: 'postgres://h/d' },
)
if (!read.ok) throw new Error(read.problems.join('\n'))
setEnv(read.env)

const [bo, mo] = [by('bo'), by('mo')]
const bosSeat = (seatBrowser: string): BoardActor => ({ id: 'bo', moderator: false, seatBrowser })
const [phone, laptop] = [bosSeat('phone'), bosSeat('laptop')]

function viewerIn(browser: string): Viewer {
  const person = { personId: 'person-bo', name: 'Bo', organizer: false, moderator: false, going: true }
  const who = { ...person, nameHidden: false, seat: { generation: 0, hasRole: false, expired: false } }
  return { sessionId: null, guest: null, seat: { rsvpId: 'rsvp', generation: 0, opensCall: true, browser }, who }
}

const meIn = (board: Board, browser: string) =>
  privateViewOf('board', board, viewerAccessOf(board, viewerIn(browser), false))

const anonymous: CommandDraft = { type: 'propose', id: 'secret', title: 'My burnout', details: '', anonymous: true }
const close: CommandDraft = { type: 'set-phase', phase: 'closed' }

describe('a browser with a seat', () => {
  it('is a guest who shares one ballot and edits what bears their name', () => {
    const board = act(withTopics(), bo, { type: 'vote', topicId: 'tea' })

    expect(meIn(board, 'laptop')).toMatchObject({ guest: true, votes: ['tea'], topics: ['naps'], topicsLeft: 9 })
    expect(answer(board, laptop, { type: 'vote', topicId: 'tea' })).toBe('already-voted')
    const edited = act(board, laptop, { type: 'edit-topic', topicId: 'naps', title: 'Long naps', details: '' })
    expect(edited.topics.get('naps')?.title).toBe('Long naps')
  })

  it('keeps the anonymous topic that it wrote, until its author rewrites it elsewhere', () => {
    const board = act(aBoard(), phone, anonymous)
    expect([meIn(board, 'phone')?.topics, meIn(board, 'laptop')?.topics]).toEqual([['secret'], []])

    const edited = act(board, bo, { type: 'edit-topic', topicId: 'secret', title: 'My boss', details: '' })
    expect(meIn(edited, 'phone')?.topics).toEqual([])
  })

  it('does not read a hidden text from another browser', () => {
    const noted = act(withTopics(), phone, { type: 'add-line', id: 'rude', topicId: 'tea', kind: 'note', text: 'Rude' })
    const lineHidden = act(noted, mo, { type: 'hide', what: 'line', targetId: 'rude' })
    const board = act(lineHidden, mo, { type: 'hide', what: 'topic', targetId: 'naps' })

    expect(meIn(board, 'laptop')).not.toHaveProperty('hidden')
    expect(meIn(board, 'phone')?.hidden).toEqual([{ id: 'rude', text: 'Rude' }])
  })

  it('sees no ballot on the closed board, and only that another browser saved a rating', () => {
    const voted = act(withTopics(), laptop, { type: 'vote', topicId: 'tea' })
    const board = act(act(voted, mo, close), phone, { type: 'rate', value: 1 })

    expect(meIn(board, 'laptop')).toMatchObject({ votes: [], votesLeft: 3, rating: null, ratedElsewhere: true })
    expect(meIn(board, 'phone')?.rating).toBe(1)
  })

  it('moderates only by taking over as a guest can, and only there', () => {
    const board = act(aBoard(), mo, { type: 'make-moderator', participantId: 'bo' })
    const whenAway = (awayMs: number): BoardActor => ({ ...phone, standIn: { going: true, awayMs } })
    expect(meIn(board, 'phone')?.moderator).toBe(false)
    expect(answer(board, whenAway(90_000), { type: 'take-over' })).toBe('guests-do-not-moderate')

    const taken = act(board, whenAway(200_000), { type: 'take-over' })
    expect([meIn(taken, 'phone')?.moderator, meIn(taken, 'laptop')?.moderator]).toEqual([true, false])
    const acting = { ...phone, moderator: true }
    expect(answer(taken, acting, { type: 'make-moderator', participantId: 'mo' })).toBe('not-for-deputies')
  })

  it('is not named in the log, and is forgotten with its person', () => {
    const decided = decide(aBoard(), command(aBoard(), anonymous), phone, noon)
    const logged = decided.ok ? decided.value.map(withoutNamesAndTexts) : []
    expect(logged.at(-1)).toEqual({ type: 'written-in', participantId: 'bo', keys: ['secret'], at: noon })

    const forgotten = act(act(aBoard(), phone, anonymous), site, {
      type: 'forget',
      participantIds: ['bo'],
      words: false,
    })
    expect(forgotten.participants.get('bo')?.writtenIn).toEqual({})
  })
})

describe('two boards that differ only in who wrote a text without a name', () => {
  type Step = ['author' | 'laptop' | 'moderator', CommandDraft]
  const stepsOf = (who: Step[0], ...drafts: CommandDraft[]) => drafts.map((draft): Step => [who, draft])

  const named: CommandDraft = { type: 'propose', id: 'secret', title: 'My burnout', details: '' }
  const note: CommandDraft = { type: 'add-line', id: 'note', topicId: 'tea', kind: 'note', text: 'I quit' }
  const startVoting = stepsOf('moderator', { type: 'set-phase', phase: 'voting' })
  const toTheEnd = [...startVoting, ...stepsOf('moderator', { type: 'set-phase', phase: 'discussing' }, close)]

  const alwaysPossible = [
    ...stepsOf(
      'laptop',
      ...['secret', 'tea'].flatMap((topicId): CommandDraft[] => [
        { type: 'vote', topicId },
        { type: 'unvote', topicId },
        { type: 'edit-topic', topicId, title: 'Mine', details: '' },
        { type: 'withdraw-topic', topicId },
        { type: 'offer-intro', topicId },
        { type: 'withdraw-intro', topicId },
      ]),
      { type: 'propose', title: 'Another', details: '' },
      { type: 'edit-line', lineId: 'note', kind: 'note', text: 'Mine' },
      { type: 'remove-line', lineId: 'note' },
      { type: 'set-takeaway', text: 'Mine' },
      { type: 'remove-takeaway' },
    ),
    ...stepsOf(
      'moderator',
      { type: 'hide', what: 'topic', targetId: 'secret' },
      { type: 'hide', what: 'line', targetId: 'note' },
      { type: 'merge-topics', topicId: 'tea', intoId: 'secret' },
      { type: 'unmerge-topic', topicId: 'tea' },
      { type: 'remove-topic', topicId: 'secret' },
    ),
  ]

  const underTheRule = stepsOf('author', named, note, { type: 'offer-intro', topicId: 'tea' })
  const takeaway = [...stepsOf('moderator', close), ...stepsOf('author', { type: 'set-takeaway', text: 'Rest' })]

  /** Each kind of secret: its settings, the steps that write it, and the later steps that don't show its author. */
  const secrets: [name: string, Partial<Settings>, first: Step[], later: Step[]][] = [
    ['an anonymous topic', {}, stepsOf('author', anonymous), toTheEnd],
    ['hidden authors', { authorsHidden: true }, stepsOf('author', named), startVoting],
    ['topics hidden until voting', { topicsHidden: true }, stepsOf('author', named), []],
    ['the Chatham House Rule', { chathamHouse: true }, underTheRule, toTheEnd],
    ['a takeaway under that rule', { chathamHouse: true }, takeaway, []],
  ]

  /** All that Bo's laptop learns from these steps: answers, views and the frames of its stream. */
  function seenByLaptop(settings: Partial<Settings>, author: BoardActor, steps: readonly Step[]): unknown[] {
    let board = withTopics(aBoard(settings))
    const viewer = viewerIn('laptop')
    const sink = { write() {}, backlog: () => 0, end() {}, drop() {} }
    const reader = new Reader(viewer, viewerAccessOf(board, viewer, false), sink)

    return steps.map(([who, draft], index) => {
      const sent = command(board, { id: `step-${index}`, ...draft })
      const decided = decide(board, sent, { author, laptop, moderator: mo }[who], noon)
      if (decided.ok) board = applyEvents(board, decided.value, noon)
      else if (who === 'author') throw new Error(`The secret was not written: ${decided.failure.code}`)

      reader.access = viewerAccessOf(board, viewer, false)
      const frame = reader.privateViewFrame('board', board)
      const views = [viewBoard(board, reader.access.kind), meIn(board, 'laptop')]
      return [decided.ok || decided.failure, ...views, frame && new TextDecoder().decode(frame)]
    })
  }

  it.each(secrets)(
    'give a new browser the same views, frames and refusals: %s',
    async (_name, secret, first, later) => {
      const voting = fc.record({ selfVotes: fc.boolean(), stacking: fc.boolean(), votesHidden: fc.boolean() })
      const history = fc.array(fc.constantFrom(...alwaysPossible, ...later), { minLength: 5, maxLength: 20 })

      await fc.assert(
        fc.property(voting, fc.constantFrom(bo, phone), history, (rules, owner, steps) => {
          const seen = (author: BoardActor) => seenByLaptop({ ...rules, ...secret }, author, [...first, ...steps])
          expect(seen(owner)).toEqual(seen(by('ana')))
        }),
      )
    },
  )
})
