import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { expectSeatSaved, saveSeatButton } from '#tests/support/browser/guest'
import { seriesInput } from '#tests/support/community/series'
import { type ApiEvent, openRowMenu, readEvent, signInAs, unfold } from '#tests/support/sites/site'

for (const scripts of [true, false]) {
  test.describe(scripts ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled: scripts })

    test('an organizer makes a series, sees its dates first, skips one, and plans a break', async ({ page }) => {
      await signInAs(page, 'organizer')
      await page.goto('/organize/events')
      await page.getByRole('link', { name: 'New series' }).first().click()
      const title = `Tea ${newId().slice(0, 6)} #1`
      await page.getByLabel('Title').fill(title)
      await page.getByLabel('Repeats').selectOption('second')
      await page.getByRole('combobox', { name: 'Day', exact: true }).selectOption('Thursday')
      await page.getByLabel('From').fill('2098-01-01')
      await page.getByLabel('Start', { exact: true }).fill('18:00')
      await page.getByLabel('End', { exact: true }).fill('19:00')
      await page.getByLabel('Time zone').fill('America/Los_Angeles')
      await page.getByLabel('Format').selectOption('Online')
      await unfold(page, 'Series')
      await page.getByLabel('New events').selectOption('Save them as drafts')
      await page.getByRole('button', { name: 'Preview dates' }).click()
      await expect(page.getByText('Thursday, January 9, 2098')).toBeVisible()
      await expect(page.getByLabel('Title')).toHaveValue(title)

      // Dates that no one has seen are shown before they are saved.
      await page.getByRole('combobox', { name: 'Day', exact: true }).selectOption('Friday')
      await page.getByRole('button', { name: 'Create series' }).click()
      await expect(page.getByText('Friday, January 10, 2098')).toBeVisible()
      await page.getByRole('button', { name: 'Create series' }).click()
      await expect(page.getByText('Series created.')).toBeVisible()

      const dates = page.getByRole('table', { name: 'Upcoming dates' })
      await expect(dates.getByRole('link', { name: title.replace('#1', '#3') })).toBeVisible()
      await openRowMenu(dates.getByRole('row', { name: 'Feb 14, 2098' }))
      await dates.getByRole('button', { name: 'Skip February 14, 2098' }).click()
      await expect(page.getByText('There’s no event on that date.')).toBeVisible()
      await dates.getByRole('button', { name: 'Restore Friday, February 14, 2098' }).click()
      await expect(page.getByText('The event is back.')).toBeVisible()

      await page.getByLabel('Start', { exact: true }).fill('17:30')
      await expect(page.getByLabel('End', { exact: true })).toHaveValue(scripts ? '18:30' : '19:00')
      await page.getByRole('button', { name: 'Preview changes' }).click()
      await expect(page.getByText('4 events change. No one gets an email.')).toBeVisible()
      await page.getByRole('button', { name: 'Save series' }).click()
      await expect(page.getByText('Series saved.')).toBeVisible()
      await expect(dates.getByText('5:30 PM')).toHaveCount(4)

      await page.getByRole('button', { name: 'Publish all 4' }).click()
      await expect(dates.getByText('Published')).toHaveCount(4)

      const breakFold = page.locator('details', { has: page.getByLabel('Back on') })
      await breakFold.locator('summary').click()
      await breakFold.getByLabel('From').fill('2098-02-01')
      await breakFold.getByLabel('Back on').fill('2098-03-01')
      await breakFold.getByRole('button', { name: scripts ? 'Continue' : 'Take a break' }).click()
      await expect(breakFold.getByText('It skips February 14.')).toBeVisible()
      await breakFold.getByRole('button', { name: 'Take a break' }).click()
      await expect(dates.getByText('Published')).toHaveCount(3)
      await page.locator('summary', { hasText: 'Go on without the break' }).click()
      await page.getByRole('button', { name: 'Resume' }).click()
      await expect(dates.getByText('Published')).toHaveCount(4)

      await page.locator('summary', { hasText: 'End series' }).click()
      await page.getByLabel('Last day').fill('2098-01-31')
      await page.getByRole('textbox', { name: 'Reason' }).fill('We’re taking a break.')
      await page.getByRole('button', { name: 'Continue' }).click()
      await expect(page.getByText('These events are canceled:')).toContainText('February 14, 2098')
      await page.getByRole('button', { name: 'End series' }).click()
      await expect(page.getByText('until Friday, January 31, 2098')).toBeVisible()
      await expect(dates.getByText('Canceled')).toHaveCount(3)

      await page.getByRole('button', { name: 'Delete series' }).click()
      await page.getByRole('alertdialog').getByRole('button', { name: 'Delete series' }).click()
      await expect(page.getByText('Deleted.')).toBeVisible()
    })
  })
}

test('a member is counted in for a series, and has a seat at its other events too', async ({ browser }) => {
  const page = await browser.newPage({ timezoneId: 'Asia/Tokyo' })
  await signInAs(page, 'organizer')
  const name = `Regulars ${newId().slice(0, 6)}`
  const series = seriesInput({ title: `${name} #1`, from: '2097-01-01' })
  expect((await page.request.post('/api/series', { data: series })).status()).toBe(200)
  const { events } = (await (await page.request.get('/api/events')).json()) as { events: ApiEvent[] }
  const slugOf = (number: number) => events.find(({ title }) => title === `${name} #${number}`)?.slug ?? ''

  await signInAs(page, 'member')
  await page.goto(`/events/${slugOf(1)}`)
  await page.getByLabel('Count me in by default').check()
  await saveSeatButton(page).click()
  await expect(page.getByText('You’re counted in for every event of this series.')).toBeVisible()
  await expect.poll(async () => (await readEvent(page.request, slugOf(3))).going).toBe(1)
  await page.goto(`/events/${slugOf(3)}`)
  await expectSeatSaved(page)

  await page.getByRole('link', { name: 'Change that' }).click()
  const countedIn = page.getByRole('switch', { name: `Count me in by default for ${name}` })
  await expect(countedIn).toBeChecked()
  // The sample's series is the second one.
  await page.getByRole('button', { name: `Stop emails about ${name}` }).click()
  await expect(countedIn).not.toBeChecked()
  await page
    .locator('form', { hasText: `You stopped emails about ${name}` })
    .getByRole('button', { name: 'Undo' })
    .click()
  await expect(countedIn).toBeChecked()
  await countedIn.click()
  await expect(countedIn).not.toBeChecked()

  await signInAs(page, 'organizer')
  await page.goto('/organize/events')
  await page.getByRole('link', { name, exact: true }).click()
  await page.getByLabel('Start', { exact: true }).fill('05:00')
  await page.getByRole('button', { name: 'Preview changes' }).click()
  await expect(page.getByText('When that is for your guests:')).toBeVisible()
  // Clocks change between the dates, so there are two starts.
  await expect(page.getByText(/ for 1 guest\./).first()).toBeVisible()
})
