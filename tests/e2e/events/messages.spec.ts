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

test('a change after the preview is saved instead of sent, and a typed time stays for the schedule', async ({
  page,
}) => {
  const { event, id } = await aMessage(page.request, 'save')
  const preview = page.frameLocator('iframe[title="Preview of the email"]')
  await page.goto(paths.organizeMessage(event.id, id))

  await page.getByLabel('Message', { exact: true }).fill('There’s **no** dishwasher. Really.')
  await page.getByLabel(/^Time/).fill('08:15')
  await page.getByRole('button', { name: 'Send to 1 person now' }).click()
  await expect(page.getByText('Saved, but not sent yet.')).toBeVisible()
  await expect(preview.getByText('Really.').last()).toBeVisible()
  await expect(page.getByLabel(/^Time/)).toHaveValue('08:15')

  await page.getByLabel('Date').fill('2099-01-18')
  await page.getByRole('button', { name: 'Schedule for January 18, 2099' }).click()
  await expect(page.getByText('This message is scheduled.')).toBeVisible()

  await page.getByRole('button', { name: 'Change or stop it' }).click()
  await page.getByLabel('Date').clear()
  await expect(page.getByRole('button', { name: 'Send to 1 person now' })).toBeVisible()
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
