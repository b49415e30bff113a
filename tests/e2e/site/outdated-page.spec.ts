import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { actByLink, expectSeatSaved, saveSeat, saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { freshAddress, signInAs } from '#tests/support/sites/site'

test('a restored RSVP page shows that the seat was given up since', async ({ page, request }) => {
  const { slug } = await aMeeting('Back again')
  const link = await saveSeat(request, slug, freshAddress('back'))
  await page.goto(link)
  await expectSeatSaved(page)
  await actByLink(request, link, 'cancel')

  // Playwright turns the back/forward cache off, so send its event.
  await page.evaluate(() => dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })))
  await expect(page.getByText('You canceled your RSVP')).toBeVisible()
})

test('Try again loads the page anew, also if nothing was typed', async ({ page }) => {
  const { slug } = await aMeeting('Upgraded meanwhile')
  await signInAs(page, 'member')
  await page.goto(`/events/${slug}`)
  await page.route(`**/events/${slug}`, (route) =>
    route.request().method() === 'POST' ? route.fulfill({ status: 409, body: 'No such form' }) : route.continue(),
  )
  await saveSeatButton(page).click()

  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Try again' }).click()])
  await expect(saveSeatButton(page)).toBeVisible()
})
