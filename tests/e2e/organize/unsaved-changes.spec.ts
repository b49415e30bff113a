import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { aMeeting, query } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

const save = (tab: Page) => tab.getByRole('button', { name: 'Save', exact: true }).click()

/** Waits until this browser keeps the text: before its scripts have loaded, a page can't. */
const untilKept = (page: Page, text: string) =>
  expect.poll(() => page.evaluate(() => JSON.stringify([sessionStorage, localStorage]))).toContain(text)

test("an organizer's unsaved text survives links and reloads until saved or discarded", async ({ page }) => {
  await signInAs(page, 'organizer')
  const title = `Unsaved ${newId().slice(0, 6)}`
  const open = () => page.goto('/organize/library/resources/new')
  const field = page.getByLabel('Title')
  const kept = page.getByText('We kept your unsaved changes.')
  await open()
  await field.fill(title)
  await untilKept(page, title)
  await page.reload()
  await expect(kept).toBeVisible()
  await expect(field).toHaveValue(title)
  await page.getByRole('link', { name: 'People', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'People' })).toBeVisible()
  await page.goBack()
  await expect(kept).toBeVisible()
  await expect(field).toHaveValue(title)

  await page.getByLabel('Why is it worth it?').fill('Waiting.')
  await page.getByRole('button', { name: 'Add to library' }).click()
  await expect(page.getByText('Saved.')).toBeVisible()
  await open()
  await expect(field).toHaveValue('')
  await field.fill('Another')
  await untilKept(page, 'Another')
  await page.reload()
  await page.getByRole('button', { name: 'Discard changes' }).click()
  await expect(field).toHaveValue('')
  await page.reload()
  await expect(kept).toBeHidden()
})

test('a form notices what was typed or chosen before the scripts had loaded', async ({ page }) => {
  await signInAs(page, 'organizer')
  const loadScripts = await openWithoutScriptsYet(page, '/organize/events/new')
  const cover = { name: 'cover.png', mimeType: 'image/png', buffer: Buffer.from('not sent') }
  await page.getByLabel('Title').fill('Typed early')
  await page.locator('[name="cover"]').setInputFiles(cover)

  await loadScripts()
  await expect(page.getByLabel('What the cover shows')).toBeVisible()
  await untilKept(page, 'Typed early')

  await page.reload()
  await expect(page.getByLabel('Title')).toHaveValue('Typed early')
  await expect(page.getByText('We kept your unsaved changes.')).toBeVisible()
})

test('kept changes to an event do not replace what someone else has saved since, unasked', async ({ page }) => {
  const { id } = await aMeeting('Two titles')
  const title = page.getByLabel('Title')
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${id}/edit`)
  await title.fill('Mine')
  await untilKept(page, 'Mine')

  await expect(await page.request.patch(`/api/organize/events/${id}`, { data: { title: 'Theirs' } })).toBeOK()
  await page.reload()
  await expect(title).toHaveValue('Mine')
  await title.fill('Still mine')
  await untilKept(page, 'Still mine')
  await page.reload()
  await expect(title).toHaveValue('Still mine')

  await save(page)
  await expect(page.getByText('Someone else just saved this event')).toBeVisible()
  await save(page)
  await expect(page.getByRole('heading', { name: 'Still mine', level: 1 })).toBeVisible()
})

test('two organizers who change different fields of an event both keep their changes', async ({ page, context }) => {
  const { id } = await aMeeting('Two fields')
  const other = await context.newPage()
  await signInAs(page, 'organizer')
  for (const tab of [page, other]) await tab.goto(`/organize/events/${id}/edit`)
  await other.getByLabel('Time zone').fill('Europe/Lisbon')
  await other.getByRole('option', { name: /Lisbon/ }).click()
  await other.getByLabel('Seats', { exact: true }).fill('17')
  await save(other)
  await expect(other.getByText('Saved.', { exact: true })).toBeVisible()

  await page.getByLabel('Title').fill('Mine')
  await save(page)
  await expect(page.getByText('Someone else just saved this event')).toBeVisible()
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
  await save(page)
  await expect(page.getByRole('heading', { name: 'Mine', level: 1 })).toBeVisible()
  const saved = await query('SELECT "timeZone", "capacity" FROM "Event" WHERE "id" = $1', id)
  expect(saved).toEqual([{ timeZone: 'Europe/Lisbon', capacity: 17 }])
})
