import { expect, type Locator, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { phone } from '#tests/e2e/support/screen'
import { saveSeatButton } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { anEveningWithGuests } from '#tests/support/sites/event-scenes'

const laptop = { width: 1440, height: 900 }

async function expectOnFirstScreen(page: Page, parts: Locator[], button: Locator): Promise<void> {
  for (const part of [...parts, button]) await expect(part).toBeInViewport({ ratio: 1 })
  const filled = await page
    .locator('.button-primary:visible')
    .evaluateAll((all) => all.filter((one) => one.getBoundingClientRect().top < innerHeight).length)
  expect(filled).toBe(1)
}

for (const title of ['Node.js vs. Deno…', 'What we learned from a year of incidents, '.repeat(3).slice(0, 120)])
  test(`the first screen of an event with a title of ${title.length} characters has all that a guest needs`, async ({
    page,
  }) => {
    await page.goto(`/events/${(await anEveningWithGuests(title)).slug}`)
    const main = page.getByRole('main')
    const parts = [
      main.locator('.event-cover'),
      main.getByRole('heading', { level: 1 }),
      ...[/July 9, 2099/, 'Example Roasters', 'Hosted by', 'are going'].map((words) => main.getByText(words).first()),
    ]
    await page.setViewportSize(laptop)
    await expectOnFirstScreen(page, parts, saveSeatButton(main))
    expect(await axeFindings(page)).toEqual([])
    await page.setViewportSize(phone)
    const shortcut = main.getByRole('link', { name: 'Save a seat' })
    await expectOnFirstScreen(page, parts, shortcut)
    await shortcut.click()
    await expect(page.getByLabel('Your name')).toBeInViewport()
    await page.setViewportSize({ width: 320, height: 640 })
    expect(await sidewaysFindings(page)).toEqual([])
  })

test('the next event leads home and Events', async ({ page }) => {
  for (const address of ['/events', '/']) {
    await page.goto(address)
    const next = page.getByRole('article')
    for (const size of [laptop, phone]) {
      await page.setViewportSize(size)
      for (const part of [next.locator('.event-cover'), next.getByRole('heading'), next.locator('.button-primary')])
        await expect(part).toBeInViewport({ ratio: 1 })
    }
  }
})

test('text is as wide before its font arrives as after, so that lines wrap alike', async ({ page }) => {
  await page.goto('/')
  const widths = await page.evaluate(async () => {
    const line = 'One hour, a handful of topics, five minutes each. The room decides.'
    const pen = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D
    const families = getComputedStyle(document.body).fontFamily.split(', ')
    const widthIn = async (font: string) => {
      await document.fonts.load(font, line).catch(() => undefined)
      pen.font = font
      return pen.measureText(line).width
    }
    // The first two are the files of the font.
    const ratio = async (weight: number) =>
      (await widthIn(`${weight} 16px ${families.slice(2)}`)) / (await widthIn(`${weight} 16px ${families}`))
    return [await ratio(400), await ratio(600)]
  })
  for (const ratio of widths) expect(ratio).toBeCloseTo(1, 1)
})
