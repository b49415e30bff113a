import { setTimeout as wait } from 'node:timers/promises'
import type { Browser, BrowserContextOptions, CDPSession, Page } from '@playwright/test'

/** What a screen has used: CPU time of all the browser's processes, and time in which the page's main thread was busy. */
type Usage = { seconds: number; cpuSeconds: number; mainThreadSeconds: number }

/** An open page of a board. */
export type Screen = {
  page: Page
  /** Makes its CPU four times slower. */
  slowDown(): Promise<void>
  usedDuring(work: () => Promise<void>): Promise<Usage>
}

/** A page to open, and how long to leave it alone first: it still loads and compiles scripts after it has connected. */
type Visit = { url: string; cookie: string; device: BrowserContextOptions; settleSeconds: number }

const TAP_EVERY_MS = 730
/** Event Timing reports nothing that is faster than this. */
const SHORTEST_EVENT_MS = 16

/** Opens a board's page in a new context, and closes that after `work`. */
export async function withScreen<T>(browser: Browser, visit: Visit, work: (screen: Screen) => Promise<T>): Promise<T> {
  const context = await browser.newContext(visit.device)
  const processes = await browser.newBrowserCDPSession()

  try {
    await context.addCookies(cookiesOf(visit))
    const page = await context.newPage()
    await Promise.all([page.waitForResponse(/\/stream/), page.goto(visit.url)])

    const tab = await context.newCDPSession(page)
    await tab.send('Performance.enable')
    await wait(visit.settleSeconds * 1_000)

    return await work({
      page,
      slowDown: async () => void (await tab.send('Emulation.setCPUThrottlingRate', { rate: 4 })),
      usedDuring: (measured) => usedDuring(tab, processes, measured),
    })
  } finally {
    await processes.detach()
    await context.close()
  }
}

function cookiesOf({ cookie, url }: Visit): { name: string; value: string; url: string }[] {
  const { origin } = new URL(url)
  return [...cookie.matchAll(/([^\s;=]+)=([^;]*)/g)].map(([, name = '', value = '']) => ({ name, value, url: origin }))
}

async function usedDuring(tab: CDPSession, processes: CDPSession, work: () => Promise<void>): Promise<Usage> {
  const before = await readCounters(tab, processes)
  await work()
  const after = await readCounters(tab, processes)

  // Counted by process, because one that exits meanwhile would otherwise lower the sum.
  const cpuSeconds = [...after.cpuById].reduce((sum, [id, cpu]) => sum + cpu - (before.cpuById.get(id) ?? 0), 0)
  return { seconds: after.now - before.now, cpuSeconds, mainThreadSeconds: after.busy - before.busy }
}

async function readCounters(tab: CDPSession, processes: CDPSession) {
  const { metrics } = await tab.send('Performance.getMetrics')
  const { processInfo } = await processes.send('SystemInfo.getProcessInfo')
  const metric = (wanted: string) => metrics.find(({ name }) => name === wanted)?.value ?? Number.NaN

  return {
    now: metric('Timestamp'),
    busy: metric('TaskDuration'),
    cpuById: new Map(processInfo.map(({ id, cpuTime }) => [id, cpuTime])),
  }
}

/**
 * Taps the third topic's Vote button again and again. Returns the ms from each tap to the next paint. Rejects unless the
 * server accepts a command for each, since a tap that misses would look fast.
 */
export async function timeVoteTaps(page: Page, taps: number): Promise<number[]> {
  const durations = await page.evaluateHandle(watchInteractions, SHORTEST_EVENT_MS)
  await page.evaluate(centerVoteButton)
  await wait(TAP_EVERY_MS)

  for (let done = 0; done < taps; done++) {
    const { x, y } = await page.evaluate(centerVoteButton)
    const [answer] = await Promise.all([page.waitForResponse(/\/commands$/), page.touchscreen.tap(x, y)])
    if (!answer.ok()) throw new Error(`A tap on Vote was answered with ${answer.status()}.`)
    await wait(TAP_EVERY_MS)
  }

  const reported = await durations.evaluate((byId) => [...byId.values()])
  return Array.from({ length: taps }, (_, at) => reported[at] ?? SHORTEST_EVENT_MS)
}

/** Runs in the page. Collects the duration of each interaction's slowest event. */
function watchInteractions(durationThreshold: number): Map<number, number> {
  const byId = new Map<number, number>()
  const options = { type: 'event', durationThreshold }

  new PerformanceObserver((list) => {
    for (const { interactionId, duration } of list.getEntries() as (PerformanceEntry & { interactionId: number })[])
      if (interactionId) byId.set(interactionId, Math.max(duration, byId.get(interactionId) ?? 0))
  }).observe(options)
  return byId
}

/** Runs in the page. Returns where the button is then. */
function centerVoteButton(): { x: number; y: number } {
  const button = document.querySelectorAll('button.vote')[2]
  if (!button) throw new Error('The board has no third Vote button.')

  button.scrollIntoView({ block: 'center', behavior: 'instant' })
  const { left, right, top, bottom } = button.getBoundingClientRect()
  return { x: (left + right) / 2, y: (top + bottom) / 2 }
}
