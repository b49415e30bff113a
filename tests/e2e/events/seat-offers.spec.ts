import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { actByLink, expectSeatSaved, saveSeat } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, linkTo, readEvent } from '#tests/support/sites/site'

test.use({ javaScriptEnabled: false })

test('a guest on the waitlist accepts a seat that is offered on the last day', async ({
  page,
  playwright,
  baseURL,
}) => {
  const [startsAt, endsAt] = [10, 11].map((hours) => new Date(Date.now() + hours * 3_600_000))
  const event = await aMeeting('A seat on offer', { startsAt, endsAt, capacity: 1 })
  // Without cookies, since Confirm signs people in.
  const fresh = () => playwright.request.newContext({ baseURL: baseURL ?? '' })
  const [one, two] = [await fresh(), await fresh()]
  const email = freshAddress('bo')
  const first = await saveSeat(one, event.slug, freshAddress('ana'))
  await saveSeat(two, event.slug, email)
  await page.goto(`/events/${event.slug}`)
  await expect(page.getByText('On the last day, we offer it by email with a deadline')).toBeVisible()
  await actByLink(one, first, 'cancel')

  await page.goto(linkTo(await awaitMail(two, email, /A seat opened up:/), '/rsvp/'))
  await expect(page.getByText('A seat opened up for you.')).toBeVisible()
  expect((await readEvent(two, event.slug)).going).toBe(0)
  await page.getByRole('button', { name: 'Accept the seat' }).click()
  await expectSeatSaved(page)
  await awaitMail(two, email, /You got a seat/)
  expect((await readEvent(two, event.slug)).going).toBe(1)
  await Promise.all([one.dispose(), two.dispose()])
})
