import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createDisconnectionTracker } from '#components/board/live/changes-while-away.ts'
import { createLastSeenBoardStore } from '#components/board/live/last-seen-board.ts'
import { viewBoard } from '#domains/board/view/view'
import { act, by, discussingTea, noon, seconds, withTopics } from '#tests/unit/board/boards'

const shown = (board: Parameters<typeof viewBoard>[0]) => viewBoard(board, 'participant')
const [before, after] = [
  shown(withTopics()),
  shown(act(discussingTea(), by('mo'), { type: 'finish-topic' }, noon + seconds(60))),
]

let clock = 0
let items: Map<string, string>
let stops: (() => void)[] = []
const document = Object.assign(new EventTarget(), { visibilityState: 'visible' })
const window = new EventTarget()

beforeEach(() => {
  clock = 1_000
  items = new Map()
  document.visibilityState = 'visible'
  vi.stubGlobal('document', document)
  vi.stubGlobal('window', window)
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => void items.set(key, text),
    removeItem: (key: string) => void items.delete(key),
  })
})
afterEach(() => {
  for (const stop of stops) stop()
  stops = []
  vi.unstubAllGlobals()
})

/** A page of the board in this tab, showing the state from before the meeting. */
function aPage(who = 'ana', boardId = 'board') {
  const told: string[][] = []
  const gap = createDisconnectionTracker(
    (lines) => told.push(lines.map(({ text }) => text.replace(/[\u2068\u2069]/g, ''))),
    () => clock,
  )
  const stop = createLastSeenBoardStore(gap, { boardId, who: () => who, view: () => before }).start()
  stops.push(stop)
  return { gap, told, stop }
}

const hide = () => {
  document.visibilityState = 'hidden'
  document.dispatchEvent(new Event('visibilitychange'))
}

it('summarizes what happened since an earlier page of the same tab was left or discarded', () => {
  for (const leave of [hide, () => void window.dispatchEvent(new Event('pagehide'))]) {
    const { stop } = aPage()
    leave()
    stop()
    clock += 20_000
    const { gap, told } = aPage()
    gap.close(after)
    gap.close(after)
    expect(told).toEqual([['The discussion started.', '“Tea” was discussed.']])
  }
})

it('counts from the start of a gap that was already open', () => {
  const first = aPage()
  first.gap.open(before)
  clock += 19_000
  hide()
  clock += 1_000
  const { gap, told } = aPage()
  gap.close(after)
  expect(told).toHaveLength(1)
})

it('summarizes nothing after a simple reload, for another person, or on another board', () => {
  aPage()
  hide()
  clock += 19_999
  const reloaded = aPage()
  reloaded.gap.close(after)
  clock += 60_000
  const [somebody, elsewhere] = [aPage('bo'), aPage('ana', 'other')]
  somebody.gap.close(after)
  elsewhere.gap.close(after)
  expect([...reloaded.told, ...somebody.told, ...elsewhere.told]).toEqual([])
})

it('stores no texts, and ignores stored data of another shape', () => {
  aPage()
  hide()
  const [[key, kept] = ['', '']] = items
  expect(kept).not.toContain('Tea')
  const withTextAsTime = '{"at":"1","view":{"topics":[],"lines":[],"acts":[]}}'
  const withoutLog = '{"at":1,"view":{"topics":[],"lines":[]}}'
  for (const odd of ['', '{', 'null', '{"at":1}', withTextAsTime, withoutLog]) {
    items.set(key, odd)
    clock += 60_000
    const { gap, told } = aPage()
    gap.close(after)
    expect(told, odd).toEqual([])
  }
})
