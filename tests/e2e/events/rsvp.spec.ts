import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { awaitConfirmCode, awaitConfirmLink, expectSeatSaved, saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { freshAddress } from '#tests/support/sites/site'

test('a guest saves a seat with the form and the emailed code, each after a mistake', async ({ page, request }) => {
  const [email, topic] = [freshAddress('grace'), 'Is a lease a lock?']
  const [emailField, codeField] = [page.getByLabel('Email', { exact: true }), page.getByLabel('Code', { exact: true })]
  await page.goto(`/events/${(await aMeeting('A seat by mail')).slug}`)

  await page.getByLabel('Your name').fill('Grace')
  await emailField.fill('grace@nowhere')
  await page.getByLabel('What should we talk about?').fill(topic)
  await saveSeatButton(page).click()
  await expect(emailField).toHaveAttribute('aria-invalid', 'true')
  await expect(emailField).toHaveValue('grace@nowhere')
  await expect(page.getByLabel('Your name')).toHaveValue('Grace')

  await emailField.fill(email)
  await saveSeatButton(page).click()
  await expect(page.getByText('Check your email.')).toBeVisible()

  const code = await awaitConfirmCode(request, email)
  await codeField.fill(code === '000000' ? '000001' : '000000')
  await expect(page.getByText('That’s not the right code. 4 tries left.')).toBeInViewport()
  await expect(codeField).toBeFocused()

  await codeField.fill(code)
  await expect(page).toHaveURL(`${decodeURI(await awaitConfirmLink(request, email))}?done=confirm`)
  await expectSeatSaved(page)
  await expect(page.locator('.sticky-note')).toContainText(topic)
})
