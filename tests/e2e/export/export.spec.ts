import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect } from '@playwright/test'
import { unzipSync } from 'fflate'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test('an organizer downloads the export, and reads it without the site', async ({ page }, info) => {
  const { slug } = await aMeeting('Tea to go', {
    date: '2199-07-09',
    startsAt: new Date('2199-07-10T01:00:00Z'),
    endsAt: new Date('2199-07-10T02:00:00Z'),
  })
  await signInAs(page, 'organizer')
  await page.goto(paths.organizeImport())
  await page.getByText('Take everything with you').click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Download export' }).click(),
  ])
  expect(download.suggestedFilename()).toMatch(/^[a-z-]+-\d{4}-\d\d-\d\d\.zip$/)
  for (const [path, bytes] of Object.entries(unzipSync(readFileSync(await download.path())))) {
    mkdirSync(dirname(info.outputPath(path)), { recursive: true })
    writeFileSync(info.outputPath(path), bytes)
  }
  await page.goto(pathToFileURL(info.outputPath('public/index.html')).href)
  await page.getByRole('navigation').getByRole('link', { name: 'Events' }).click()
  await page.locator(`a[href$="${slug}.html"]`).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Tea to go')
  await expect(page.getByRole('banner')).toHaveCSS('display', 'flex')
})
