import { describe, expect, it } from 'vitest'
import type { Board } from '#domains/board/model/state'
import { earlierTopicKey, type Source } from '#domains/board/rules/carry-over'
import { topicOriginOf } from '#domains/board/view/topic-origin'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, site } from '#tests/unit/board/boards'

const from = { boardId: 'may', topicId: 'tea' }
const tea: Source = {
  title: 'Tea',
  details: 'Green',
  anonymous: false,
  personId: 'person-bo',
  stays: true,
  taken: false,
}
const knowing = (who: string, source: Partial<Source> = {}) => ({
  ...{ id: who, moderator: who === 'mo' },
  sources: new Map([[earlierTopicKey(from), { ...tea, ...source }]]),
})
const order = { type: 'carry-in', fromBoardId: 'may', fromTopicId: 'tea' } as const
const bring = (board: Board, who: string, source: Partial<Source> = {}, id = 'here') =>
  act(board, knowing(who, source), { ...order, id })
const shown = (board: Board) => viewBoard(board, 'participant').topics[0]

describe('a topic of an earlier board', () => {
  it('is copied unchanged, and belongs to the person who carries it over', () => {
    const board = bring(aBoard(), 'ana')
    expect(shown(board)).toMatchObject({
      title: 'Tea',
      details: 'Green',
      authorId: 'ana',
      carried: { ...from, own: false },
    })
    expect(privateViewOfParticipant(board, 'ana', false)).toMatchObject({ topics: ['here'], topicsLeft: 9 })
  })

  it('belongs to its author if they carry it over', () => {
    expect(shown(bring(aBoard(), 'bo'))).toMatchObject({ authorId: 'bo', carried: { own: true } })
    // Guests have no identity on other boards.
    expect(shown(bring(aBoard(), 'ana', { personId: null }))).toMatchObject({ carried: { own: false } })
  })

  it('stays anonymous if its author carries it over; someone else is named', () => {
    const own = shown(bring(aBoard(), 'bo', { anonymous: true }))
    expect(own).toMatchObject({ anonymous: true, carried: { own: true } })
    expect(own?.authorId).toBeUndefined()
    expect(shown(bring(aBoard(), 'ana', { anonymous: true }))).toMatchObject({
      authorId: 'ana',
      carried: { own: false },
    })
  })

  it('does not reveal an anonymous author who carries it over', () => {
    const anonymous = (who: string) => bring(aBoard(), who, { anonymous: true, personId: `person-${who}` })
    for (const kind of ['public', 'participant', 'moderator'] as const)
      expect(JSON.stringify(viewBoard(anonymous('bo'), kind))).toBe(JSON.stringify(viewBoard(anonymous('mo'), kind)))
  })

  it('can be carried over once, and again after it was withdrawn', () => {
    const board = bring(aBoard(), 'ana')
    expect(answer(board, knowing('bo'), order)).toBe('taken-already')
    expect(answer(aBoard(), knowing('bo', { taken: true }), order)).toBe('taken-already')
    const withdrawn = act(board, by('ana'), { type: 'withdraw-topic', topicId: 'here' })
    expect(bring(withdrawn, 'bo', {}, 'again').topics.get('again')?.authorId).toBe('bo')
    const merged = act(act(board, by('bo'), { type: 'propose', id: 'naps', title: 'Naps', details: '' }), by('mo'), {
      ...{ type: 'merge-topics', topicId: 'here', intoId: 'naps' },
    })
    expect(answer(merged, knowing('bo'), order)).toBe('taken-already')
  })

  it('is refused unless it remained open, and this board takes topics', () => {
    expect(answer(aBoard(), knowing('bo', { stays: false }), order)).toBe('no-such-earlier-topic')
    expect(answer(aBoard(), by('bo'), order)).toBe('no-such-earlier-topic')
    const closed = act(aBoard(), by('mo'), { type: 'set-phase', phase: 'closed' })
    expect(answer(closed, knowing('bo'), order)).toBe('board-closed')
  })

  it('is not restored by undo if it was carried over again since', () => {
    const removed = act(bring(aBoard(), 'ana'), by('mo'), { type: 'remove-topic', topicId: 'here' })
    const undo = { type: 'undo', actId: [...removed.acts.keys()].at(-1) ?? '' } as const
    expect(answer(bring(removed, 'bo', {}, 'again'), by('mo'), undo)).toBe('taken-already')
    expect(answer(removed, knowing('mo', { taken: true }), undo)).toBe('taken-already')
    expect(act(removed, knowing('mo'), undo).topics.get('here')?.status).toBe('open')
  })
})

describe('an author', () => {
  const letGo = (board: Board, participantId = 'bo') =>
    answer(board, site, { type: 'let-go', topicId: 'naps', participantId })
  const board = act(aBoard(), by('bo'), { type: 'propose', id: 'naps', title: 'Naps', details: '' })
  const closed = act(board, by('mo'), { type: 'set-phase', phase: 'closed' })

  it('drops their own remaining topics once, and no log says who it was', () => {
    expect(letGo(closed)).toMatchObject([{ type: 'topic-dropped', topicId: 'naps' }])
    const dropped = act(closed, site, { type: 'let-go', topicId: 'naps', participantId: 'bo' })
    expect(letGo(dropped)).toEqual([])
    expect(dropped.acts.size).toBe(closed.acts.size)
  })

  it('cannot drop topics of others, nor any before the board is closed', () => {
    expect(letGo(closed, 'ana')).toBe('not-yours')
    expect(letGo(board)).toBe('not-closed')
  })
})

describe('the origin of a topic', () => {
  const step = (change: object = {}) => ({
    ...{ title: 'Tea', anonymous: false, votes: 3, name: 'Ana', guest: false, nameHidden: false, gone: false },
    settings: { notesHidden: false, chathamHouse: false },
    viewer: { moderator: false, checkedIn: false, participant: { attended: true, removedAt: null } },
    ...{ event: 'May', slug: 'may', date: '2026-05-21', notes: true, ...change },
  })

  it('lists its meetings, and who first proposed it', () => {
    const origin = topicOriginOf(
      [step({ event: 'April', slug: 'april', guest: true }), step({ name: 'Bo' })],
      'participant',
    )
    expect(origin).toMatchObject({ by: 'Ana', guest: true, meetings: [{ title: 'April', votes: 3 }, { title: 'May' }] })
  })

  it('names its author only to people who saw names on that board', () => {
    const nameFor = (participant: object | null, notesHidden = false, moderator = false) => {
      const viewer = { moderator, checkedIn: false, participant }
      return topicOriginOf([step({ viewer, settings: { notesHidden, chathamHouse: false } })], 'moderator')?.by
    }
    const onlooker = { attended: false, removedAt: null }
    expect([nameFor(null), nameFor(onlooker, true), nameFor({ attended: true, removedAt: 1 })]).toEqual([
      undefined,
      undefined,
      undefined,
    ])
    expect([nameFor(onlooker), nameFor(null, true, true)]).toEqual(['Ana', 'Ana'])
  })

  it('shows names by the rules of the board where it was proposed', () => {
    expect(topicOriginOf([step()], 'public')).not.toHaveProperty('by')
    expect(topicOriginOf([step({ nameHidden: true })], 'participant')).toMatchObject({ by: 'Someone' })
    // A moderator of this board may not moderate that one.
    expect(topicOriginOf([step({ nameHidden: true })], 'moderator')).toMatchObject({ by: 'Someone' })
    for (const left of [{ gone: true }, { name: '' }])
      expect(topicOriginOf([step(left)], 'moderator')).not.toHaveProperty('by')
    const anonymous = topicOriginOf([step({ anonymous: true })], 'moderator')
    expect(anonymous).toMatchObject({ anonymous: true })
    expect(JSON.stringify(anonymous)).not.toContain('Ana')
    expect(topicOriginOf([], 'moderator')).toBeNull()
  })
})
