import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { watchTabVisibility } from '#components/board/live/tab-visibility.ts'

type Tab = { heard: string[]; show(): void; hide(): void; close(): void }

const channels = new Set<{ hear: (event: { data: unknown }) => void }>()
let signal: string | null = null
let underway = false
let closers: (() => void)[] = []

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('localStorage', { getItem: () => signal })
  // Like in a browser, each channel hears the others, but not itself. Here they hear immediately.
  vi.stubGlobal(
    'BroadcastChannel',
    class {
      hear: (event: { data: unknown }) => void = () => undefined
      constructor() {
        channels.add(this)
      }
      addEventListener(_name: string, hear: (event: { data: unknown }) => void): void {
        this.hear = hear
      }
      postMessage(data: unknown): void {
        for (const other of [...channels]) if (other !== this) other.hear({ data })
      }
      close(): void {
        channels.delete(this)
      }
    },
  )
})

afterEach(() => {
  for (const close of closers) close()
  closers = []
  signal = null
  underway = false
  channels.clear()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** A tab with a board, with its own document. */
function aTab(boardId: string, visible = true, wall = false): Tab {
  const page = Object.assign(new EventTarget(), { visibilityState: visible ? 'visible' : 'hidden' })
  const enter = () => vi.stubGlobal('document', page)
  enter()
  vi.stubGlobal('window', new EventTarget())
  const heard: string[] = []
  const before = new Set(channels)
  const visibility = watchTabVisibility(
    boardId,
    { onWake: () => heard.push('look'), onSleep: () => heard.push('away'), isMeetingUnderway: () => underway },
    wall,
  )
  const stop = visibility.start()
  closers.push(stop)
  for (const channel of channels.difference(before)) {
    const { hear } = channel
    channel.hear = (event) => {
      const speaker = document
      enter()
      hear(event)
      vi.stubGlobal('document', speaker)
    }
  }
  const set = (state: string) => {
    enter()
    page.visibilityState = state
    page.dispatchEvent(new Event('visibilitychange'))
  }
  return { heard, show: () => set('visible'), hide: () => set('hidden'), close: stop }
}

describe('a tab with a board', () => {
  it('disconnects a minute after it was hidden, and reconnects when it is shown', () => {
    const tab = aTab('tea')
    tab.hide()
    vi.advanceTimersByTime(59_000)
    expect(tab.heard).toEqual([])
    vi.advanceTimersByTime(1_000)
    expect(tab.heard).toEqual(['away'])
    tab.show()
    expect(tab.heard).toEqual(['away', 'look'])
  })

  it('does not connect if it was opened in the background', () => {
    const tab = aTab('tea', false)
    expect(tab.heard).toEqual(['away'])
    tab.show()
    expect(tab.heard).toEqual(['away', 'look'])
  })

  it('stays connected in the background if it must notify someone', () => {
    signal = 'on'
    const [tab, behind] = [aTab('tea'), aTab('naps', false)]
    tab.hide()
    vi.advanceTimersByTime(120_000)
    expect([...tab.heard, ...behind.heard]).toEqual([])
  })
})

describe('tabs of one browser', () => {
  it('disconnect immediately when another board is shown', () => {
    const first = aTab('tea')
    first.hide()
    const second = aTab('naps')
    expect(first.heard).toEqual(['away'])
    expect(second.heard).toEqual([])
  })

  it('stay connected to notify someone, unless the same board is shown', () => {
    signal = 'on'
    const same = aTab('tea')
    same.hide()
    const other = aTab('naps')
    other.hide()
    aTab('tea')
    expect(same.heard).toEqual(['away'])
    expect(other.heard).toEqual([])
  })

  it('keep a visible wall screen connected, which does not count as a person', () => {
    const board = aTab('tea')
    board.hide()
    const wall = aTab('tea', true, true)
    vi.advanceTimersByTime(600_000)
    expect(board.heard).toEqual([])
    wall.hide()
    vi.advanceTimersByTime(59_000)
    expect(board.heard).toEqual([])
    vi.advanceTimersByTime(1_000)
    expect(board.heard).toEqual(['away'])
  })

  it("do not share a connection with a wall: another board's, or a second wall, disconnects them", () => {
    const board = aTab('naps')
    board.hide()
    const wall = aTab('tea', true, true)
    expect(board.heard).toEqual(['away'])
    wall.hide()
    aTab('tea', true, true)
    expect(wall.heard).toEqual(['away'])
  })

  it('go by time if the browser has no channel between tabs', () => {
    vi.stubGlobal('BroadcastChannel', undefined)
    const tab = aTab('tea')
    tab.hide()
    aTab('naps')
    expect(tab.heard).toEqual([])
  })
})

describe('a hidden tab during the meeting', () => {
  it('stays connected, also if it was opened in the background or another board is shown, and sleeps afterwards', () => {
    underway = true
    const tab = aTab('tea', false)
    aTab('naps').hide()
    vi.advanceTimersByTime(3_600_000)
    expect(tab.heard).toEqual([])
    underway = false
    vi.advanceTimersByTime(60_000)
    expect(tab.heard).toEqual(['away'])
  })

  it('connects again by itself if it fell asleep before the meeting', () => {
    const tab = aTab('tea')
    tab.hide()
    vi.advanceTimersByTime(600_000)
    underway = true
    vi.advanceTimersByTime(20_000)
    expect(tab.heard).toEqual(['away', 'look'])
  })

  it('leaves the stream to a later tab with the same board, until that one is closed', () => {
    underway = true
    const first = aTab('tea', false)
    vi.advanceTimersByTime(1)
    const second = aTab('tea', false)
    vi.advanceTimersByTime(600_000)
    expect([first.heard, second.heard]).toEqual([['away'], []])
    second.close()
    expect(first.heard).toEqual(['away', 'look'])
  })
})
