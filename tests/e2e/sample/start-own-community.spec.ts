import { globSync } from 'node:fs'
import { expect } from '@playwright/test'
import { hydrated, test } from '#tests/e2e/support/browser'
import { axeFindings } from '#tests/support/browser/looks'
import { OwnSite } from '#tests/support/sites/own-site'
import { unfold } from '#tests/support/sites/site'

let site: OwnSite

test.use({ timezoneId: 'Asia/Calcutta', locale: 'en-IN' })
test.beforeAll(async () => {
  site = await OwnSite.startWithSample('welcome')
})
test.afterAll(() => site.remove())

test('a visitor turns the sample into their own community', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(site.url)
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(3_000)
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.goto(`${site.url}/notes/sample-slow-requests`)
  await expect(page.getByText('This is a sample')).toBeVisible()
  await expect(page.locator('meta[property="og:title"]')).toHaveAttribute('content', /\(sample\)$/)
  await page.getByRole('link', { name: 'Start your own community' }).click()
  const zone = page.getByRole('combobox', { name: 'Time zone' })
  await expect(zone).toHaveValue('Asia/Kolkata')
  await expect(page.getByLabel('Language')).toHaveValue('en-IN')
  await page.getByLabel('Community name').fill(' ')
  await expect(page.getByLabel('What you’re about')).toBeHidden()
  await unfold(page, 'Tagline, logo and color')
  await page.getByLabel('What you’re about').fill('Oolong & <queues>.')
  await page.getByLabel('Your name').fill('Tara Rao')
  await page.getByRole('main').getByLabel('Your email').fill('tara@example.org')
  await page.getByLabel('Logo').setInputFiles('public/icon-192.png')
  await expect(page.locator('.drop-zone')).toContainText('icon-192.png')
  await expect(page.locator('.drop-zone canvas')).toHaveAttribute('width', '240')
  await page.getByRole('button', { name: 'Orange' }).click()
  await expect(page.getByText('Save a seat')).toHaveCSS('background-color', 'rgb(249, 115, 22)')
  await zone.fill('Seattle')
  await page.getByRole('option', { name: 'America/Los Angeles Seattle' }).click()
  const keepLibrary = page.getByLabel('Keep the library about distributed systems')
  await expect(keepLibrary).not.toBeChecked()
  await keepLibrary.check()
  const start = page.getByRole('button', { name: 'Start my community' })
  const everyone = page.getByRole('radio', { name: /^Everyone .* Topics are on the web/ })
  await expect(page.getByRole('radio', { checked: true })).toHaveCount(0)
  await start.click()
  // The browser asks for the choice, and sends nothing.
  await expect(everyone).toBeFocused()
  await everyone.check()
  await start.click()

  // The refused form keeps everything else, the logo too.
  await expect(page.getByLabel('Community name')).toHaveAttribute('aria-invalid', 'true')
  await page.getByLabel('Community name').fill('Tea Chat')
  await start.click()
  const steps = page.getByRole('region', { name: 'First steps' })
  await expect(steps.getByRole('link')).toHaveText([
    'Create your first event',
    'Bring your people',
    'Import your events, notes, and links',
  ])
  await expect(steps.getByRole('listitem').last()).toContainText(/Put the site online.*npm run deploy/)
  // The checklist fills a phone's screen, so the main button comes before it.
  await expect(page.getByRole('main')).toContainText(/New event.*First steps/)
  await expect(page.getByRole('banner')).toContainText('Tea Chat')
  expect(globSync(`${site.folder}/backups/*-before-own-community.backup.gz`)).toHaveLength(1)
  expect(await axeFindings(page)).toEqual([])
  await page.getByRole('button', { name: 'Hide checklist' }).click()
  await expect(steps).toBeHidden()

  await page.goto(`${site.url}/resources`)
  await expect(page.getByRole('link', { name: 'Study notes: distributed systems' }).first()).toBeVisible()

  await page.goto(`${site.url}/organize/settings`)
  await expect(zone).toHaveValue('America/Los_Angeles')
  await expect(page.locator('html')).toHaveAttribute('lang', 'en-IN')
  await page.getByLabel('Language').selectOption('en-GB')
  await expect(page.getByLabel('Time format')).toHaveValue('h23')
  await expect(page.getByRole('button', { name: 'Orange' })).toHaveAttribute('aria-pressed', 'true')
  await page.getByLabel('Headline').fill('Tea first, then questions.')
  await page.getByLabel('Accent color').fill('#ffee00')
  const save = page.getByRole('button', { name: 'Save', exact: true })
  const contact = page.locator('[name=contactEmail]')
  await page.getByText('Contact and times').click()
  await expect(contact).toHaveValue('tara@example.org')
  await contact.fill('no address')
  await page.getByText('Contact and times').click()
  await save.click()
  await expect(contact).toBeFocused()
  await contact.clear()
  await save.click()
  await expect(page.locator('html')).toHaveCSS('--accent-dark-rim', '#ffee00')
  await page.getByRole('link', { name: 'Email', exact: true }).click()
  await page.getByRole('button', { name: 'Include events with no seat limit' }).click()
  await expect(page.getByRole('button', { name: 'Leave out events with no seat limit' })).toBeVisible()

  await page.goto(site.url)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Tea first, then questions.')
  await expect(page.getByText('This is a sample')).toBeHidden()
  await expect(page.getByText('Oolong & <queues>.')).toBeVisible()
  await expect(page.getByRole('link', { name: 'Try a live board' })).toBeVisible()
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await axeFindings(page, ['color-contrast'])).toEqual([])
  }
  await page.goto(`${site.url}/organize/settings`)
  await expect(save).toHaveCSS('background-color', 'rgb(255, 238, 0)')
  const icon = '/logo?v=1&as=icon'
  await expect(page.locator('link[rel=icon]')).toHaveAttribute('href', icon)
  expect((await page.request.get(site.url + icon)).headers()['content-type']).toBe('image/png')

  // Save takes the logo too, and an error in another field doesn't lose the chosen picture.
  await hydrated(page)
  const logo = page.getByLabel(/^Logo/)
  await logo.setInputFiles('public/icon-192.png')
  const headline = page.getByLabel('Headline')
  await headline.fill('Too long. '.repeat(9))
  await save.click()
  await expect(headline).toHaveAttribute('aria-invalid', 'true')
  await expect(logo).toHaveValue(/icon-192\.png$/)
  await headline.clear()
  await save.click()
  await expect(page.locator('link[rel=icon]')).toHaveAttribute('href', '/logo?v=2&as=icon')

  await page.getByLabel('Remove logo').check()
  await save.click()
  await expect(page.getByLabel('Remove logo')).toBeHidden()
})
