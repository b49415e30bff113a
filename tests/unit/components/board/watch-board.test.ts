import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { watchBoardForAlerts } from '#components/board/call/watch-board.ts'
import { isMeetingUnderway } from '#components/board/live/meeting-time.ts'
import { createServerClock } from '#components/board/live/server-clock.ts'
import { createBoardStore } from '#components/board/live/store.ts'
import type { Board } from '#lib/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#lib/board/view/view'
import {
  aBoard,
  act,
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
  const tab = { alerts: [] as [string, number][], about: '', title: '', favicon: null as string | null }
  const stop = watchBoardForAlerts(
    { store, clock },
    {
      alert(moment, about) {
        tab.alerts.push([moment, Math.floor((Date.now() - noon) / 1000)])
        tab.about = about
      },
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

const timeUp = {
  type: 'time-up',
  timeboxId: 'box',
  endsAt: noon + minutes(5),
  countedIds: ['ana', 'bo', 'mo'],
} as const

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
  const momentsOf = ({ alerts }: ReturnType<typeof aTab>) => alerts.map(([moment]) => moment)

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
  const meeting = { title: 'Tea', startsAt, endsAt, hasTime: true, timeZone: 'UTC' }
  expect(
    isMeetingUnderway(
      { stage, phase: stage === 'running' ? 'discussing' : 'collecting' },
      meeting,
      noon + minutes(minute),
    ),
  ).toBe(underway)
})
