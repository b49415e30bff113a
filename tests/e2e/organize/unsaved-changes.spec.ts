import { expect, type Page } from '@playwright/test'
import sharp from 'sharp'
import { newId } from '#lib/ids'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { signInAs, unfold } from '#tests/support/sites/site'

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

test('text that was typed before the scripts had loaded is kept too', async ({ page }) => {
  await signInAs(page, 'organizer')
  const loadScripts = await openWithoutScriptsYet(page, '/organize/library/resources/new')
  const field = page.getByLabel('Title')
  await field.fill('Typed early')
  await loadScripts()
  await untilKept(page, 'Typed early')
  await page.reload()
  await expect(field).toHaveValue('Typed early')
  await expect(page.getByText('We kept your unsaved changes.')).toBeVisible()
})

test('kept changes leave in place what someone else has saved since', async ({ page, browser }) => {
  const { id } = await aMeeting('Left open')
  const tree = JSON.stringify({ type: 'root', children: [] })
  await rowsOf(await siteDatabase(), ...insertion('Notes', { eventId: id, markdown: 'Said.', tree }))
  const open = async (tab: Page) => {
    await tab.goto(`/organize/events/${id}/notes?edit=1`)
    await expect(tab.locator('.cm-editor')).toBeVisible()
  }
  const addPhoto = async (tab: Page, background: string) => {
    const buffer = await sharp({ create: { width: 300, height: 200, channels: 3, background } })
      .png()
      .toBuffer()
    await tab.getByLabel('Photos').setInputFiles({ name: 'table.png', mimeType: 'image/png', buffer })
    await tab.getByLabel('What photo 1 shows').fill(`A ${background} table`)
  }
  const save = (tab: Page) => tab.getByRole('button', { name: 'Save draft' }).click()
  await signInAs(page, 'organizer')
  await open(page)
  await addPhoto(page, 'teal')
  await untilKept(page, 'A teal table')
  await page.goto('/organize')

  await using otherDevice = await browser.newContext()
  const other = await otherDevice.newPage()
  await signInAs(other, 'organizer')
  await open(other)
  await addPhoto(other, 'red')
  await unfold(other, 'Recording and slides')
  await unfold(other, 'Board privacy')
  await other.getByLabel('Slides').fill('https://example.org/slides')
  await other.getByLabel('Chatham House Rule').check()
  await save(other)
  await expect(other.getByText('Saved.', { exact: true })).toBeVisible()

  await open(page)
  await expect(page.getByText('We kept your unsaved changes.')).toBeVisible()
  await save(page)
  await expect(page.getByText('Someone else just saved')).toBeVisible()
  await save(page)
  await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
  const saved = `SELECT jsonb_array_length(n."photos") AS "photos", n."slidesUrl", e."chathamHouse"
    FROM "Notes" n JOIN "Event" e ON e."id" = n."eventId" WHERE e."id" = $1`
  expect(await rowsOf(await siteDatabase(), saved, [id])).toEqual([
    { photos: 2, slidesUrl: 'https://example.org/slides', chathamHouse: true },
  ])
})

test('kept changes to an event do not replace what someone else has saved since, unasked', async ({
  page,
  context,
}) => {
  const { id } = await aMeeting('Two titles')
  const edit = `/organize/events/${id}/edit`
  const save = (tab: Page) => tab.getByRole('button', { name: 'Save', exact: true }).click()
  await signInAs(page, 'organizer')
  await page.goto(edit)
  await page.getByLabel('Title').fill('Mine')
  await untilKept(page, 'Mine')
  await page.goto('/organize')

  const other = await context.newPage()
  await other.goto(edit)
  await other.getByLabel('Title').fill('Theirs')
  await save(other)
  await expect(other.getByRole('heading', { name: 'Theirs', level: 1 })).toBeVisible()

  await page.goto(edit)
  await expect(page.getByLabel('Title')).toHaveValue('Mine')
  await page.getByLabel('Title').fill('Still mine')
  await untilKept(page, 'Still mine')
  await page.reload()
  await expect(page.getByLabel('Title')).toHaveValue('Still mine')
  await save(page)
  await expect(page.getByText('Someone else just saved this event')).toBeVisible()
  await save(page)
  await expect(page.getByRole('heading', { name: 'Still mine', level: 1 })).toBeVisible()
})

test('two organizers who change different fields of an event both keep their changes', async ({ page, context }) => {
  const { id } = await aMeeting('Two fields')
  const other = await context.newPage()
  const save = (tab: Page) => tab.getByRole('button', { name: 'Save', exact: true }).click()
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
  const saved = await rowsOf(await siteDatabase(), 'SELECT "timeZone", "capacity" FROM "Event" WHERE "id" = $1', [id])
  expect(saved).toEqual([{ timeZone: 'Europe/Lisbon', capacity: 17 }])
})

test('a picture that was chosen before the scripts had loaded gets its description field', async ({ page }) => {
  await signInAs(page, 'organizer')
  const loadScripts = await openWithoutScriptsYet(page, '/organize/events/new')
  const file = { name: 'cover.png', mimeType: 'image/png', buffer: Buffer.from('not sent') }
  await page.locator('[name="cover"]').setInputFiles(file)
  await loadScripts()
  await expect(page.getByLabel('What the cover shows')).toBeVisible()
})
