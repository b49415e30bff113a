import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aTalkOffer, uniqueTitle } from '#tests/support/sites/event-scenes'
import { freshAddress, signInAs, signInByMail } from '#tests/support/sites/site'

test('two organizers publish a wanted topic, and the second keeps their text', async ({ page, context, request }) => {
  const [topic, email] = [uniqueTitle('Zab'), freshAddress('leo')]
  await signInByMail(request, email, 'Leo')
  const offer = paths.organizeOffer(await aTalkOffer(request, { side: 'learn', topic, name: 'Leo', email }))
  await signInAs(page, 'organizer')
  await page.goto(offer)
  await page.getByLabel('Topic', { exact: true }).fill(`${topic} for everyone`)

  const other = await context.newPage()
  await other.goto(offer)
  await other.getByRole('button', { name: 'Publish topic' }).click()
  await expect(other.getByRole('button', { name: 'Unpublish' })).toBeVisible()

  await page.getByRole('button', { name: 'Publish topic' }).click()
  await expect(page.getByRole('main').getByRole('alert')).toContainText(`published this as “${topic}”`)
  await page.getByRole('button', { name: 'Save topic' }).click()
  await expect(page.getByText('Published. Everyone can read it now.')).toBeVisible()
  expect(await (await page.request.get('/get-involved')).text()).toContain(`${topic} for everyone`)
})
