import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { expectSeatSaved, guestWords } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

for (const scripts of [true, false]) {
  test.describe(scripts ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled: scripts })

    test('a signed-in member saves a seat with one click, gives it back, and undoes that', async ({ page }) => {
      const { slug } = await aMeeting('One click')
      await signInAs(page, 'member')
      // Opened at a fragment: the navigation after the click must not be mistaken for a jump within the page.
      await page.goto(`/events/${slug}#rsvp`)
      for (const button of [guestWords.saveSeat, 'Undo']) {
        await page.getByRole('button', { name: button }).click()
        await expectSeatSaved(page)
        await page.getByRole('button', { name: 'I can’t make it' }).click()
        await page.getByRole('button', { name: 'Give up my seat' }).click()
        await expect(page.getByText('Undo to get your seat back.')).toBeVisible()
      }
    })
  })
}
