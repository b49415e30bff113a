import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { formatTime, formatTimeInput } from '#lib/time/date-format'
import { localDateOf } from '#lib/time/dates'
import { hourMs } from '#lib/time/lengths'
import { listenForComplaints } from '#tests/e2e/support/complaints'
import { open, test } from './boards.ts'

const tenMinutes = 600_000

/** Shifts the browser's clock, like that of a machine without time synchronization. */
async function shiftClock(page: Page, by: number): Promise<void> {
  await page.addInitScript((shift) => {
    const Real = Date
    const now = Real.now
    class Shifted extends Real {
      constructor(...given: [] | [number | string | Date]) {
        if (given.length === 0) super(now() + shift)
        else super(given[0])
      }
      static override now(): number {
        return now() + shift
      }
    }
    globalThis.Date = Shifted as DateConstructor
  }, by)
}

/** Records when the timer first shows each second, on the monotonic clock, which the shift does not affect. */
async function watchCup(page: Page): Promise<void> {
  await page.evaluate(() => {
    const label = document.querySelector('.board-cup .timer-label') as Element
    const seen = new Map<string, number>()
    Object.assign(globalThis, { seconds: seen })
    new MutationObserver(() => {
      const text = label.textContent?.trim() ?? ''
      if (!seen.has(text)) seen.set(text, performance.timeOrigin + performance.now())
    }).observe(label, { characterData: true, childList: true, subtree: true })
  })
}

/**
 * The time at which a board will show 0:00, in ms of the monotonic clock. Based on the second that was shown with the least
 * delay: a slow page shows some late. Only recent ones count, because a board corrects its clock after it opens.
 */
function endShown(page: Page): Promise<number> {
  return page.evaluate(() => {
    const seen = (globalThis as unknown as { seconds: Map<string, number> }).seconds
    const ends = [...seen].slice(-8).map(([text, at]) => {
      const [minutes = 0, seconds = 0] = text.split(':').map(Number)
      return at + (minutes * 60 + seconds) * 1_000
    })
    return ends.length < 4 ? Number.NaN : Math.min(...ends)
  })
}

/** The seconds on a board's timer; null without one. */
async function secondsShown(page: Page): Promise<number | null> {
  const text = await page.locator('.board-cup .timer-label').first().textContent()
  const [, minutes, seconds] = /^(\d+):(\d\d)$/.exec(text?.trim() ?? '') ?? []
  return minutes === undefined ? null : Number(minutes) * 60 + Number(seconds)
}

test('boards show the same time in tabs whose clocks are ten minutes off', async ({ page, context, board }) => {
  await board.discuss()
  const boards = [page, await context.newPage()]
  for (const [at, tab] of boards.entries()) {
    await shiftClock(tab, at === 0 ? tenMinutes : -tenMinutes)
    await open(tab, board.url)
  }

  const differ = async () => {
    const shown = await Promise.all(boards.map(secondsShown))
    const known = shown.filter((seconds) => seconds !== null)
    return known.length < boards.length ? Number.POSITIVE_INFINITY : Math.max(...known) - Math.min(...known)
  }
  // Read at slightly different moments, correct timers may differ by one second.
  await expect.poll(differ).toBeLessThanOrEqual(1)
  expect(await secondsShown(page)).toBeGreaterThan(200)
  expect(await secondsShown(page)).toBeLessThanOrEqual(300)

  for (const tab of boards) await watchCup(tab)
  const apart = async () => {
    const ends = await Promise.all(boards.map(endShown))
    return Math.max(...ends) - Math.min(...ends)
  }
  await expect.poll(apart, { timeout: 30_000, intervals: [250] }).toBeLessThanOrEqual(300)
})

/** Makes a browser in UTC−8 call its zone Vancouver, and take that for UTC−8, as rules from before 2026 do in winter. */
function pretendOutdatedRules(): void {
  const Real = Intl.DateTimeFormat
  class Outdated extends Real {
    constructor(locale?: string, options?: Intl.DateTimeFormatOptions) {
      super(locale, options?.timeZone === 'America/Vancouver' ? { ...options, timeZone: 'Etc/GMT+8' } : options)
    }
    override resolvedOptions() {
      return { ...super.resolvedOptions(), timeZone: 'America/Vancouver' }
    }
  }
  Intl.DateTimeFormat = new Proxy(Outdated, { apply: () => new Outdated() }) as typeof Real
}

test('a browser with outdated zone rules shows the event’s hour', async ({ aBoard, aDevice }) => {
  const timeZone = 'America/Vancouver'
  const startsAt = new Date((Math.ceil(Date.now() / hourMs) + 3) * hourMs)
  const endsAt = new Date(+startsAt + tenMinutes)
  const { slug } = await aBoard(`Old rules ${newId().slice(0, 6)}`, {
    ...{ startsAt, endsAt, timeZone, date: localDateOf(startsAt, timeZone) },
    ...{ startTime: formatTimeInput(startsAt, timeZone), endTime: formatTimeInput(endsAt, timeZone) },
  })
  const page = await aDevice({ timezoneId: 'Etc/GMT+8' })
  const complaints = await listenForComplaints(page.context())

  await page.goto(`/events/${slug}`)
  await expect(page.getByText(/^Your time:/).first()).toContainText(formatTime(endsAt, 'Etc/GMT+8', 'h12'))

  await page.addInitScript(pretendOutdatedRules)
  await page.goto(`/events/${slug}`)
  await expect(page.getByRole('main')).toContainText(`${formatTime(endsAt, 'Etc/GMT+7', 'h12')} (Vancouver)`)
  await expect(page.getByText(/^Your time:/)).toHaveCount(0)

  await page.goto(`/events/${slug}/board`)
  await expect(page.locator('.board-subtitle')).toContainText(`Starts ${formatTime(startsAt, 'Etc/GMT+7', 'h12')}`)
  expect(complaints).toEqual([])
})
