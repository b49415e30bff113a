import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { openNotesMenu, publishFromReview } from '#tests/e2e/support/notes-draft'
import { saveSeat } from '#tests/support/browser/guest'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { awaitMail, freshAddress, linkTo, readEvent, signInAs } from '#tests/support/sites/site'

const hoursAhead = (hours: number) => new Date(Date.now() + hours * 3_600_000)

test('guests answer “Still coming?” the day before, and rate the event after it', async ({ page, request }) => {
  const event = await aMeeting('A day to go', { startsAt: hoursAhead(10), endsAt: hoursAhead(11), capacity: 20 })
  const [ana, bo] = [freshAddress('ana'), freshAddress('bo')]
  for (const email of [ana, bo]) await saveSeat(request, event.slug, email)
  const database = await siteDatabase()
  // Someone who saved a seat today gets no reminder.
  await rowsOf(
    database,
    `UPDATE "OutgoingMail" SET "createdAt" = now() - interval '9 days' WHERE recipient = ANY($1)`,
    [[ana, bo]],
  )
  await rowsOf(database, `SELECT graphile_worker.add_job('remind-guests')`)

  await page.goto(linkTo(await awaitMail(request, ana, /Still coming\?/), '/rsvp/'))
  await page.getByRole('button', { name: 'Keep my seat' }).click()
  await expect(page.getByText('Thanks for telling us. See you there.')).toBeVisible()
  await page.goto(linkTo(await awaitMail(request, bo, /Still coming\?/), '/rsvp/'))
  await expect(page.getByRole('heading', { name: 'Still coming?' })).toBeVisible()
  expect((await readEvent(request, event.slug)).going).toBe(2)
  await page.getByRole('button', { name: 'Release my seat' }).click()
  await expect(page.getByRole('heading', { name: 'Still coming?' })).toBeHidden()
  expect((await readEvent(request, event.slug)).going).toBe(1)

  const over = [event.id, hoursAhead(-2), hoursAhead(-1)]
  await rowsOf(database, 'UPDATE "Event" SET "startsAt" = $2, "endsAt" = $3 WHERE id = $1', over)
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${event.id}/notes`)
  await page.getByRole('button', { name: 'Start the notes' }).click()
  await page.getByRole('textbox', { name: 'Notes', exact: true }).fill('## Clocks\n\n- They drift.')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await expect(page.getByText('we’ll email 1 guest.').filter({ visible: true })).toBeVisible()
  await publishFromReview(page)
  await expect(page.getByText(/^We’ll email the notes to 1 person at/)).toBeVisible()
  await openNotesMenu(page)
  await page.getByRole('link', { name: 'Read the thank-you' }).click()
  await expect(page.frameLocator('iframe').getByRole('heading', { name: 'What we talked about' })).toBeVisible()
  await page.getByRole('link', { name: 'Notes', exact: true }).click()

  const editor = await page.context().newPage()
  await editor.goto(`/organize/events/${event.id}/notes?edit=1`)
  await expect(editor.getByText(/can read what you save\. We’ll email the notes to 1 person at/)).toBeVisible()
  await editor.getByRole('textbox', { name: 'Notes', exact: true }).fill('## Clocks\n\n- They drift a lot.')
  await expect(editor.getByText('Autosaved.')).toBeVisible()
  await editor.close()
  await page.getByRole('button', { name: 'Send now' }).click()
  await expect(page.getByText('Nothing was published or sent. Save or discard your changes first.')).toBeVisible()
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
  await expect(page.getByText('your changes first')).toBeHidden()
  await page.getByRole('button', { name: 'Send now' }).click()
  await expect(page.getByText('The emails are on their way.').first()).toBeVisible()
  await expect(page.getByRole('button', { name: 'Send now' })).toBeHidden()

  const thanks = await awaitMail(request, ana, /Thanks for coming/)
  await page.context().clearCookies()
  await page.goto(linkTo(thanks, '/feedback/'))
  await page.getByRole('button', { name: '4 of 5' }).click()
  await expect(page.getByText('Your rating is saved.')).toBeVisible()
  await page.getByLabel('Anything to add?').fill('More cake.')
  await page.getByRole('button', { name: 'Save comment' }).click()
  await expect(page.getByText('Your comment is saved.')).toBeVisible()
  expect(await page.content()).not.toContain('More cake.')
  // The field is blank now, and saving it must keep the comment.
  await page.getByRole('button', { name: 'Save comment' }).click()
  await page.getByRole('button', { name: 'Email me about new events' }).click()
  await expect(page.getByRole('main').getByText(/^We’ll email .* invitations, and sometimes news/)).toBeVisible()
  await expect(page.getByRole('link', { name: 'See the next event' })).toBeVisible()

  const next = (await page.getByRole('link', { name: 'See the next event' }).getAttribute('href')) ?? ''
  const asked = page.waitForResponse(`**/api${next}/rsvps/link`)
  await page.getByRole('button', { name: 'Email me my link' }).click()
  expect((await asked).request().postDataJSON()).toEqual({ email: ana, remarks: '' })
  await expect(page.locator('#rsvp')).toContainText('Check your email')

  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${event.id}`)
  await expect(page.getByText('1 rating')).toBeVisible()
  await page.goto(`/organize/events/${event.id}/messages`)
  await expect(page.getByText('More cake.')).toBeVisible()
})
