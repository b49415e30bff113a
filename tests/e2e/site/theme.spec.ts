import { expect, type Locator, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { unreadable } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { monthlyMeeting } from '#tests/support/sites/site'

const dark = 'rgb(13, 22, 44)'

function channelsOf(locator: Locator, property = 'background-color'): Promise<number[]> {
  return locator.evaluate((element, name) => {
    // A canvas returns sRGB, whatever the stylesheet uses.
    const canvas = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D
    canvas.fillStyle = getComputedStyle(element).getPropertyValue(name)
    canvas.fillRect(0, 0, 1, 1)
    return [...canvas.getImageData(0, 0, 1, 1).data.slice(0, 3)]
  }, property)
}

const groundOf = async (page: Page) => `rgb(${(await channelsOf(page.locator('html'))).join(', ')})`

test('the color theme changes at once, persists, and is in the first HTML', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'light' })
  await page.goto('/events')
  const kept = page.waitForResponse((answer) => answer.url().endsWith('/api/theme'))
  await page.getByRole('button', { name: 'Dark colors' }).click()
  expect(await groundOf(page)).toBe(dark)
  expect((await kept).ok()).toBe(true)
  await expect(page.locator('meta[name="theme-color"]')).toHaveCount(1)
  await expect(page.locator('meta[name="theme-color"]')).toHaveAttribute('content', '#0d162c')
  expect(await (await page.request.get('/')).text()).toMatch(/<html[^>]* data-theme="dark"/)
  await page.getByRole('button', { name: 'Match my device' }).click()
  await expect.poll(() => groundOf(page)).not.toBe(dark)
})

test('in the dark, sticky notes are dimmer and takeaways are amber', async ({ page }) => {
  const brightnessOfNote = async () => Math.max(...(await channelsOf(page.locator('.sticky-note').first())))
  await page.emulateMedia({ colorScheme: 'light' })
  await page.goto('/about')
  const inTheLight = await brightnessOfNote()
  await page.emulateMedia({ colorScheme: 'dark' })
  expect.soft(await brightnessOfNote()).toBeLessThan(inTheLight - 15)

  await page.goto('/notes/sample-slow-requests')
  const takeaway = page.locator('.notes-takeaways').first()
  const colors = [await channelsOf(takeaway), await channelsOf(takeaway.locator('.prose-quorum'), 'color')]
  for (const [red = 0, green = 0, blue = 0] of colors) {
    expect(red).toBeGreaterThan(green)
    expect(green).toBeGreaterThan(blue * 1.4)
  }
})

test('forced colors still show filled marks, the current page, and readable text', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' })
  const ground = (selector: string, part?: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((element, of) => getComputedStyle(element, of).backgroundColor, part)
  const { slug } = await monthlyMeeting(page.request)
  for (const address of [`/events/${slug}`, '/resources?kind=book']) {
    await page.goto(address)
    const canvas = await ground('body')
    expect(await ground('.nav-link[aria-current]', '::before')).not.toBe(canvas)
    expect(await ground('.theme-switch [aria-pressed="true"]')).not.toBe(
      await ground('.theme-switch [aria-pressed="false"]'),
    )
    // The system puts a background behind text on a fill, unless it is disabled.
    const plated = await page.evaluate(
      () =>
        [...document.querySelectorAll('.button-primary, .skip-link')].filter(
          (element) => getComputedStyle(element).getPropertyValue('forced-color-adjust') !== 'none',
        ).length,
    )
    expect(plated).toBe(0)
  }
  await page.goto(`/events/${slug}`)
  const filled = await ground('.dots i.on')
  await page.goto(`/events/${(await aMeeting('Empty seats', { capacity: 5 })).slug}`)
  expect(await ground('.dots i:not(.on)')).not.toBe(filled)
})

test.describe('with reduced motion on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } })

  test('all colors follow the device at once, on the current page and the next', async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' })
    await page.goto('/')
    for (const colorScheme of ['dark', 'light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme })
      expect.soft(await unreadable(page), `the open page in ${colorScheme}`).toEqual([])
      for (const address of ['/about', '/sign-in', '/resources']) {
        await page.goto(address)
        expect.soft(await unreadable(page), `${address} in ${colorScheme}`).toEqual([])
      }
    }
  })
})

test('forced colors draw no background over the month of a date tile', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' })
  await page.goto(`/events/${(await monthlyMeeting(page.request)).slug}`)

  const tile = page.locator('.date-tile').first()
  expect(await tile.evaluate((element) => getComputedStyle(element, '::before').forcedColorAdjust)).toBe('none')
})
