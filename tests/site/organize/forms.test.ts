import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage } from '#tests/site/support/plain-page'
import { saveSeat } from '#tests/support/browser/guest'
import { aMeeting, insertRows, query } from '#tests/support/database/dump'
import { textOf } from '#tests/support/html'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

it('lets a speaker correct an offer after a refusal, and confirm it by email', async () => {
  const page = await aPlainPage()
  const email = freshAddress('speaker')
  deleteAfterTest('Offer', email, 'email')
  await page.goto('/get-involved')
  await page.follow('Offer to speak')

  const fill = (label: string, text: string) => page.fill(label, text, page.find('main'))
  fill('What’s it about?', 'Clock skew')
  fill('What should people take away?', 'Why two clocks differ.')
  // Spaces pass the browser's validation but not the site's.
  fill('Your name', '   ')
  fill('Email', email)
  await page.press('Offer to speak')
  expect(page.text('main [role=alert]')).toContain('Your name is missing')
  expect(page.field('What’s it about?').value).toBe('Clock skew')

  fill('Your name', 'Sam Speaker')
  await page.press('Offer to speak')
  expect(page.text()).toContain('Check your email.')
  const mail = await awaitMail(page.request, email, /your offer/)
  expect(mail.text).not.toContain('Sam Speaker')

  await page.goto(linkTo(mail, '/offer/'))
  expect(page.text()).toContain('Clock skew')
  await page.press('Confirm and send')
  expect(page.text()).toContain('The organizers have it.')
})

it('lets an organizer answer an offer, which the audit log records', async () => {
  const page = await aPlainPage('organizer')
  const help = `Keeping time ${newId().slice(0, 6)}`
  await page.goto('/get-involved/volunteer')
  page.fill('What would you like to help with?', help)
  await page.press('Offer to volunteer')
  expect(page.text()).toContain('The organizers have it.')

  await page.goto('/organize/offers')
  await page.follow(/./, page.find('tr', help))
  deleteAfterTest('Offer', page.url.split('/').at(-1) ?? '')
  page.fill('Your answer', 'Gladly.')
  await page.press('Send answer')
  expect(page.text()).toContain('Your answer is on its way.')

  await page.goto('/organize/audit')
  expect(page.findAll('tr').map(textOf)).toContainEqual(expect.stringContaining('answered an offer'))
})

it('tries a waiting email at once', async () => {
  const [mailId, recipient] = [newId(), freshAddress('refused')]
  const refused = { id: mailId, kind: 'farewell', recipient, payload: {}, lastError: 'Wrong password.' }
  await insertRows(['OutgoingMail', refused])
  const job = `SELECT graphile_worker.add_job('send-mail', $1::json, job_key := $2, run_at := now() + interval '1 hour')`
  await query(job, JSON.stringify({ mailId }), mailId)
  await query('UPDATE graphile_worker._private_jobs SET attempts = 8 WHERE key = $1', mailId)

  const page = await aPlainPage('organizer')
  await page.goto('/organize/mail')
  await page.press('Try now')
  expect(page.text()).toContain('We’re trying the waiting emails now.')
  await awaitMail(page.request, recipient, /Your data is deleted/)
})

it('says where a test email went, and what to check', async () => {
  // Other files may have used up the three test emails of this hour.
  await query(`DELETE FROM "OutgoingMail" WHERE "kind" = 'test'`)
  const page = await aPlainPage('organizer')
  await page.goto('/organize/mail')
  await page.press('Send a test email')

  // The page loads itself again until the email has left.
  const reloaded = () => page.reload().then(() => page.text())
  await expect.poll(reloaded).toContain('It went to the local mailbox, so no one got it.')
  expect(page.text()).toContain('_dmarc.')
})

it('cancels an event with a reason, which its guest gets, and the audit log records', async () => {
  const [page, guest] = [await aPlainPage('organizer'), await aPlainPage()]
  const [title, email] = [`Called off ${newId().slice(0, 6)}`, freshAddress('guest')]
  const { id, slug } = await aMeeting(title)
  deleteAfterTest('Event', id)
  await saveSeat(guest.request, slug, email)

  await page.goto(`/organize/events/${id}`)
  await page.follow('Cancel event')
  page.fill('Reason', 'No room.')
  expect(page.descriptionOf('Email guests')).toContain('1 person going')
  await page.press('Cancel event')
  expect(page.text()).toContain('This event is canceled.')

  const mail = await awaitMail(page.request, email, /Canceled/)
  expect(mail.text).toContain('No room.')
  expect(mail.attachments[0]?.content).toContain('METHOD:CANCEL')

  await page.goto('/organize/audit')
  expect(page.findAll('tr', title).map(textOf)).toContainEqual(expect.stringContaining('canceled'))
})
