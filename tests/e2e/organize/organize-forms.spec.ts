import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { awaitConfirmLink } from '#tests/support/browser/guest'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { awaitMail, freshAddress, linkTo, openPageMenu, signInAs } from '#tests/support/sites/site'

for (const scripts of [true, false]) {
  test.describe(scripts ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled: scripts })

    test('a speaker corrects an offer after a refusal, and confirms it by mail', async ({ page, request }) => {
      const email = freshAddress('speaker')
      await page.goto('/get-involved')
      await page.getByRole('link', { name: 'Offer to speak' }).click()
      await page.getByLabel('What’s it about?').fill('Clock skew')
      await page.getByLabel('What should people take away?').fill('Why two clocks differ.')
      // Spaces pass the browser's validation but not the site's. The other fields must keep their text.
      await page.getByLabel('Your name').fill('   ')
      await page.getByLabel('Email').fill(email)
      await page.getByRole('button', { name: 'Offer to speak' }).click()
      await expect(page.getByRole('main').getByRole('alert')).toContainText('Your name is missing')
      await expect(page.getByLabel('What’s it about?')).toHaveValue('Clock skew')
      await page.getByLabel('Your name').fill('Sam Speaker')
      await page.getByRole('button', { name: 'Offer to speak' }).click()
      await expect(page.getByText('Check your email.')).toBeVisible()
      const mail = await awaitMail(request, email, /your offer/)
      expect(mail.text).not.toContain('Sam Speaker')
      await page.goto(linkTo(mail, '/offer/'))
      await expect(page.getByText('Clock skew')).toBeVisible()
      await page.getByRole('button', { name: 'Confirm and send' }).click()
      await expect(page.getByText('The organizers have it.')).toBeVisible()
    })
  })
}

test('an organizer answers an offer, sends a test mail, cancels an event, and sees all in the audit log', async ({
  page,
  request,
}) => {
  await signInAs(page, 'organizer')
  await page.goto('/get-involved/volunteer')
  const help = `Keeping time ${newId().slice(0, 6)}`
  await page.getByLabel('What would you like to help with?').fill(help)
  await page.getByRole('button', { name: 'Offer to volunteer' }).click()
  await expect(page.getByText('The organizers have it.')).toBeVisible()
  await page.goto('/organize/offers')
  await page.getByRole('row').filter({ hasText: help }).getByRole('link').click()
  await page.getByLabel('Your answer').fill('Gladly.')
  await page.getByRole('button', { name: 'Send answer' }).click()
  await expect(page.getByText('Your answer is on its way.')).toBeVisible()

  const [database, mailId, recipient] = [await siteDatabase(), newId(), freshAddress('refused')]
  const refused = { id: mailId, kind: 'farewell', recipient, payload: {}, lastError: 'Wrong password.' }
  await rowsOf(database, ...insertion('OutgoingMail', refused))
  const job = `SELECT graphile_worker.add_job('send-mail', $1::json, job_key := $2, run_at := now() + interval '1 hour')`
  await rowsOf(database, job, [JSON.stringify({ mailId }), mailId])
  await rowsOf(database, 'UPDATE graphile_worker._private_jobs SET attempts = 8 WHERE key = $1', [mailId])
  await page.goto('/organize/mail')
  await page.getByRole('button', { name: 'Try now' }).click()
  await expect(page.getByText('We’re trying the waiting emails now.')).toBeVisible()
  await awaitMail(request, recipient, /Your data is deleted/)
  await page.getByRole('button', { name: 'Send a test email' }).click()
  await expect(page.getByText('It went to the local mailbox, so no one got it.')).toBeVisible()
  await expect(page.getByText('_dmarc.', { exact: false }).first()).toBeVisible()

  const title = `Called off ${newId().slice(0, 6)}`
  const { id, slug } = await aMeeting(title)
  const guest = freshAddress('guest')
  await request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Gus', email: guest } })
  const confirm = await awaitConfirmLink(request, guest)
  const token = new URL(confirm).pathname.split('/').pop()
  await request.post(`/api/rsvps/${token}`, { data: { action: 'confirm', name: 'Gus' } })
  await page.goto(`/organize/events/${id}`)
  await openPageMenu(page)
  await page.getByRole('link', { name: 'Cancel event' }).click()
  await page.getByLabel('Reason').fill('No room.')
  await expect(page.getByLabel('Email guests')).toHaveAccessibleDescription(/1 person going/)
  await page.getByRole('button', { name: 'Cancel event' }).click()
  await expect(page.getByText('This event is canceled.')).toBeVisible()
  const mail = await awaitMail(request, guest, /Canceled/)
  expect(mail.text).toContain('No room.')
  expect(mail.attachments[0]?.content).toContain('METHOD:CANCEL')

  await page.goto('/organize/audit')
  await expect(page.getByRole('row').filter({ hasText: title }).filter({ hasText: 'canceled' })).toBeVisible()
  await expect(page.getByRole('row').filter({ hasText: 'answered an offer' }).first()).toBeVisible()
})
