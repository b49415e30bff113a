import sharp from 'sharp'
import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { flip, isFolded, isOn, previewOf } from '#tests/site/support/page-parts'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { guestWords, saveSeat } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { aGuest, aSubscriber, uniqueTitle } from '#tests/support/sites/event-scenes'
import { awaitMail, freshAddress, type SentMail } from '#tests/support/sites/site'

/** An organizer has saved a message to the one guest of an event. */
async function aSavedMessage() {
  const [page, event, subject] = [await aPlainPage('organizer'), await aMeeting('Mugs'), uniqueTitle('Bring a mug')]
  const guest = await aGuest(event, 'Gus')

  await page.goto(paths.organizeMessages(event.id))
  await page.follow('Write to guests')
  page.fill('Subject', subject)
  page.fill('Message', 'There’s **no** dishwasher.')
  await page.press('Save and preview')
  return { page, event, guest, subject }
}

async function recipientsOf(page: PlainPage, subject: string): Promise<string[]> {
  const mails = (await (await page.request.get('/api/local/mail')).json()) as SentMail[]
  return mails.filter((mail) => mail.subject === subject).map(({ to }) => to)
}

it('turns a reminder off', async () => {
  const page = await aPlainPage('organizer')
  await page.goto(paths.organizeMessages((await aMeeting('Fewer reminders')).id))
  expect(isOn(page, 'An hour before')).toBe(true)

  expect(await flip(page, 'An hour before')).toBe(false)
})

it('previews a saved message to the guests, and offers it as a post with a picture', async () => {
  const { page, event } = await aSavedMessage()
  expect(page.text()).toContain('Saved.')
  expect(page.field('People with a seat (1)').checked).toBe(true)
  expect(previewOf(page)).toMatch(/<strong[^>]*>no</)

  const text = page.field('Text of the post')
  expect(isFolded(text)).toBe(true)
  expect(text.value).toBe(`There’s no dishwasher.\n\n${siteUrl}/events/${event.slug}`)

  const address = page.find('img[alt="The event’s title, date and time"]').getAttribute('src')
  const picture = await page.request.get(address ?? '')
  expect(picture.headers()['content-type']).toBe('image/png')
  expect(await sharp(await picture.body()).metadata()).toMatchObject({ format: 'png', width: 1200, height: 627 })
})

it('sends a test only to the organizer, and then the message to the guest', async () => {
  const { page, guest, subject } = await aSavedMessage()

  await page.press('Send me a test')
  expect(page.text()).toContain('It’s on its way to you.')
  await expect.poll(() => recipientsOf(page, subject)).toHaveLength(1)
  expect(await recipientsOf(page, subject)).not.toContain(guest)

  await page.press('Send to 1 person now')
  expect(page.text()).toContain('Your message is on its way.')
  await expect.poll(() => recipientsOf(page, subject)).toContain(guest)
  await expect.poll(() => page.reload().then(() => page.text())).toContain('1 sent, 0 waiting, 0 failed.')
  expect(await recipientsOf(page, subject)).toHaveLength(2)
})

it('makes a scheduled message a draft again when it is stopped, or its event is canceled', async () => {
  const { page, event, guest, subject } = await aSavedMessage()
  const schedule = async () => {
    await page.press('Schedule for January 18, 2099')
    expect(page.text()).toContain('This message is scheduled.')
  }
  page.fill('Date', '2099-01-18')
  page.fill(/^Time/, '08:15')
  await page.press('Send to 1 person now')
  await schedule()

  await page.press('Change or stop it')
  expect(page.text()).toContain('Stopped. It’s a draft again.')
  await schedule()

  await page.goto(paths.organizeCancel(event.id))
  page.fill('Reason', 'The kitchen is closed.')
  await page.press('Cancel event')
  expect(page.text()).toContain('Your scheduled messages are drafts again.')
  await awaitMail(page.request, guest, /^Canceled/)

  await page.goto(paths.organizeMessages(event.id))
  expect(page.text('li', subject)).toContain('Draft')
  await page.follow(subject)
  page.fill('Date', '')
  page.fill(/^Time/, '')
  await page.press('Save and preview')
  await page.press('Send to 1 person now')
  await expect.poll(() => recipientsOf(page, subject)).toEqual([guest])
})

it('shows a later guest a message on their RSVP page, until the organizer takes it off', async () => {
  const { page, event, guest, subject } = await aSavedMessage()
  await page.press('Send to 1 person now')
  await awaitMail(page.request, guest, new RegExp(subject))

  const lea = await aPlainPage()
  await lea.goto(await saveSeat(lea.request, event.slug, freshAddress('lea')))
  expect(lea.text('section', 'From the organizers')).toContain('There’s no dishwasher.')

  await page.reload()
  await page.press('Take it off')
  expect(page.text()).toContain('Guests no longer see this message')
  await lea.reload()
  expect(lea.text()).toContain(guestWords.seatSaved)
  expect(lea.text()).not.toContain('From the organizers')
})

it('writes to those with a seat and to those who wait, by the link that follows an import', async () => {
  const [page, event] = [await aPlainPage('organizer'), await aMeeting('Moved', { capacity: 1 })]
  const emails = [await aGuest(event, 'Ana'), await aGuest(event, 'Bo', { status: 'waitlisted' })]

  await page.goto(paths.organizeMessageWithWaitlist(event.id, newId()))
  page.fill('Subject', 'We moved')
  page.fill('Message', 'This is our new site.')
  await page.press('Save and preview')
  await page.press('Send to 2 people now')

  for (const email of emails) await awaitMail(page.request, email, /We moved/)
})

it('writes to subscribers without an event, only after a preview', async () => {
  const [page, email] = [await aPlainPage('organizer'), await aSubscriber('Cy')]
  await page.goto(paths.organizeSubscribers())
  await page.follow('Write to subscribers')
  await page.follow('Write a message')
  page.fill('Subject', 'Summer break')
  page.fill('Message', 'See you in the fall.')
  expect(page.findAll('button', /^Send to/)).toHaveLength(0)

  await page.press('Save and preview')
  await page.press(/^Send to \d+ pe/)

  expect(page.text()).toContain('Your message is on its way.')
  expect((await awaitMail(page.request, email, /Summer break/)).text).toContain('See you in the fall.')
})
