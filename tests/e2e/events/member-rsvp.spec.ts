import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { expectSeatSaved, saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { editMeeting } from '#tests/support/sites/event-scenes'
import { signInAs, signInByApi } from '#tests/support/sites/site'

test.beforeEach(({ page }) => signInAs(page, 'member'))

test('a signed-in member saves a seat with one click, gives it back, and undoes that', async ({ page }) => {
  const { slug } = await aMeeting('One click')
  // Opened at a fragment: the navigation after the click must not be mistaken for a jump within the page.
  await page.goto(`/events/${slug}#rsvp`)

  await saveSeatButton(page).click()
  await expectSeatSaved(page)

  await page.getByRole('button', { name: 'I can’t make it' }).click()
  await page.getByRole('button', { name: 'Give up my seat' }).click()
  await expect(page.getByText('Undo to get your seat back.')).toBeVisible()

  await page.getByRole('button', { name: 'Undo' }).click()
  await expectSeatSaved(page)
})

test('a member keeps what they typed if the choices changed while their form was open', async ({ page, request }) => {
  const { id, slug } = await aMeeting('With lunch')
  await signInByApi(request, 'organizer')
  await editMeeting(request, id, { questions: 'Who sent you?\nLunch? Soup | Fish' })
  await page.goto(`/events/${slug}`)
  await page.getByLabel('Who sent you?').fill('Bo')
  await page.getByLabel('Lunch?').selectOption('Fish')

  await editMeeting(request, id, { questions: 'Lunch? Soup | Salad\nWho sent you?' })
  await saveSeatButton(page).click()
  await expect(page.getByLabel('Lunch?')).toHaveAttribute('aria-invalid', 'true')
  await expect(page.getByLabel('Who sent you?')).toHaveValue('Bo')

  await saveSeatButton(page).click()
  await expectSeatSaved(page)
})
