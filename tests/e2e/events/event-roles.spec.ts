import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { expectSeatSaved } from '#tests/support/browser/guest'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { signInAs } from '#tests/support/sites/site'

test('a member finds an open role, claims it, and moderates once an organizer accepts', async ({ page }) => {
  await signInAs(page, 'organizer')
  const title = `Helping hands ${newId().slice(0, 6)}`
  const { id, slug } = await aMeeting(title)
  await page.goto(`/organize/events/${id}/moderators`)
  const subscriber = { email: `${newId()}@example.org`, name: `Søren ${title}` }
  await rowsOf(
    await siteDatabase(),
    `INSERT INTO "Subscription" ("id", "email", "name", "source", "askedAt", "confirmedAt")
     VALUES (gen_random_uuid(), $1, $2, 'import', now(), now())`,
    [subscriber.email, subscriber.name],
  )
  const suggestions = page.locator('datalist#role-people option')
  await expect(suggestions).toHaveCount(0)
  await page.getByLabel('Add by email').fill(subscriber.name)
  await expect(suggestions).toHaveAttribute('value', subscriber.email)
  await page.getByLabel('Add by email').clear()

  await page.getByRole('link', { name: 'Let members claim roles' }).click()
  await page.getByLabel('Moderators').fill('1')
  await page.getByLabel('Hosts').fill('1')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved.')).toBeVisible()

  await page.context().clearCookies()
  await page.goto('/get-involved')
  await expect(page.getByRole('listitem').filter({ hasText: title })).toContainText('We need 1 moderator and 1 host.')
  await page.getByRole('link', { name: title }).click()
  await expect(page.getByRole('link', { name: 'Sign in to help out' })).toBeVisible()

  await signInAs(page, 'member')
  await page.goto(`/events/${slug}`)
  await page.getByRole('button', { name: 'Host', exact: true }).click()
  await expect(page.getByText('That’s you. Thank you!')).toBeVisible()
  await expectSeatSaved(page)
  await page.getByRole('button', { name: 'Show my name' }).click()
  await expect(page.getByText('This page shows your name.')).toBeVisible()
  await page.getByRole('button', { name: 'Moderate', exact: true }).click()
  await expect(page.getByText('We’ll email you once an organizer accepts.')).toBeVisible()

  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${id}/moderators`)
  await page
    .getByRole('listitem')
    .filter({ hasText: 'Wants to moderate' })
    .getByRole('button', { name: 'Accept' })
    .click()
  await expect(page.getByText('Added.')).toBeVisible()
  await expect(page.getByText('Wants to moderate')).toHaveCount(0)
  await page.getByRole('button', { name: 'Accept' }).click()
  await expect(page.getByRole('button', { name: 'Accept' })).toHaveCount(0)
  await page.goto(`/events/${slug}`)
  await expect(page.getByRole('link', { name: 'Manage event' })).toBeInViewport()
  await signInAs(page, 'member')
  await page.goto(`/events/${slug}`)
  await expect(page.getByRole('link', { name: 'Check guests in' })).toBeVisible()
  await expect(page.getByRole('link', { name: 'See who’s going' })).toBeVisible()
  await page.getByRole('button', { name: 'Give it back (host)' }).click()
  await expect(page.getByRole('button', { name: 'Host', exact: true })).toBeVisible()

  await page.getByRole('button', { name: 'I can’t make it' }).click()
  await page.getByRole('button', { name: 'Give up my seat' }).click()
  const stillModerates = page.getByText('You still have the moderator’s role.')
  await expect(stillModerates).toBeVisible()
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${id}/moderators`)
  await expect(page.getByText('can’t make it, and is still a moderator.')).toBeVisible()
  await signInAs(page, 'member')
  await page.goto(`/events/${slug}`)
  await page.getByRole('button', { name: 'Give it back', exact: true }).click()
  await expect(stillModerates).toBeHidden()
})
