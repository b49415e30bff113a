import { expect, it } from 'vitest'
import { paths } from '#lib/paths'
import { aMeetingIn } from '#tests/site/events/near-meeting'
import { decide } from '#tests/site/support/notes-review'
import { hrefOf, previewOf } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { aGuest } from '#tests/support/sites/event-scenes'
import { awaitMail, linkTo } from '#tests/support/sites/site'

/** An event that is over, whose organizer writes and publishes its notes. */
async function publishedNotes() {
  const page = await aPlainPage('organizer')
  const event = await aMeetingIn(-120, 'An hour ago')
  const email = await aGuest(event, 'Ana')

  await page.goto(paths.organizeNotes(event.id))
  await page.press('Start the notes')
  page.fill('Notes', '## Clocks\n\n- They drift.')
  await page.press('Save draft')
  await decide(page, 'Everyone on the web')
  return { page, event, email }
}

it('shows an organizer the thank-you before it is sent', async () => {
  const { page } = await publishedNotes()
  expect(page.text()).toContain('We’ll email the notes to 1 person at')

  await page.follow('Read the thank-you')
  expect(previewOf(page)).toMatch(/<h\d[^>]*>What we talked about</)

  await page.follow('Notes')
  expect(page.findAll('button', 'Send now')).toHaveLength(1)
})

it('leads a guest from the thank-you to a rating, a comment that only organizers read, and the next event', async () => {
  const { page: organizer, event, email } = await publishedNotes()
  await organizer.press('Send now')
  const page = await aPlainPage()
  await page.goto(linkTo(await awaitMail(page.request, email, /Thanks for coming/), '/feedback/'))

  await page.press('4 of 5')
  expect(page.text()).toContain('Your rating is saved.')
  page.fill('Anything to add?', 'More cake.')
  await page.press('Save comment')
  expect(page.text()).toContain('Your comment is saved.')
  expect(page.source).not.toContain('More cake.')

  // The field is blank now, and saving it must keep the comment.
  await page.press('Save comment')
  await organizer.goto(paths.organizeEvent(event.id))
  expect(organizer.text()).toContain('1 rating')
  await organizer.goto(paths.organizeMessages(event.id))
  expect(organizer.text()).toContain('More cake.')

  await page.press('Email me about new events')
  expect(page.text('main')).toContain(`We’ll email ${email} invitations, and sometimes news`)

  const next = hrefOf(page, 'See the next event')
  expect(page.findAll(`form[action="/api${next}/rsvps/link"]`)[0]?.querySelector('[name=email]')).toHaveProperty(
    'value',
    email,
  )
  await page.press('Email me my link')
  expect(page.text('#rsvp')).toContain('Check your email')
})
