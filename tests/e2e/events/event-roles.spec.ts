import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { aSubscriber, uniqueTitle } from '#tests/support/sites/event-scenes'
import { signInAs } from '#tests/support/sites/site'

test.beforeEach(({ page }) => signInAs(page, 'organizer'))

test('typing a name suggests the address of someone to give a role', async ({ page }) => {
  const name = uniqueTitle('Søren')
  const email = await aSubscriber(name)
  const suggestions = page.locator('datalist#role-people option')
  await page.goto(`/organize/events/${(await aMeeting('Helping hands')).id}/moderators`)
  await expect(suggestions).toHaveCount(0)

  await page.getByLabel('Add by email').fill(name)

  await expect(suggestions).toHaveAttribute('value', email)
})

test('an organizer has “Manage event” on the first screen of an event’s page', async ({ page }) => {
  await page.goto(`/events/${(await aMeeting('Helping hands', { wantedModerators: 1, wantedHosts: 1 })).slug}`)

  await expect(page.getByRole('link', { name: 'Manage event' })).toBeInViewport()
})
