import { type APIRequestContext, expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { awaitSeatMail, saveSeat } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { aGuest } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linksOf, signInByApi } from '#tests/support/sites/site'

/** Saves or sends a message to the one guest of a new event. */
async function aMessage(organizer: APIRequestContext, action: 'save' | 'send') {
  const [event, id] = [await aMeeting('Mugs'), newId()]
  const guest = await aGuest(event, 'Gus')
  const message = { action, subject: 'Bring a mug', markdown: 'There’s **no** dishwasher.', going: true }

  await signInByApi(organizer, 'organizer')
  await post(organizer, `/api/organize/events/${event.id}/messages/${id}`, message)
  return { event, id, guest }
}

test('Schedule schedules an edited message, and Back shows no earlier state of it', async ({ page }) => {
  const { event, id } = await aMessage(page.request, 'save')
  const preview = page.frameLocator('iframe[title="Preview of the email"]')
  const scheduled = page.getByText('This message is scheduled.')
  await page.goto(paths.organizeMessages(event.id))
  await page.locator(`a[href="${paths.organizeMessage(event.id, id)}"]`).click()

  await page.getByLabel('Message', { exact: true }).fill('There’s **no** dishwasher. Really.')
  await page.getByLabel(/^Time/).fill('08:15')
  await page.getByLabel('Date').fill('2099-01-18')
  await page.getByRole('button', { name: 'Schedule for January 18, 2099' }).click()
  await expect(scheduled).toBeVisible()
  await expect(preview.getByText('Really.').last()).toBeVisible()

  await page.getByRole('button', { name: 'Change or stop it' }).click()
  await expect(page.getByLabel(/^Time/)).toHaveValue('08:15')
  await page.goBack()
  await expect(page.getByRole('listitem').filter({ hasText: 'Bring a mug' })).toContainText('Draft')
  await page.goForward()
  await expect(page.getByLabel(/^Time/)).toHaveValue('08:15')
  await expect(scheduled).toBeHidden()

  await page.getByLabel('Date').clear()
  await page.getByLabel(/^Time/).clear()
  await expect(page.getByRole('button', { name: 'Send to 1 person now' })).toBeVisible()
  await page.getByRole('checkbox', { name: /waitlist/ }).check()
  await page.getByRole('button', { name: 'Send now' }).click()
  await expect(page.getByText('Your message is on its way.')).toBeVisible()
  await page.goBack()
  await expect(page.getByRole('listitem').filter({ hasText: 'Bring a mug' })).not.toContainText('Draft')
})

test('a later guest’s email leads straight to the messages on their RSVP page', async ({ page, request }) => {
  const { event, guest } = await aMessage(request, 'send')
  const later = freshAddress('lea')
  await awaitMail(request, guest, /Bring a mug/)
  await saveSeat(page.request, event.slug, later)

  const link = linksOf(await awaitSeatMail(request, later)).find((url) => url.endsWith('#messages'))
  await page.goto(link ?? 'no link to the messages')

  const messages = page.getByRole('region', { name: 'From the organizers' })
  await expect(messages.getByText('There’s no dishwasher.')).toBeInViewport()
})
