import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'

it('keeps a report through a wrong address, and takes it without one', async () => {
  const page = await aPlainPage()
  await page.goto('/conduct')

  page.fill('What happened', 'x')
  page.fill('Email', 'nobody@nowhere')
  await page.press('Send report')
  expect(page.text()).toContain('That doesn’t look like an email address.')
  expect(page.field('What happened').value).toBe('x')

  page.fill('Email', '')
  await page.press('Send report')
  expect(page.text()).toContain('The organizers have your report.')
})
