import { expect, type Locator } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, signInAs, unfold } from '#tests/support/sites/site'

const pasted = 'A long chat. '.repeat(400).trim()

async function expectKeptAndRefused(field: Locator, limit: number): Promise<void> {
  await expect(field).toHaveAccessibleDescription(new RegExp(`(?:up to|has) ${limit} characters`))
  await expect(field).toBeVisible()
  await expect(field).toHaveValue(pasted)
}

test('a guest gets a long name and topic back whole', async ({ page }) => {
  const { slug } = await aMeeting(`Long topic ${newId().slice(0, 6)}`)
  await page.goto(`/events/${slug}`)
  await page.getByLabel('Your name').fill(pasted)
  await page.locator('#rsvp-email').fill(freshAddress('long'))
  await page.getByLabel('What should we talk about?').fill(pasted)
  await saveSeatButton(page.locator('#rsvp')).click()

  await expectKeptAndRefused(page.getByLabel('Your name'), 60)
  await expectKeptAndRefused(page.getByLabel('What should we talk about?'), 140)
})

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

test('a new person who signs in by code gets a long name back whole', async ({ page, request }) => {
  const email = freshAddress('long')
  await page.goto('/sign-in')
  await page.getByLabel('Email').fill(email)
  await page.getByRole('button', { name: 'Email me a link' }).click()
  const code = /^\s*(\d{6})\s*$/m.exec((await awaitMail(request, email, /Sign in/)).text)?.[1] ?? ''
  await page.getByLabel('Code').fill(code)
  await page.getByRole('button', { name: 'Sign in' }).click()

  await page.getByLabel('Your name').fill(pasted)
  await page.getByRole('button', { name: 'Sign in' }).click()

  await expectKeptAndRefused(page.getByLabel('Your name'), 60)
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

test('a long search or board code stays in its field, and out of the URL', async ({ page }) => {
  await signInAs(page, 'organizer')
  const fields = [
    { path: '/search', name: 'q', limit: 300 },
    { path: '/organize/people', name: 'q', limit: 300 },
    { path: '/b', name: 'code', limit: 6 },
  ]

  for (const { path, name, limit } of fields) {
    const field = page.getByRole('main').locator(`input[name=${name}]`)
    await page.goto(path)
    await field.fill(pasted)
    await field.press('Enter')
    await expectKeptAndRefused(field, limit)
    await expect(page).toHaveURL(path)

    // Without JavaScript, the browser does send it.
    await page.goto(`${path}?${new URLSearchParams({ [name]: pasted })}`)
    await expectKeptAndRefused(field, limit)
    await field.fill('short')
    await field.press('Enter')
    await expect(page).toHaveURL(/short/)
  }
})
