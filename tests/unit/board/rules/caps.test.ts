import { describe, expect, it } from 'vitest'
import type { BoardCommand } from '#domains/board/model/schema'
import type { Board, Line, Participant, Topic } from '#domains/board/model/state'
import { checkCommandInBrowser } from '#domains/board/view/optimistic-updates'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { aBoard, act, answer, by, type CommandDraft, noon, site, withTopics } from '#tests/unit/board/boards'

const propose = { type: 'propose', title: 'More', details: '' } as const
const line = { type: 'add-line', topicId: 'tea', kind: 'note', text: 'More' } as const

/** A board with so many topics and lines of one author. */
function crowded(authorId: string, topics: number, lines: number): Board {
  const board = act(withTopics(), by('ana'), { ...line, id: 'line' })
  const [tea, note] = [board.topics.get('tea') as Topic, board.lines.get('line') as Line]
  const moreTopics = Array.from({ length: topics }, (_, at): [string, Topic] => {
    const id = `topic-${at}`
    return [id, { ...tea, id, authorId, position: at + 3 }]
  })
  const allLines = Array.from({ length: lines }, (_, at): [string, Line] => {
    const id = `line-${at}`
    return [id, { ...note, id, authorId, position: at + 1 }]
  })
  return { ...board, topics: new Map([...board.topics, ...moreTopics]), lines: new Map(allLines) }
}

/** The browser's answer, which must be the same as the server's. */
function seen(board: Board, who: string, order: CommandDraft): string {
  const me = privateViewOfParticipant(board, who, who === 'mo')
  const verdict = checkCommandInBrowser(
    viewBoard(board, 'participant'),
    me,
    { id: 'new', ...order } as BoardCommand,
    noon,
  )
  return verdict.ok ? 'accepted' : verdict.failure.code
}

describe('a member', () => {
  it('proposes at most 30 topics, including withdrawn ones', () => {
    expect(answer(crowded('bo', 28, 0), by('bo'), propose)).toHaveLength(1)
    const full = crowded('bo', 29, 0)
    expect([answer(full, by('bo'), propose), seen(full, 'bo', propose)]).toEqual(['too-many-topics', 'too-many-topics'])
    expect([answer(full, by('ana'), propose).length, seen(full, 'ana', propose)]).toEqual([1, 'accepted'])
    const fewer = act(full, by('bo'), { type: 'withdraw-topic', topicId: 'naps' })
    expect(answer(fewer, by('bo'), propose)).toBe('too-many-topics')
  })
  it('writes at most 300 lines, not counting removed ones, but including those of removed topics', () => {
    const full = crowded('bo', 0, 300)
    expect([answer(full, by('bo'), line), seen(full, 'bo', line)]).toEqual(['too-many-lines', 'too-many-lines'])
    expect(answer(act(full, by('bo'), { type: 'remove-line', lineId: 'line-0' }), by('bo'), line)).toHaveLength(1)
    const without = act(full, by('mo'), { type: 'remove-topic', topicId: 'tea' })
    expect(answer(without, by('bo'), { ...line, topicId: 'naps' })).toBe('too-many-lines')
  })
  it('may add more as a moderator', () => {
    expect(answer(crowded('mo', 299, 1_199), by('mo'), propose)).toHaveLength(1)
    expect(answer(crowded('mo', 299, 1_199), by('mo'), line)).toHaveLength(1)
    expect(answer(crowded('mo', 300, 0), by('mo'), propose)).toBe('too-many-topics')
    expect(answer(crowded('mo', 0, 1_200), by('mo'), line)).toBe('too-many-lines')
  })
  it('sees the same limits before and after their first command', () => {
    expect(privateViewOfParticipant(aBoard(), 'bo', false)).toMatchObject({ topicsLeft: 30, linesLeft: 300 })
    expect(privateViewOfParticipant(withTopics(), 'bo', false)).toMatchObject({ topicsLeft: 29, linesLeft: 300 })
  })
})

describe('a guest', () => {
  it("adds at most 10 topics and 100 lines, and gets a member's limits after signing in", () => {
    const full = crowded('ana', 9, 100)
    expect([answer(full, by('ana'), propose), seen(full, 'ana', propose)]).toEqual([
      'too-many-topics',
      'too-many-topics',
    ])
    expect([answer(full, by('ana'), line), seen(full, 'ana', line)]).toEqual(['too-many-lines', 'too-many-lines'])
    const claim = { type: 'claim-guest', guestId: 'ana', personId: 'person-ana', name: 'Ana' } as const
    expect(privateViewOfParticipant(act(full, site, claim), 'ana', false)).toMatchObject({
      topicsLeft: 20,
      linesLeft: 200,
    })
  })
  it('cannot add to a board that holds half of its limit; members can', () => {
    const half = crowded('somebody', 498, 2_500)
    for (const order of [propose, line])
      expect([answer(half, by('ana'), order), seen(half, 'ana', order)]).toEqual(['full-for-guests', 'full-for-guests'])
    for (const order of [propose, line]) expect(answer(half, by('bo'), order)).toHaveLength(1)
    expect(answer(crowded('somebody', 497, 2_499), by('ana'), propose)).toHaveLength(1)
  })
  it('cannot add or edit text on a board with 200,000 characters; members can', () => {
    const tea = withTopics().topics.get('tea') as Topic
    const long = (signs: number): Board => {
      const { text } = viewBoard(withTopics(), 'public').counts
      const details = 'x'.repeat(signs - text)
      return { ...withTopics(), topics: new Map([...withTopics().topics, ['tea', { ...tea, details }]]) }
    }
    const edit = { type: 'edit-topic', topicId: 'tea', title: 'Tea', details: '' } as const
    for (const order of [propose, line, edit]) {
      expect([answer(long(200_000), by('ana'), order), seen(long(200_000), 'ana', order)]).toEqual([
        'full-for-guests',
        'full-for-guests',
      ])
      expect(answer(long(199_999), by('ana'), order)).toHaveLength(1)
    }
    for (const order of [propose, line]) expect(answer(long(200_000), by('bo'), order)).toHaveLength(1)
  })
  it('is one of at most 2,000; removed guests do not count, and members can always join', () => {
    const cy = { ...(aBoard().participants.get('ana') as Participant), name: 'Cy' }
    const more = Array.from({ length: 1_999 }, (_, at): [string, Participant] => [
      `cy-${at}`,
      { ...cy, id: `cy-${at}` },
    ])
    const full = { ...aBoard(), participants: new Map([...aBoard().participants, ...more]) }
    const join = { type: 'join', participantId: 'new', personId: null, name: 'New' } as const
    expect(answer(full, site, join)).toBe('too-many-guests')
    expect(answer(full, site, { ...join, personId: 'person-new' })).toHaveLength(1)
    expect(answer(act(full, by('mo'), { type: 'remove-participant', participantId: 'cy-7' }), site, join)).toHaveLength(
      1,
    )
  })
})

describe('a board', () => {
  it('holds 1,000 topics, not counting removed ones', () => {
    const full = crowded('somebody', 998, 0)
    expect([answer(full, by('bo'), propose), seen(full, 'bo', propose)]).toEqual(['board-full', 'board-full'])
    expect(answer(act(full, by('mo'), { type: 'remove-topic', topicId: 'tea' }), by('bo'), propose)).toHaveLength(1)
  })
  it('holds 5,000 lines', () => {
    const full = crowded('somebody', 0, 5_000)
    expect([answer(full, by('bo'), line), seen(full, 'bo', line)]).toEqual(['board-full', 'board-full'])
    expect(answer(crowded('somebody', 0, 4_999), by('bo'), line)).toHaveLength(1)
  })
})
