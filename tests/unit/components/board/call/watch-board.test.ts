import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { watchBoardForAlerts } from '#components/board/call/watch-board.ts'
import { createServerClock } from '#components/board/live/server-clock.ts'
import { createBoardStore } from '#components/board/live/store.ts'
import { isMeetingUnderway } from '#components/board/stage/meeting-time.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import {
  aBoard,
  act,
  attended,
  by,
  type CommandDraft,
  discussingTea,
  minutes,
  noon,
  seconds,
  site,
  votingOnTea,
  withTopics,
} from '#tests/unit/board/boards'

beforeEach(() => void vi.useFakeTimers({ now: noon }))
afterEach(() => void vi.useRealTimers())

/** Someone's tab with a board. `alerts` has each alert's moment and its seconds since noon. */
function aTab(first: Board, who = 'ana', alertsAtOnce = false) {
  let board = first
  const moderator = who === 'mo'
  const seen = () => ({
    view: viewBoard(board, moderator ? 'moderator' : 'participant'),
    me: privateViewOfParticipant(board, who, moderator),
  })
  const clock = createServerClock(async () => Date.now(), Date.now, Date.now())
  const store = createBoardStore({ ...seen(), present: 3 }, { member: null, moderator, going: false }, clock.now)
  const tab = { alerts: [] as [string, number][], about: '', title: '', isHidden: true, favicon: null as string | null }
  const stop = watchBoardForAlerts(
    { store, clock },
    {
      alert(moment, about) {
        tab.alerts.push([moment, Math.floor((Date.now() - noon) / 1000)])
        tab.about = about
      },
      isHidden: () => tab.isHidden,
      show: (title, favicon) => void Object.assign(tab, { title, favicon: favicon && decodeURIComponent(favicon) }),
    },
    alertsAtOnce,
  )
  function happen(sender: string, draft: CommandDraft): void {
    board = act(board, sender === 'site' ? site : by(sender), draft, Date.now())
    store.batch(() => {
      store.applySnapshot(seen().view)
      store.applyMe(seen().me)
    })
  }
  return Object.assign(tab, { happen, stop, store, heartbeat: clock.tick })
}

const momentsOf = ({ alerts }: ReturnType<typeof aTab>) => alerts.map(([moment]) => moment)

const timeUp = {
  type: 'time-up',
  timeboxId: 'box',
  endsAt: noon + minutes(5),
  countedIds: ['ana', 'bo', 'mo'],
} as const

it('the title counts seconds only while the tab is hidden', () => {
  const tab = aTab(discussingTea())
  tab.isHidden = false
  vi.advanceTimersByTime(seconds(2) + 100)
  expect(tab.title).toBe('5 min')

  tab.isHidden = true
  vi.advanceTimersByTime(seconds(1))
  expect(tab.title).toBe('4:57')
})

describe('the alerts of a timer', () => {
  it('come once with a minute left and once at the end, also when the vote opens just after', () => {
    const tab = aTab(discussingTea())
    vi.advanceTimersByTime(minutes(5) + 100)
    tab.happen('site', timeUp)
    tab.heartbeat()
    expect(tab.alerts).toEqual([
      ['minute', 240],
      ['thumbs', 300],
    ])
    expect([tab.about, vi.getTimerCount()]).toEqual(['Tea', 0])
  })

  it('follow frames and heartbeats while no timer runs', () => {
    const tab = aTab(discussingTea())
    vi.setSystemTime(noon + seconds(241))
    tab.heartbeat()
    expect(tab.title).toBe('0:59')
    vi.setSystemTime(noon + minutes(5))
    tab.happen('site', timeUp)
    expect(tab.alerts).toEqual([
      ['minute', 241],
      ['thumbs', 300],
    ])
  })

  it('follow pauses and early ends', () => {
    const tab = aTab(discussingTea())
    tab.happen('mo', { type: 'pause-timebox' })
    vi.advanceTimersByTime(minutes(10))
    expect([tab.alerts, tab.title]).toEqual([[], 'Paused'])
    tab.happen('mo', { type: 'end-timebox' })
    expect(tab.alerts).toEqual([['thumbs', 600]])
  })

  it('skip the minute of a short timer, and one in which the device slept', () => {
    const short = aTab(discussingTea(withTopics(aBoard({ ladder: [80] }))))
    vi.advanceTimersByTime(seconds(79))
    short.stop()
    const slept = aTab(discussingTea())
    vi.setSystemTime(noon + seconds(280))
    slept.heartbeat()
    expect([short.alerts, slept.alerts]).toEqual([[], []])
  })

  it('skip what was due before the page opened, unless it opened in the background', () => {
    vi.setSystemTime(noon + minutes(5))
    expect([aTab(votingOnTea()).alerts, aTab(votingOnTea(), 'ana', true).alerts]).toEqual([[], [['thumbs', 300]]])
  })
})

describe('an alert does not repeat', () => {
  it('when the clock is corrected just before the vote opens', () => {
    const tab = aTab(discussingTea())
    for (const ms of [0, -300, 0]) {
      vi.setSystemTime(noon + minutes(5) + ms)
      tab.heartbeat()
    }
    tab.happen('site', timeUp)
    expect(momentsOf(tab)).toEqual(['thumbs'])
  })

  it('after a pause, but does after added time', () => {
    const tab = aTab(discussingTea())
    vi.advanceTimersByTime(seconds(242))
    tab.happen('mo', { type: 'pause-timebox' })
    tab.happen('mo', { type: 'resume-timebox' })
    expect(momentsOf(tab)).toEqual(['minute'])
    tab.happen('mo', { type: 'extend-timebox', seconds: 60 })
    vi.advanceTimersByTime(seconds(60))
    expect(momentsOf(tab)).toEqual(['minute', 'minute'])
  })

  it('when Undo brings back the topic and its speaker', () => {
    const tab = aTab(discussingTea())
    tab.happen('mo', { type: 'call-on', participantId: 'ana' })
    tab.happen('mo', { type: 'finish-topic', id: 'finish' })
    tab.happen('mo', { type: 'undo', actId: 'finish' })
    expect([tab.title, momentsOf(tab)]).toEqual(['Your turn · 5:00', ['turn']])
  })

  it('in a tab that has closed its stream because another tab shows the board', () => {
    const tab = aTab(discussingTea())
    tab.store.setConnectionState('asleep')
    vi.advanceTimersByTime(minutes(6))
    expect([tab.alerts, tab.title]).toEqual([[], ''])
  })
})

describe('the title and the favicon', () => {
  it('count down, ask for a thumb until it is given, and are restored', () => {
    const tab = aTab(discussingTea())
    vi.advanceTimersByTime(seconds(108) + 10)
    expect([tab.title, tab.favicon]).toEqual(['3:12', expect.stringContaining('>4</text>')])
    vi.advanceTimersByTime(seconds(192))
    tab.happen('site', timeUp)
    expect([tab.title, tab.favicon]).toEqual(['Vote now', expect.stringContaining('<path')])
    tab.happen('ana', { type: 'thumb', value: 'up' })
    expect(tab.title).toBe('Time’s up')
    tab.stop()
    expect([tab.title, tab.favicon]).toEqual(['', null])
  })

  it('tell the speaker, each time, and show the moderator the raised hands', () => {
    const [ana, mo] = [aTab(discussingTea()), aTab(discussingTea(), 'mo')]
    for (const tab of [ana, mo]) tab.happen('ana', { type: 'raise-hand', participantId: 'ana' })
    expect([ana.title, mo.title]).toEqual(['5:00', '5:00 · 1 hand'])
    for (const participantId of ['ana', 'bo', 'ana']) ana.happen('mo', { type: 'call-on', participantId })
    expect([ana.title, ana.alerts.map(([moment]) => moment)]).toEqual(['Your turn · 5:00', ['turn', 'turn']])
  })

  it('ask for votes on topics until the person is done', () => {
    const tab = aTab(withTopics())
    tab.happen('mo', { type: 'set-phase', phase: 'voting' })
    expect([tab.title, tab.alerts]).toEqual(['Vote now', [['voting', 0]]])
    tab.happen('ana', { type: 'set-done', done: true })
    expect(tab.title).toBe('')
  })

  it('ask the moderator to decide after too few thumbs, without the title of a hidden topic', () => {
    vi.setSystemTime(noon + minutes(5) + seconds(20))
    const tab = aTab(act(votingOnTea(), by('mo'), { type: 'hide', what: 'topic', targetId: 'tea' }), 'mo')
    tab.happen('site', { type: 'round-up', roundId: 'box', endsAt: Date.now() })
    expect([tab.title, tab.alerts, tab.about]).toEqual(['Decide now', [['decide', 320]], ''])
  })

  it('ask the moderator to decide on real thumbs, and everyone else to show theirs', () => {
    const board = discussingTea(withTopics(aBoard({ realThumbs: true })))
    const tabs = [aTab(board, 'mo'), aTab(board)]
    vi.setSystemTime(noon + minutes(5))
    for (const tab of tabs) tab.happen('site', timeUp)
    expect(tabs.map(({ title, alerts }) => [title, alerts])).toEqual([
      ['Decide now', [['decide', 300]]],
      ['Vote now', [['thumbs', 300]]],
    ])
  })

  it('don’t ask someone without a table to vote', () => {
    const tab = aTab(act(discussingTea(), by('mo'), { type: 'set-tables', count: 2 }))
    vi.setSystemTime(noon + minutes(5))
    tab.happen('site', timeUp)
    expect([tab.title, tab.alerts]).toEqual(['Time’s up', [['zero', 300]]])
  })
})

/** Moves the tab's event to the next day. */
function postpone({ store }: ReturnType<typeof aTab>): void {
  const inHours = (hours: number) => new Date(noon + minutes(60 * hours)).toISOString()
  const meeting = {
    title: 'Tea',
    startsAt: inHours(24),
    endsAt: inHours(25),
    hasTime: true,
    timeZone: 'UTC',
    offsets: { firstMs: 0, changes: [] },
  }
  store.setPresence({ present: 3, away: false, meeting })
}

describe('a board that waits', () => {
  const voting = act(withTopics(), by('mo'), { type: 'set-phase', phase: 'voting' })
  const split = act(discussingTea(), by('mo'), { type: 'set-tables', count: 2 })
  const boAt = (table: number) => act(split, by('bo'), { type: 'sit', table })

  function afterMovingOn(board: Board, who: string) {
    const endsAt = noon + seconds(320)
    vi.setSystemTime(noon + minutes(5))
    const tab = aTab(votingOnTea(board), who)
    for (const voter of ['ana', 'bo']) tab.happen(voter, { type: 'thumb', value: 'down' })

    vi.setSystemTime(endsAt)
    tab.happen('site', { type: 'round-up', roundId: 'box', endsAt })
    vi.advanceTimersByTime(seconds(5))
    tab.happen('site', { type: 'outcome-due', roundId: 'box', actsAt: Date.now() })
    tab.heartbeat()
    return tab
  }

  it('asks only the moderator, once, to start a topic after the thumbs said to move on', () => {
    expect(afterMovingOn(discussingTea(), 'mo')).toMatchObject({
      title: 'Start the next topic',
      favicon: expect.stringContaining('<path'),
      alerts: [['start', 325]],
    })
    expect(afterMovingOn(discussingTea(), 'ana')).toMatchObject({
      title: '',
      isHidden: true,
      favicon: null,
      alerts: [],
    })
  })

  it('asks for the closing round after the last topic, and to start one that is proposed then', () => {
    const tab = afterMovingOn(act(discussingTea(), by('mo'), { type: 'hide', what: 'topic', targetId: 'naps' }), 'mo')
    expect([tab.title, momentsOf(tab)]).toEqual(['Start closing round', ['close']])

    tab.happen('bo', { type: 'propose', title: 'Cats', details: '' })
    expect([tab.title, momentsOf(tab)]).toEqual(['Start the next topic', ['close', 'start']])
  })

  it('gives no alert after the moderator’s own press or undo', () => {
    const tab = aTab(discussingTea(), 'mo')
    tab.happen('mo', { type: 'finish-topic' })
    tab.happen('mo', { type: 'start-topic', id: 'start', topicId: 'naps' })
    tab.happen('mo', { type: 'undo', actId: 'start' })
    tab.heartbeat()
    expect([tab.title, tab.alerts]).toEqual(['Start the next topic', []])
  })

  it('asks whoever runs a table, each time', () => {
    const tab = aTab(boAt(2), 'bo')
    tab.store.setRunsTable(2)
    expect([tab.title, tab.alerts]).toEqual(['Start the next topic', []])

    for (const id of ['first', 'second']) {
      tab.happen('bo', { type: 'start-topic', id, topicId: 'naps', table: 2 })
      tab.happen('mo', { type: 'undo', actId: id })
    }
    expect(momentsOf(tab)).toEqual(['start', 'start'])
  })

  it('asks to start the discussion when the others are done voting, once while people come and go', () => {
    const tab = aTab(voting, 'mo')
    tab.happen('ana', { type: 'set-done', done: true })
    expect([tab.title, tab.alerts]).toEqual(['Vote now', []])

    tab.happen('bo', { type: 'set-done', done: true })
    for (const present of [4, 3]) tab.store.setPresence({ present, away: false })
    tab.happen('mo', { type: 'set-done', done: true })
    expect([tab.title, momentsOf(tab)]).toEqual(['Start the discussion', ['discuss']])
  })

  it('does not ask for that while a locked phone has not voted', () => {
    const tab = aTab(voting, 'mo')
    tab.store.setPresence({ present: 2, inRoom: 3, away: false })
    tab.happen('ana', { type: 'set-done', done: true })
    expect([tab.title, tab.alerts]).toEqual(['Vote now', []])
  })

  it('does not ask for that on the day before the event', () => {
    const tab = aTab(voting, 'mo')
    postpone(tab)
    for (const voter of ['ana', 'bo']) tab.happen(voter, { type: 'set-done', done: true })
    expect([tab.title, tab.alerts]).toEqual(['Vote now', []])
  })

  it.each([
    ['Start voting', withTopics()],
    ['Start the discussion', voting],
  ])('says “%s” when the timer of the phase runs out', (title, board) => {
    const tab = aTab(board, 'mo')
    tab.happen('mo', { type: 'start-clock', seconds: 60 })
    vi.advanceTimersByTime(seconds(61))
    expect([tab.title, tab.alerts]).toEqual([title, [['zero', 60]]])
  })

  it('tells the moderator of another table that starts no topic for half a minute', () => {
    const tab = aTab(boAt(2), 'mo')
    vi.advanceTimersByTime(seconds(40) + 10)
    expect([tab.title, tab.alerts, tab.about]).toEqual(['A table is waiting · 4:20', [['table', 30]], 'Table 2'])
  })

  it('tells the moderator of another table that leaves its vote undecided for half a minute', () => {
    const started = act(boAt(1), by('mo'), { type: 'hide', what: 'topic', targetId: 'naps' })
    vi.setSystemTime(noon + seconds(320))
    const tab = aTab(votingOnTea(act(started, by('mo'), { type: 'sit', table: 2 })), 'mo')
    tab.happen('site', { type: 'round-up', roundId: 'box', endsAt: Date.now() })
    expect(tab.title).toBe('')

    vi.advanceTimersByTime(seconds(30))
    tab.heartbeat()
    expect([tab.title, tab.alerts, tab.about]).toEqual(['A table is waiting', [['table', 350]], 'Table 1'])
  })
})

describe('the closing round', () => {
  const close = { type: 'set-phase', phase: 'closed' } as const

  it('alerts once, and stays in the title until the takeaway is added, also without a stream', () => {
    const tab = aTab(attended(discussingTea()))
    tab.happen('mo', close)
    vi.advanceTimersByTime(minutes(60))
    tab.store.setConnectionState('asleep')
    expect([tab.title, tab.favicon]).toEqual(['Add your takeaway', expect.stringContaining('<path')])

    tab.store.setConnectionState('live')
    tab.happen('ana', { type: 'set-takeaway', text: 'Brew longer' })
    expect([tab.title, tab.favicon, tab.alerts]).toEqual(['', null, [['takeaway', 0]]])
  })

  it('gives the moderator who closed the board only the title', () => {
    const tab = aTab(attended(discussingTea()), 'mo')
    tab.happen('mo', close)
    expect([tab.title, tab.alerts]).toEqual(['Add your takeaway', []])
  })

  it('asks nothing of a tab that opens much later', () => {
    vi.setSystemTime(noon + minutes(16))
    expect(aTab(act(discussingTea(), by('mo'), close), 'ana', true)).toMatchObject({ title: '', alerts: [] })
  })

  it('asks nothing on a board that is closed before its event', () => {
    const tab = aTab(attended(discussingTea()))
    postpone(tab)
    tab.happen('mo', close)
    expect([tab.title, tab.alerts]).toEqual(['', []])
  })
})

it.each([
  ['before', -16, false],
  ['before', -15, true],
  ['before', 60, false],
  ['running', -120, true],
  ['running', 239, true],
  ['running', 240, false],
  ['closed', 30, false],
] as const)('a board in the stage %s, %i minutes into its hour, is a meeting: %s', (stage, minute, underway) => {
  const [startsAt, endsAt] = [new Date(noon).toISOString(), new Date(noon + minutes(60)).toISOString()]
  const meeting = {
    title: 'Tea',
    startsAt,
    endsAt,
    hasTime: true,
    timeZone: 'UTC',
    offsets: { firstMs: 0, changes: [] },
  }
  expect(
    isMeetingUnderway(
      { stage, phase: stage === 'running' ? 'discussing' : 'collecting' },
      meeting,
      noon + minutes(minute),
    ),
  ).toBe(underway)
})
