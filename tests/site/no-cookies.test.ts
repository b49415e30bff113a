import { expect, test } from 'vitest'
import { siteUrl } from '#tests/site/support/shared-site'
import { freshAddress } from '#tests/support/sites/site'

test('a browser that keeps no cookies hears that signing in needs them', async () => {
  const form = new URLSearchParams({ email: freshAddress('no-cookies') })
  const headers = { origin: siteUrl, accept: 'text/html' }
  const sent = await fetch(`${siteUrl}/api/sign-in`, { method: 'POST', redirect: 'manual', headers, body: form })
  expect(sent.status).toBe(303)
  const page = await fetch(new URL(sent.headers.get('location') ?? '', siteUrl))
  expect(await page.text()).toContain('Signing in needs cookies')
})
