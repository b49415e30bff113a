import { expect, type Locator, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'

const phone = { width: 390, height: 664 }
const laptop = { width: 1440, height: 900 }

/** An event in person with three guests, of whom Bo did not agree to be named. */
async function anEvening(title: string, change: object = {}): Promise<string> {
  const place = 'Example Roasters, 100 Pine St, Seattle'
  const { id, slug } = await aMeeting(title, { mode: 'in-person', place, capacity: 20, ...change })
  for (const name of ['Ananya Rao', 'Bo Quill', 'Kwame Mensah'])
    await rowsOf(
      await siteDatabase(),
      `WITH known AS (INSERT INTO "Person" (id, email, name) VALUES ($1, $2, $3))
       INSERT INTO "Rsvp" (id, "eventId", "personId", status, named, "queuedAt") VALUES ($1, $4, $1, 'going', $5, now())`,
      [newId(), `${newId()}@example.org`, name, id, name !== 'Bo Quill'],
    )
  return `/events/${slug}`
}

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
    await page.goto(await anEvening(title))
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

test('only guests who agreed have an avatar, and no one under the Chatham House Rule', async ({ page }) => {
  await page.goto(await anEvening('With avatars'))
  const avatar = (initials: string) => page.locator(`[data-initials="${initials}"]`)
  for (const [initials, count] of Object.entries({ AR: 1, KM: 1, BQ: 0 }))
    await expect(avatar(initials)).toHaveCount(count)
  expect(await page.content()).not.toContain('Bo Quill')
  await page.goto(await anEvening('Without avatars', { chathamHouse: true }))
  await expect(page.getByText('Chatham House: share what was said')).toBeVisible()
  await expect(page.locator('main .avatar')).toHaveCount(0)
})

test('the next event leads home and Events, and home leads to the practice board', async ({ page }) => {
  for (const address of ['/events', '/']) {
    await page.goto(address)
    const next = page.getByRole('article')
    for (const size of [laptop, phone]) {
      await page.setViewportSize(size)
      for (const part of [next.locator('.event-cover'), next.getByRole('heading'), next.locator('.button-primary')])
        await expect(part).toBeInViewport({ ratio: 1 })
    }
    await expect(page.getByRole('heading', { level: 2 })).toContainText(['Later dates', 'Past events'])
  }
  await expect(page.getByRole('main').getByRole('textbox')).toHaveCount(0)
  await page.getByRole('link', { name: 'Try a live board' }).click()
  await expect(page).toHaveURL('/practice')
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
