import { type CDPSession, expect } from '@playwright/test'
import { diffViews, type ViewPatch } from '#domains/board/view/patch'
import { test } from '#tests/e2e/support/browser'
import { anHour, type Given, openWall } from '#tests/e2e/support/wall-stream'

/** How many frames are rendered together, as the board does. */
const together = 40

test('a projector screen does not leak memory', async ({ page }) => {
  test.setTimeout(900_000)
  const views = anHour(Date.now()).map((seen, version) => ({ ...seen, version }))
  const patches = views.map((seen, at) => diffViews(seen, views[(at + 1) % views.length] ?? seen))
  await openWall(page, views[0])

  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  await page.evaluate(growNumberCaches)

  // After whole rounds the page shows the same again, so that it should weigh the same.
  await feed(patches, 4 * views.length)
  const before = await weigh(session)
  const stretch = 10 * views.length
  await feed(patches, stretch)
  const between = await weigh(session)
  await feed(patches, stretch)
  const after = await weigh(session)
  expect(after.nodes).toBeLessThanOrEqual(before.nodes + 5)
  expect(after.listeners).toBe(before.listeners)

  // A leak grows in both stretches. Chromium adds 220 KB once, a second after loading, to check the page for its reading mode.
  const growth = Math.min(between.heap - before.heap, after.heap - between.heap)
  expect(growth / stretch, 'bytes a frame').toBeLessThan(100)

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

/**
 * Runs in the page. V8 caches the text of numbers in two tables, for integers and for fractions. Each grows once, by up
 * to 63 KB, at a moment that differs between runs. During the measurement, that would count as 48 bytes a frame.
 */
function growNumberCaches(): void {
  for (let number = 0; number < 20_000; number += 0.5) String(number)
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
