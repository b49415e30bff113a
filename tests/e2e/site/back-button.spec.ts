import { expect, type Page } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { signInAs } from '#tests/support/sites/site'

const heading = (page: Page) => page.getByRole('heading', { level: 1 })
const seatSaved = (page: Page) => page.getByRole('main').getByText('Your seat is saved')
const scrollOf = (page: Page) => page.evaluate(() => scrollY)
const sendChange = (page: Page) =>
  page.evaluate(async (path) => void (await fetch(path, { method: 'POST' })), paths.api.theme())

/** Playwright turns the back/forward cache off, so this sends its event. */
const restore = (page: Page) =>
  page.evaluate(() => dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })))

async function rename(id: string, title: string): Promise<void> {
  const sql = 'UPDATE "Event" SET "title" = $2, "revision" = "revision" + 1 WHERE "id" = $1'
  await rowsOf(await siteDatabase(), sql, [id, title])
}

/** Follows a link without scrolling to it. */
async function follow(page: Page, path: string): Promise<void> {
  await page.locator(`a[href="${path}"]`).first().dispatchEvent('click')
  await expect(page).toHaveURL(path)
}

async function scrollFarDown(page: Page): Promise<number> {
  await page.evaluate(async () => {
    await document.fonts.ready
    scrollTo(0, document.body.scrollHeight - innerHeight - 50)
    await new Promise(requestAnimationFrame)
  })
  return scrollOf(page)
}

test('Back shows that a seat was given up', async ({ page }) => {
  const { slug } = await aMeeting('Given up')
  await signInAs(page, 'member')
  await page.goto(paths.event(slug))
  await saveSeatButton(page).click()
  await expect(seatSaved(page)).toBeVisible()
  await page.getByText('I can’t make it').first().click()
  await page.getByRole('button', { name: 'Give up my seat' }).click()
  await expect(seatSaved(page)).toBeHidden()
  await follow(page, paths.allNotes())

  await page.evaluate(() => history.go(-2))
  await expect(heading(page)).toHaveText('Given up')
  expect(await seatSaved(page).count()).toBe(0)
})

test('Forward shows a seat that another tab saved', async ({ page, context }) => {
  const { slug } = await aMeeting('Two tabs')
  await signInAs(page, 'member')
  await page.goto(paths.board(slug))
  await follow(page, paths.event(slug))
  await page.goBack()
  await expect(page.locator('.board')).toBeVisible()

  const other = await context.newPage()
  await other.goto(paths.event(slug))
  await saveSeatButton(other).click()
  await expect(seatSaved(other)).toBeVisible()

  await page.goForward()
  await expect(seatSaved(page)).toBeVisible()
})

test('Back shows a topic that was still being sent', async ({ page }) => {
  const { slug } = await aMeeting('In a hurry')
  await signInAs(page, 'member')
  await page.goto(paths.event(slug))
  await page.getByRole('link', { name: 'Propose a topic' }).first().click()
  await expect(page.locator('.connection.on')).toBeVisible()
  const isBack = Promise.withResolvers<void>()
  await page.route('**/commands', (route) => isBack.promise.then(() => route.continue()))

  await page.getByLabel('What should we talk about?').fill('Zebras')
  await Promise.all([page.waitForRequest('**/commands'), page.keyboard.press('Enter')])
  await page.goBack()
  await expect(saveSeatButton(page)).toBeVisible()

  isBack.resolve()
  await expect(page.locator('.topic-notes')).toContainText('Zebras')
})

test('each step back keeps its scroll position, also from a shorter page', async ({ page }) => {
  await page.goto(paths.privacy())
  const position = await scrollFarDown(page)
  await follow(page, paths.about())
  const shorter = await scrollFarDown(page)
  expect(shorter).toBeLessThan(position - 50)
  await follow(page, paths.allNotes())
  await sendChange(page)

  await page.goBack()
  await expect(heading(page)).not.toHaveText('Notes')
  expect(await scrollOf(page)).toBe(shorter)

  await page.goBack()
  await expect(heading(page)).toHaveText('Privacy')
  expect(await scrollOf(page)).toBe(position)
})

test('a form returns with what was typed, and with new values in its other fields', async ({ page }) => {
  const { id } = await aMeeting('Old title')
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${id}/edit`)
  await page.getByLabel('Seats', { exact: true }).fill('17')
  await follow(page, paths.organizeLibrary())
  await rename(id, 'New title')
  await sendChange(page)

  await page.goBack()
  await expect(page.getByLabel('Title')).toHaveValue('New title')
  await expect(page.getByLabel('Seats', { exact: true })).toHaveValue('17')
})

test('a half-filled RSVP form returns with its text, beside new data', async ({ page }) => {
  const { id, slug } = await aMeeting('Before the change')
  await page.goto(paths.event(slug))
  await page.getByLabel('Your name').fill('Zoë O’Neill')
  await follow(page, paths.privacy())
  await rename(id, 'After the change')
  await sendChange(page)

  await page.goBack()
  await expect(heading(page)).toHaveText('After the change')
  await expect(page.getByLabel('Your name')).toHaveValue('Zoë O’Neill')
})

test('a page that the browser kept gets new data, and keeps typed text and its position', async ({ page }) => {
  const { id, slug } = await aMeeting('Old title')
  const answer = await page.goto(paths.event(slug))
  // Otherwise Back could also take the page from the HTTP cache.
  expect(answer?.headers()['cache-control']).toContain('no-store')
  await page.getByLabel('Your name').fill('Grace')
  const position = await scrollFarDown(page)
  await rename(id, 'New title')

  await restore(page)
  await expect(heading(page)).toHaveText('New title')
  await expect(page.getByLabel('Your name')).toHaveValue('Grace')
  expect(await scrollOf(page)).toBe(position)
})

test('Back shows the earlier copy at once if nothing was changed, or if the browser is offline', async ({
  page,
  context,
}) => {
  const { id, slug } = await aMeeting('Old title')
  await page.goto(paths.event(slug))
  await follow(page, paths.allNotes())
  await rename(id, 'New title')
  await page.goBack()
  await expect(heading(page)).toHaveText('Old title')

  await sendChange(page)
  await context.setOffline(true)
  await page.goForward()
  await expect(heading(page)).toHaveText('Notes')
})
