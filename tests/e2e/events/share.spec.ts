import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { saveSeat } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { notedEvent } from '#tests/support/sites/known'
import { freshAddress } from '#tests/support/sites/site'

const shareButton = (page: Page) => page.getByRole('button', { name: 'Share', exact: true })

/** Gives the browser a share sheet, and returns what is shared through it. */
async function recordShares(page: Page): Promise<ShareData[]> {
  const shared: ShareData[] = []
  await page.exposeFunction('recordShare', (data: ShareData) => shared.push(data))
  await page.addInitScript('navigator.share = (data) => recordShare(data)')
  return shared
}

test('without a sheet, the RSVP page copies the public address, or shows it', async ({ page, request, baseURL }) => {
  const { slug } = await aMeeting('Bring a friend')
  await page.addInitScript('navigator.share = undefined')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto(await saveSeat(request, slug, freshAddress('shares')))

  await page.getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(`${baseURL}/events/${slug}`)

  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'))
  await page.getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByText(`Copy it from here: ${baseURL}/events/${slug}`)).toBeVisible()
})

test('after proposing, a guest shares the event without their topic', async ({ page, baseURL }) => {
  const { id, slug } = await aMeeting('Bring a topic')
  const shared = await recordShares(page)
  await page.request.post(`/api/boards/${id}/participants`, { data: { id: newId(), name: 'Gus' } })
  await page.goto(`/events/${slug}/board`)
  await expect(page.locator('.connection.on')).toBeVisible()
  await expect(shareButton(page)).toBeHidden()

  await page.getByLabel('What should we talk about?').fill('Salaries')
  await page.keyboard.press('Enter')
  await shareButton(page).click()
  await expect.poll(() => shared).toEqual([{ title: 'Bring a topic', url: `${baseURL}/events/${slug}` }])
})

test('a reader shares published notes', async ({ page, baseURL }) => {
  const shared = await recordShares(page)
  const path = `/notes/${notedEvent}`
  await page.goto(`${path}?page=1`)

  await shareButton(page).click()
  await expect.poll(() => shared).toEqual([{ title: expect.stringMatching(/^Notes from /), url: `${baseURL}${path}` }])
})
