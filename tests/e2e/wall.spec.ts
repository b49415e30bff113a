import { type CDPSession, expect, type Page } from '@playwright/test'
import type { Board } from '#lib/board/model/state'
import { diff, type ViewPatch } from '#lib/board/view/patch'
import { type BoardView, view } from '#lib/board/view/view'
import { test } from '#tests/support/browser'
import { aMeeting } from '#tests/support/dump'
import { aBoard, act, by, type CommandDraft, site } from '#tests/unit/board/boards'

/** How many frames are rendered together, as the board does. */
const together = 40

/** A repeating sequence of states: topics start, run, pause, are voted on and extended, and people come and go. */
function anHour(now: number): BoardView[] {
  const views: BoardView[] = []
  let board = aBoard()
  const take = (who: Parameters<typeof act>[1], order: CommandDraft, at = now) => {
    board = act(board, who, order, at)
    views.push(view(board, 'public'))
  }
  const topics = Array.from({ length: 30 }, (_, at) => `topic-${at}`)
  for (const id of topics)
    take(by('mo'), { type: 'propose', id, title: `What ${id} taught us about queues`, details: '' })
  take(by('mo'), { type: 'set-phase', phase: 'voting' })
  for (const topicId of topics.slice(0, 3)) take(by('bo'), { type: 'vote', topicId })
  take(by('mo'), { type: 'set-phase', phase: 'discussing' })
  for (const topicId of topics.slice(0, 10)) discuss(topicId)
  return views

  function discuss(topicId: string): void {
    take(by('mo'), { type: 'start-topic', topicId })
    take(by('mo'), { type: 'pause-timebox' })
    take(by('mo'), { type: 'resume-timebox' })
    take(by('bo'), { type: 'add-line', topicId, kind: 'note', text: 'A line that no wall shows.' })
    const { id: timeboxId, endsAt } = current(board).timebox
    const end = endsAt ?? now
    take(site, { type: 'time-up', timeboxId, endsAt: end, headCount: 3 }, end)
    for (const value of ['up', 'down', 'sideways'] as const) take(by('bo'), { type: 'thumb', value }, end)
    take(by('mo'), { type: 'continue-topic' }, end)
    take(by('mo'), { type: 'finish-topic' }, end)
  }
}

function current(board: Board): NonNullable<Board['current']> {
  if (!board.current) throw new Error('No topic is being discussed.')
  return board.current
}

/** Opens a projector screen whose stream begins with this view. */
async function openWall(page: Page, seen: BoardView | undefined): Promise<void> {
  const { slug } = await aMeeting('A wall for the night')
  await page.addInitScript(giveStream)
  await page.goto(`/events/${slug}/board/screen`)
  // The page subscribes once its scripts run, which may be after the load event.
  await page.waitForFunction(() => (globalThis as unknown as Given).listens('snapshot'))
  await page.evaluate((view) => (globalThis as unknown as Given).stream('snapshot', { kind: 'public', view }), seen)
  await expect(page.locator('.connection.on')).toBeVisible()
}

test('the timer takes at least a quarter of the height of any screen', async ({ page }) => {
  const running = anHour(Date.now()).find(({ current }) => current !== null)
  await openWall(page, running && { ...running, version: 0 })
  for (const size of [
    { width: 1920, height: 1080 },
    { width: 1024, height: 768 },
    { width: 1280, height: 600 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(size)
    const drawn = await page.locator('.wall-cup > svg').boundingBox()
    expect(Math.min(drawn?.width ?? 0, drawn?.height ?? 0), JSON.stringify(size)).toBeGreaterThanOrEqual(
      size.height / 4,
    )
  }
})

test('a projector screen does not leak memory', async ({ page }) => {
  test.setTimeout(900_000)
  const views = anHour(Date.now()).map((seen, version) => ({ ...seen, version }))
  const patches = views.map((seen, at) => diff(seen, views[(at + 1) % views.length] ?? seen))
  await openWall(page, views[0])

  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  // After whole rounds the page shows the same again, so that it should weigh the same.
  await feed(patches, 4 * views.length)
  const before = await weigh(session)
  await feed(patches, 10 * views.length)
  const after = await weigh(session)
  expect(after.nodes).toBeLessThanOrEqual(before.nodes + 5)
  expect(after.listeners).toBe(before.listeners)
  expect((after.heap - before.heap) / (10 * views.length), 'bytes a frame').toBeLessThan(100)

  const running = views.findLastIndex(({ current }) => current !== null)
  await feed(patches, running)
  const title = views[running]?.topics.find(({ id }) => id === views[running]?.current?.topicId)?.title
  await expect(page.getByRole('heading', { name: title ?? 'a frame has a topic', exact: true })).toBeVisible()

  /** Sends the patches in a loop, each based on the previous version. */
  function feed(round: readonly ViewPatch[], count: number): Promise<void> {
    return page.evaluate(
      async ([cycle, many, group]) => {
        const given = globalThis as unknown as Given
        const rendered = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 8)))
        for (let done = 0; done < many; done++) {
          const patch = cycle[given.at % cycle.length]
          given.stream('patch', { ...patch, from: given.at, to: given.at + 1 })
          given.at += 1
          if (done % group === 0) await rendered()
        }
        for (let times = 0; times < 3; times++) await rendered()
      },
      [round, count, together] as const,
    )
  }
})

type Given = { listens(name: string): boolean; stream(name: string, data: unknown): void; at: number }

/** Runs in the page. Replaces EventSource, so that the test controls the stream. */
function giveStream(): void {
  const heard = new Map<string, (event: { data: string; lastEventId: string }) => void>()
  class GivenStream {
    addEventListener(name: string, hear: (event: { data: string; lastEventId: string }) => void): void {
      heard.set(name, hear)
    }
    close(): void {
      heard.clear()
    }
  }
  Object.assign(globalThis, {
    EventSource: GivenStream,
    at: 0,
    listens: (name: string) => heard.has(name),
    stream(name: string, data: unknown) {
      const hear = heard.get(name)
      if (!hear) throw new Error(`There is no listener for ${name}.`)
      hear({ data: JSON.stringify(data), lastEventId: '' })
    },
  })
}

/** The page's memory: the least of several times, because one garbage collection may leave something. */
async function weigh(session: CDPSession): Promise<{ heap: number; nodes: number; listeners: number }> {
  const weights = {
    heap: Number.POSITIVE_INFINITY,
    nodes: Number.POSITIVE_INFINITY,
    listeners: Number.POSITIVE_INFINITY,
  }
  for (let times = 0; times < 4; times++) {
    await session.send('HeapProfiler.collectGarbage')
    const { metrics } = await session.send('Performance.getMetrics')
    const of = (wanted: string) => metrics.find(({ name }) => name === wanted)?.value ?? Number.NaN
    weights.heap = Math.min(weights.heap, of('JSHeapUsedSize'))
    weights.nodes = Math.min(weights.nodes, of('Nodes'))
    weights.listeners = Math.min(weights.listeners, of('JSEventListeners'))
  }
  return weights
}
