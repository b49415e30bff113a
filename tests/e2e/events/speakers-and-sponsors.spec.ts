import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { publishEvent, signInAs, unfold } from '#tests/support/sites/site'

for (const javaScriptEnabled of [true, false])
  test.describe(`${javaScriptEnabled ? 'with' : 'without'} JavaScript`, () => {
    test.use({ javaScriptEnabled })

    test('an event gets a sponsor and a speaker, and a mistake loses nothing', async ({ page, request }) => {
      await signInAs(page, 'organizer')
      const { id, slug } = await publishEvent(page, `Sponsored ${javaScriptEnabled}`)
      await page.goto(`/organize/events/${id}/edit`)
      await unfold(page, 'With')
      const first = page.getByRole('group', { name: 'With 1' })
      await first.getByLabel('Name').fill('Acme & <Sons>')
      await first.getByLabel('One line').fill('Buys the coffee')
      await first.getByLabel('Website').fill('acme')
      await first.getByLabel('Portrait or logo').setInputFiles('public/icon-192.png')
      await page.getByText('Add another').first().click()
      await page.getByLabel('Name 2').fill('高橋 美咲')
      await page.getByRole('button', { name: /^Save/ }).click()
      await expect(first.getByLabel('Website')).toHaveAccessibleDescription(/Start with https/)
      await first.getByLabel('Website').fill('https://example.org/acme')
      await page.getByRole('button', { name: /^Save/ }).click()
      await expect(page).not.toHaveURL(/edit$/)

      await page.goto(paths.organizeEventCopy(id))
      await expect(page.locator('[name=with1-name]')).toHaveValue('Acme & <Sons>')
      await page.goto(paths.organizePlanNext(id))
      await expect(page.getByLabel('Title')).toHaveValue(`Sponsored ${javaScriptEnabled}`)
      await expect(page.locator('[name=with1-name]')).toHaveValue('')

      await page.goto(`/events/${slug}`)
      await expect(page.getByRole('link', { name: 'Acme & <Sons>' })).toHaveAttribute(
        'href',
        'https://example.org/acme',
      )
      const { contributor } = JSON.parse((await page.locator('script[type="application/ld+json"]').textContent()) ?? '')
      expect(contributor).toMatchObject([
        { name: 'Acme & <Sons>', description: 'Buys the coffee' },
        { name: '高橋 美咲' },
      ])
      expect((await request.get(`${contributor[0].image}?size=mail`)).headers()['content-type']).toBe('image/png')
    })
  })
