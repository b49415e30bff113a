import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { chooseInMore, choosePhase, openMore } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test('someone offers to introduce a topic without a connection, everyone hears of it, and they change their mind', async ({
  page,
  browser,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('Who introduces it')
  const guest = await (await browser.newContext()).newPage()
  const wall = await (await browser.newContext()).newPage()
  const joined = await guest.request.post(`/api/boards/${id}/participants`, { data: { id: newId(), name: 'Gus' } })
  expect(joined.ok()).toBe(true)
  const proposal = { id: newId(), type: 'propose', title: 'Apples', details: '', anonymous: true }
  expect((await guest.request.post(`/api/boards/${id}/commands`, { data: proposal })).ok()).toBe(true)
  await page.goto(`/events/${slug}/board`)
  await guest.goto(`/events/${slug}/board`)
  await wall.goto(`/events/${slug}/board/screen`)
  for (const one of [page, guest, wall]) await expect(one.locator('.connection.on')).toBeVisible()

  await expect(await openMore(guest, 'Apples')).toBeVisible()
  await guest.context().setOffline(true)
  await guest.getByRole('button', { name: 'Introduce Apples' }).click()
  // The menu has these words too, until the browser reports that it has closed.
  await expect(guest.getByRole('region', { name: 'Topics' }).getByText('you’ll introduce it')).toBeVisible()
  await guest.context().setOffline(false)
  await expect(page.getByText(/Gus.? will introduce it/)).toBeVisible({ timeout: 30_000 })
  await expect(await openMore(page, 'Apples')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Introduce Apples' })).toBeHidden()
  await page.keyboard.press('Escape')

  await choosePhase(page, 'Discussing')
  await expect(wall.getByText('Someone will introduce it.')).toBeVisible()
  await chooseInMore(guest, 'Apples', 'Don’t introduce Apples')
  await expect(wall.getByText('Someone will introduce it.')).toBeHidden()
  await chooseInMore(page, 'Apples', 'Introduce Apples')
  await chooseInMore(page, 'Apples', 'Start discussing Apples')
  await expect(guest.getByText(/introduced by .*\w/)).toBeVisible()
  for (const one of [guest, wall]) await one.context().close()
})
