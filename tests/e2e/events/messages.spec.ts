import { expect } from '@playwright/test'
import sharp from 'sharp'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { awaitSeatMail, saveSeat } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, linksOf, mailsTo, type SentMail, signInAs } from '#tests/support/sites/site'

test('an organizer writes to guests: preview, a post, to themselves first, later, stopped, sent', async ({
  baseURL,
  page,
  request,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting(`Mugs ${newId().slice(0, 6)}`)
  const guest = freshAddress('gus')
  const add = { action: 'add', name: 'Gus', email: guest }
  expect((await page.request.post(`/api/organize/events/${id}/guests`, { data: add })).status()).toBe(200)
  const subject = `Bring a mug ${newId().slice(0, 6)}`
  const got = async () => (await mailsTo(request, guest)).filter((mail) => mail.subject === subject).length

  await page.goto(`/organize/events/${id}/messages`)
  await page.getByRole('switch', { name: 'An hour before', checked: true }).click()
  await expect(page.getByRole('switch', { name: 'An hour before' })).not.toBeChecked()
  await page.getByRole('link', { name: 'Write to guests' }).click()
  await expect(page.getByLabel('People with a seat (1)')).toBeChecked()
  await page.getByLabel('Subject').fill(subject)
  await page.getByLabel('Message', { exact: true }).fill('There’s **no** dishwasher.')
  await page.getByRole('button', { name: 'Save and preview' }).click()
  await expect(page.getByText('Saved.')).toBeVisible()
  const preview = page.frameLocator('iframe[title="Preview of the email"]')
  await expect(preview.getByText('no', { exact: true })).toBeVisible()

  await expect(page.getByLabel('Text of the post')).toBeHidden()
  await page.getByText('Post it on LinkedIn').click()
  await expect(page.getByLabel('Text of the post')).toHaveValue(`There’s no dishwasher.\n\n${baseURL}/events/${slug}`)
  const address = await page.getByAltText('The event’s title, date and time').getAttribute('src')
  const picture = await request.get(address ?? '')
  expect(picture.headers()['content-type']).toBe('image/png')
  expect(await sharp(await picture.body()).metadata()).toMatchObject({ format: 'png', width: 1200, height: 627 })

  await page.getByRole('button', { name: 'Send me a test' }).click()
  await expect(page.getByText('It’s on its way to you.')).toBeVisible()
  const sentTo = async () => {
    const mails = (await (await request.get('/api/local/mail')).json()) as SentMail[]
    return mails.filter((mail) => mail.subject === subject).length
  }
  await expect.poll(sentTo).toBe(1)
  expect(await got()).toBe(0)

  // A change after the preview is saved instead of sent, and a typed time stays.
  await page.getByLabel('Message', { exact: true }).fill('There’s **no** dishwasher. Really.')
  await page.getByLabel(/^Time/).fill('08:15')
  await page.getByRole('button', { name: 'Send to 1 person now' }).click()
  await expect(page.getByText('Saved, but not sent yet.')).toBeVisible()
  await expect(preview.getByText('Really.').last()).toBeVisible()
  await expect(page.getByLabel(/^Time/)).toHaveValue('08:15')

  await page.getByLabel('Date').fill('2099-01-18')
  const schedule = async () => {
    await page.getByRole('button', { name: 'Schedule for January 18, 2099' }).click()
    await expect(page.getByText('This message is scheduled.')).toBeVisible()
  }
  await schedule()
  await page.getByRole('button', { name: 'Change or stop it' }).click()
  await expect(page.getByText('Stopped. It’s a draft again.')).toBeVisible()
  await schedule()

  await page.goto(`/organize/events/${id}/cancel`)
  await page.getByLabel('Reason').fill('The kitchen is closed.')
  await page.getByRole('button', { name: 'Cancel event' }).click()
  await expect(page.getByText('Your scheduled messages are drafts again.')).toBeVisible()
  await awaitMail(request, guest, /^Canceled/)

  await page.goto(`/organize/events/${id}/messages`)
  await expect(page.getByRole('listitem').filter({ hasText: subject })).toContainText('Draft')
  await page.getByRole('link', { name: subject }).click()
  await page.getByLabel('Date').clear()
  await page.getByLabel(/^Time/).clear()
  await page.getByRole('button', { name: 'Send to 1 person now' }).click()
  await expect(page.getByText('Your message is on its way.')).toBeVisible()
  await expect.poll(got).toBe(1)
  await expect(async () => {
    await page.reload()
    await expect(page.getByText('1 sent, 0 waiting, 0 failed.')).toBeVisible({ timeout: 1_000 })
  }).toPass()
})

test('a later guest reads a message on their RSVP page, until the organizer takes it off', async ({
  page,
  browser,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting(`IDs ${newId().slice(0, 6)}`)
  const [first, later, messageId] = [freshAddress('gus'), freshAddress('lea'), newId()]
  await page.request.post(`/api/organize/events/${id}/guests`, { data: { action: 'add', name: 'Gus', email: first } })
  const message = { action: 'send', subject: 'Bring an ID', markdown: 'The **front desk** asks.', going: true }
  await page.request.post(`/api/organize/events/${id}/messages/${messageId}`, { data: message })
  await awaitMail(page.request, first, /Bring an ID/)

  const lea = await (await browser.newContext()).newPage()
  await saveSeat(lea.request, slug, later)
  const link = linksOf(await awaitSeatMail(lea.request, later)).find((url) => url.endsWith('#messages'))
  await lea.goto(link ?? 'no link to the messages')
  const messages = lea.getByRole('region', { name: 'From the organizers' })
  await expect(messages.getByText('The front desk asks.')).toBeInViewport()

  await page.goto(`/organize/events/${id}/messages/${messageId}`)
  await page.getByRole('button', { name: 'Take it off' }).click()
  await expect(page.getByText('Guests no longer see this message')).toBeVisible()
  await lea.reload()
  await expect(lea.getByText('Your seat is saved.')).toBeVisible()
  await expect(messages).toHaveCount(0)
  await lea.context().close()
})
