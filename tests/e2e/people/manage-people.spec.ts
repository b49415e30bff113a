import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { findings, phone } from '#tests/e2e/support/screen'
import { insertRows, query } from '#tests/support/database/dump'
import { aSubscriber, uniqueTitle } from '#tests/support/sites/event-scenes'
import { freshAddress, signInAs, signInByMail } from '#tests/support/sites/site'

test.use({ viewport: phone })

test.beforeEach(({ page }) => signInAs(page, 'organizer'))

test('adding someone offers a message only to ask them first', async ({ page }) => {
  await page.goto(paths.organizeAddPerson())
  await expect(page.getByLabel('Yes, they agreed')).not.toBeChecked()

  await page.getByLabel('Yes, they agreed').check()
  await expect(page.getByLabel('Your message')).toBeHidden()

  await page.getByLabel('Ask them first').check()
  await expect(page.getByLabel('Your message')).toBeVisible()
})

test('the panel that adds an organizer fits a phone, and is accessible', async ({ page }) => {
  const name = uniqueTitle('Noor')
  const email = await aSubscriber(name)

  await page.goto(paths.organizePeople({ q: name, open: 'organizer' }))
  await page.getByLabel('Their email').fill(email)

  expect(await findings(page)).toEqual([])
})

test('an organizer who wants to delete their account is led straight to the choice of a successor', async ({
  page,
}) => {
  const [id, email] = [newId(), freshAddress('leaves')]
  await insertRows(['Person', { id, email, name: 'Noor', role: 'organizer' }])
  await signInByMail(page.request, email, 'Noor')

  await page.goto('/settings/delete')
  await page.getByRole('link', { name: 'Step down' }).click()
  await expect(page.getByLabel('Who takes over?')).toBeInViewport()

  // Other tests count this site's organizers.
  await query(`UPDATE "Person" SET role = 'member' WHERE id = $1`, id)
})
