import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { awaitMail, freshAddress, signInAs } from '#tests/support/sites/site'

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled, contextOptions: { reducedMotion: 'reduce' } })

    test('an organizer adds someone, removes them on their page, and asks someone else', async ({ page, request }) => {
      const [email, other] = [freshAddress('added'), freshAddress('asked')]
      await signInAs(page, 'organizer')
      await page.goto(paths.organizePeople())
      await page.getByRole('link', { name: 'Add someone' }).click()
      await page.getByLabel('Yes, they agreed').check()
      await page.getByLabel('Their name').fill('Zoë <b>李</b>')
      await page.getByLabel('Their email').fill(email)
      await expect(page.getByLabel('Your message')).toBeHidden()
      await page.getByRole('button', { name: 'Add them' }).click()
      await page.getByRole('row', { name: email }).getByRole('link').click()
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Zoë <b>李</b>')
      await expect(page.getByText('Personal contact')).toBeVisible()
      await page.getByRole('button', { name: 'Remove subscriber' }).click()
      await page.getByRole('button', { name: 'Remove', exact: true }).click()
      await expect(page.getByText('We keep nothing about them')).toBeVisible()

      await page.goto(paths.organizeAddPerson())
      await expect(page.getByLabel('Yes, they agreed')).not.toBeChecked()
      await page.getByLabel('Their email').fill(email)
      await page.getByLabel('Ask them first').check()
      await page.getByLabel('Your message').fill('We met on Thursday.')
      await page.getByRole('button', { name: 'Add them' }).click()
      await expect(page.getByLabel('Their email')).toHaveAccessibleDescription(/Only they can sign up again/)
      await page.getByLabel('Their email').fill(other)
      await page.getByRole('button', { name: 'Add them' }).click()
      expect((await awaitMail(request, other, /Want invitations/)).text).toContain('We met on Thursday.')
    })
  })
