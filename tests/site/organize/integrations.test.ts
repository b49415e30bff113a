import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { aPlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'

it('shows a program’s token once, and cuts the program off when it is revoked', async () => {
  const page = await aPlainPage('organizer')
  const name = `Planner ${newId().slice(0, 6)}`
  await page.goto('/organize/integrations')
  page.fill('New token', name)
  await page.press('Create token')

  const headers = { authorization: `Bearer ${page.field('New access token').value}` }
  const statusForProgram = async () => (await fetch(`${siteUrl}/api/organize/subscribers`, { headers })).status
  expect(await statusForProgram()).toBe(200)

  await page.goto('/organize/integrations')
  expect(page.findAll('textarea', 'New access token')).toHaveLength(0)
  expect(page.text('tr', name)).not.toContain('Never')

  await page.confirm(`Revoke ${name}`)
  expect(page.text()).toContain('Programs can’t use that token anymore.')
  expect(await statusForProgram()).toBe(401)
})

it('refuses a webhook whose address isn’t public', async () => {
  const page = await aPlainPage('organizer')
  const address = `${siteUrl}/hook`
  await page.goto('/organize/integrations')
  const format = page.field('Format')
  expect(page.find('option', 'Slack or Discord', format).getAttribute('value')).toBe(format.value)
  expect(page.field('Invitation sent').checked).toBe(true)

  page.fill('New webhook', address)
  await page.press('Add webhook')
  expect(page.text()).toContain('This address isn’t on the public internet.')
  expect(page.field('New webhook').value).toBe(address)
})

it('gives a member a calendar of their own, whose address they can replace', async () => {
  const page = await aPlainPage('member')
  const address = () => page.field('Calendar address').value
  await page.goto('/settings')
  const old = address()
  expect(await (await page.request.get(old)).text()).toContain('BEGIN:VCALENDAR')

  await page.press('Replace address')
  expect((await page.request.get(old)).status()).toBe(404)
  expect((await page.request.get(address())).status()).toBe(200)
})

it('offers a visitor the calendar to subscribe to on the events page', async () => {
  const page = await aPlainPage()
  await page.goto('/events')
  const fold = page.find('details', 'Add all to my calendar')
  expect(page.find('a', 'Apple and other apps', fold).getAttribute('href')).toMatch(/^webcal:/)

  const feed = await page.request.get(page.field('Calendar address', fold).value)
  expect(feed.headers()['content-type']).toContain('text/calendar')
})
