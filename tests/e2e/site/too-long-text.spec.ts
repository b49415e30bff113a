import { expect, type Locator } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs, unfold } from '#tests/support/sites/site'

const pasted = 'A long chat. '.repeat(400).trim()

async function expectKeptAndRefused(field: Locator, limit: number): Promise<void> {
  await expect(field).toHaveAccessibleDescription(new RegExp(`(?:up to|has) ${limit} characters`))
  await expect(field).toBeVisible()
  await expect(field).toHaveValue(pasted)
}

test('someone who is signed in gets a long answer back whole', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting(`Long answer ${newId().slice(0, 6)}`)
  const path = `/api/organize/events/${id}`
  const data = { ...(await (await page.request.get(path)).json()), questions: 'Who sent you?' }
  await expect(await page.request.post(path, { data })).toBeOK()

  await page.goto(`/events/${slug}`)
  await page.getByLabel('Who sent you?').fill(pasted)
  await page.getByLabel('Invite me to future events too').check()
  await saveSeatButton(page.locator('#rsvp')).click()

  await expectKeptAndRefused(page.getByLabel('Who sent you?'), 500)
  await expect(page.getByLabel('Invite me to future events too')).toBeChecked()
})

test('the event form shows a hidden field that is too long', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { id } = await aMeeting(`Long code ${newId().slice(0, 6)}`, { mode: 'in-person', place: 'Side room' })
  await page.goto(`/organize/events/${id}/edit`)
  await unfold(page, 'Getting there')
  await page.getByLabel('Door code').fill(pasted)
  await page.locator('select[name=mode]').selectOption('online')
  await page.getByRole('button', { name: 'Save', exact: true }).click()

  await expectKeptAndRefused(page.getByLabel('Door code'), 60)
})

test('a long search stays in its field, and out of the URL', async ({ page }) => {
  const field = page.getByRole('main').locator('input[name=q]')
  await page.goto('/search')
  await field.fill(pasted)
  await field.press('Enter')
  await expectKeptAndRefused(field, 300)
  await expect(page).toHaveURL('/search')

  // Without JavaScript, the browser does send it.
  await page.goto(`/search?${new URLSearchParams({ q: pasted })}`)
  await expectKeptAndRefused(field, 300)
  await field.fill('short')
  await field.press('Enter')
  await expect(page).toHaveURL(/short/)
})
