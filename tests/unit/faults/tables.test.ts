import { describe, expect, it } from 'vitest'
import type { LoggedEvent } from '#domains/board/model/board-events'
import type { Board, Id } from '#domains/board/model/state'
import { nothingIsOverdue, tablesHold } from '#tests/faults/checks/tables'
import { act, by, minutes, noon, site, withTopics } from '#tests/unit/board/boards'

const end = noon + minutes(5)
const split = act(withTopics(), by('mo'), { type: 'set-tables', count: 2 })
const ready = act(act(split, by('bo'), { type: 'sit', table: 2 }), by('mo'), { type: 'set-phase', phase: 'discussing' })
/** Bo discusses Tea at table 2. Ana, a guest, and Mo count at table 1. */
const talking = act(ready, by('bo'), { type: 'start-topic', id: 'box', topicId: 'tea', table: 2 })
const voting = act(talking, site, { type: 'time-up', timeboxId: 'box', endsAt: end, countedIds: ['ana'] }, end)

const timebox = { id: 'other', number: 1, lengthMs: 1, endsAt: end, leftMs: null }
const started = (topicId: Id, table: number) => ({ type: 'topic-started', topicId, table, timebox, at: end }) as const
const opened = (headCount: number, at = end) =>
  ({ type: 'round-opened', roundId: 'box', topicId: 'tea', table: 2, headCount, endsAt: null, at }) as const
const thumb = (participantId: Id) =>
  ({ type: 'thumb-raised', roundId: 'box', table: 2, participantId, value: 'up', at: end }) as const

/** What the check says if this event is logged, whether the rules allow it or not. */
const said = (board: Board, event: LoggedEvent, participantId: Id | null = null) =>
  tablesHold(board, [
    { boardId: 'b', version: 1, commandId: 'c', participantId, type: 'forced', at: end, events: [event] },
  ]).join('\n')

describe('the check of tables', () => {
  it('accepts what the rules allow', () => {
    expect([said(talking, started('naps', 1), 'ana'), said(talking, opened(1)), said(voting, thumb('bo'))]).toEqual([
      '',
      '',
      '',
    ])
  })

  it.each<[string, Board, LoggedEvent, Id?]>([
    ['tea was started while it was discussing', talking, started('tea', 1)],
    ['discussed are naps at table 2 and tea at table 2', talking, started('naps', 2)],
    ['guest ana at table 1 caused topic-started at table 2', ready, started('tea', 2), 'ana'],
    ['a thumb vote that was not due', talking, opened(1, end - 1)],
    ['a thumb vote that was not due', voting, opened(1)],
    ['table 2 has 1 people, and a head count of 3', talking, opened(3)],
    ['table 2 has 1 people, and a head count of 0', talking, opened(0)],
    ['mo sits at table 1, and has a thumb at table 2', voting, thumb('mo')],
    ['ana sits at table 3 of 2', ready, { type: 'sat', participantId: 'ana', table: 3, at: end }],
  ])('reports: %s', (breach, board, event, sender) => {
    expect(said(board, event, sender)).toContain(breach)
  })

  it('reports a timer that ran out without a thumb vote', () => {
    expect(nothingIsOverdue(talking, end - 1)).toEqual([])
    expect(nothingIsOverdue(talking, end + 7)).toEqual(['time-up is 7 ms overdue'])
  })
})
