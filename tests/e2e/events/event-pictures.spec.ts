import { expect, type Locator, type Page } from '@playwright/test'
import sharp from 'sharp'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { uniqueTitle } from '#tests/support/sites/event-scenes'
import { signInAs } from '#tests/support/sites/site'

test.beforeEach(({ page }) => signInAs(page, 'organizer'))

/** Expects that the page keeps the place of a picture free while it loads. */
async function keepsThePlace(page: Page, picture: Locator): Promise<void> {
  const loaded = () => picture.evaluate((img: HTMLImageElement) => img.naturalWidth)
  await expect.poll(loaded).toBeGreaterThan(0)
  const after = await picture.boundingBox()
  await page.route('**/pictures/**', (route) => route.abort())
  await page.reload()
  expect(await loaded()).toBe(0)
  expect(await picture.boundingBox()).toEqual(after)
}

test('an uploaded cover outlasts a refusal, and has its place on the event’s page while it loads', async ({ page }) => {
  const photo = sharp({ create: { width: 900, height: 600, channels: 3, background: '#a04020' } })
  const file = { name: 'photo.jpg', mimeType: 'image/jpeg', buffer: await photo.jpeg().toBuffer() }
  await page.goto('/organize/events/new')
  await page.getByLabel('Title').fill(uniqueTitle('Pictured'))
  await page.getByLabel('Date').fill('2098-03-13')
  await page.getByLabel('Format').selectOption('In person')
  await page.getByLabel('Place').fill('')
  await page.locator('input[name=cover]').setInputFiles(file)
  await page.getByLabel('What the cover shows').fill('People around a table')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByText('We have your new picture.')).toBeVisible()
  // The cover comes first. The form may also show the photo of the latest event's place.
  await expect(page.locator('.drop-thumbnail img').first()).not.toHaveJSProperty('naturalWidth', 0)

  await page.getByLabel('Place').fill(uniqueTitle('Room'))
  await expect(page.locator('summary', { hasText: 'Getting there' })).toBeVisible()
  await page.getByRole('button', { name: 'Save draft' }).click()
  await page.goto((await page.getByRole('link', { name: 'View', exact: true }).getAttribute('href')) ?? '')

  await keepsThePlace(page, page.getByRole('img', { name: 'People around a table' }))
})

test('Shuffle shows the next generated cover, which the form saves', async ({ page }) => {
  const { id } = await aMeeting('Shuffled #12')
  const cover = page.getByRole('img', { name: 'The generated cover' })
  await page.goto(paths.organizeEdit(id))
  const next = Number(/-(\d+)-12\.svg$/.exec((await cover.getAttribute('src')) ?? '')?.[1]) + 1

  await page.getByRole('button', { name: 'Shuffle' }).click()
  await expect(cover).toHaveAttribute('src', new RegExp(`-${next}-12`))
  await expect(cover).toHaveJSProperty('naturalWidth', 760)

  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page).not.toHaveURL(/edit$/)
  expect(await (await page.request.get(paths.organizeEdit(id))).text()).toContain(`-${next}-12.svg`)
})

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('the form asks what a cover shows before one is chosen', async ({ page }) => {
    await page.goto('/organize/events/new')

    await expect(page.getByLabel('What the cover shows')).toBeVisible()
  })
})
