import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { bottomBar, chooseInMenu, choosePhase, openMore } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

const titles = (page: Page, list: string) => page.locator(`[data-home~="list-${list}"] .topic-title`)

test('a moderator configures the vote, people stack votes by keyboard, and topics are sorted, merged and parked', async ({
  page,
  browser,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('All about votes')
  const guest = await (await browser.newContext()).newPage()
  const post = async (path: string, data: object) =>
    expect((await guest.request.post(`/api/boards/${id}/${path}`, { data })).ok()).toBe(true)
  await post('participants', { id: newId(), name: 'Gus' })
  for (const title of ['Apples', 'Berries', 'Cherries'])
    await post('commands', { id: newId(), type: 'propose', title, details: '' })
  for (const one of [page, guest]) {
    await one.goto(`/events/${slug}/board`)
    await expect(one.locator('.connection.on')).toBeVisible()
  }

  await chooseInMenu(page, 'Settings…')
  await page.getByLabel('Votes per person').fill('4')
  await page.getByText('More options').click()
  await page.getByLabel('People can put several votes on one topic').check()
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await expect(bottomBar(guest).getByText('4 votes left')).toBeVisible()

  await guest.getByRole('button', { name: 'Vote for Cherries' }).click()
  await expect(page.getByRole('img', { name: '1 vote', exact: true })).toBeVisible()
  await chooseInMenu(page, 'Reset votes…')
  await page.getByRole('button', { name: 'Reset votes', exact: true }).click()
  await expect(guest.getByText('1 earlier vote')).toBeVisible()
  await page.getByRole('button', { name: 'Start voting' }).click()
  await expect(bottomBar(guest).getByText('4 votes left')).toBeVisible()
  await chooseInMenu(page, 'Set a timer…')
  await expect(page.getByRole('heading', { name: 'Set a timer' })).toBeFocused()
  await page.getByRole('button', { name: '2 min' }).click()
  await expect(page.getByRole('button', { name: 'Menu' })).toBeFocused()
  await expect(bottomBar(guest).locator('.time-left')).toBeVisible()

  await guest.locator('#list-open').focus()
  for (const key of ['j', 'v', 'v']) await guest.keyboard.press(key)
  await expect(guest.getByRole('button', { name: 'Take back one of your 2 votes for Apples' })).toBeVisible()
  await guest.keyboard.press('v')
  await expect(bottomBar(guest).getByText('1 vote left')).toBeVisible()
  await guest.keyboard.press('Shift+V')
  await expect(bottomBar(guest).getByText('2 votes left')).toBeVisible()
  await guest.keyboard.press('d')
  await expect(page.getByText('1 of 2 done')).toBeVisible()

  await chooseInMenu(page, 'Settings…')
  await page.getByLabel('Votes per person').fill('1')
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByLabel('Votes per person')).toHaveAttribute('aria-invalid', 'true')
  await expect(page.getByLabel('Votes per person')).toBeFocused()
  await expect(page.getByText('Someone has used more votes than that.').last()).toBeVisible()
  await page.keyboard.press('Escape')
  await chooseInMenu(page, 'Enter paper votes…')
  await page.getByRole('button', { name: 'Add a vote for Berries' }).click()
  await page.getByRole('button', { name: 'Add a person' }).click()
  await expect(page.getByLabel('People voting on paper')).toHaveText('2')
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click()
  await expect(page.getByText('1 on paper')).toBeVisible()

  // Unlike the bar's button, this starts no topic.
  await choosePhase(page, 'Discussing')
  await expect(titles(guest, 'open')).toHaveText(['Apples', 'Berries', 'Cherries'])
  // The cards move when the discussion starts, which would end a drag.
  await expect(page.getByRole('heading', { name: 'To discuss' })).toBeVisible()
  await titles(page, 'open').last().dragTo(titles(page, 'open').first())
  await expect(titles(guest, 'open')).toHaveText(['Cherries', 'Apples', 'Berries'])
  const berries = page.getByRole('heading', { name: 'Berries' })
  for (const key of ['m', 'ArrowUp']) await berries.press(key)
  await expect(titles(guest, 'open')).toHaveText(['Cherries', 'Berries', 'Apples'])
  await expect(berries).toBeFocused()
  await expect(page.locator('[role=status][aria-live]')).toContainText(/Berries.* is now 2 of 3\./)

  await expect(page.getByText('2 votes by guests')).toHaveCount(0)
  await openMore(page, 'Apples')
  await expect(page.getByText('2 votes by guests')).toBeVisible()
  await page.getByRole('button', { name: 'Merge Apples with another topic' }).click()
  await page.getByRole('radio', { name: /Berries/ }).check()
  await page.getByRole('button', { name: 'Merge', exact: true }).click()
  await expect(berries).toBeFocused()
  await expect(guest.getByRole('list', { name: 'Merged into this topic' })).toContainText('Apples')
  await expect(guest.getByRole('img', { name: '3 votes, 2 are yours' })).toBeVisible()
  await openMore(page, 'Cherries')
  await page.getByRole('button', { name: 'Park Cherries' }).click()
  await expect(titles(guest, 'parked')).toHaveText(['Cherries'])

  await choosePhase(page, 'Closing round…')
  await page.getByRole('button', { name: 'Start closing round' }).click()
  await expect(guest.getByText('Your votes: 2')).toBeVisible()
  await expect(guest.locator('.receipt li')).toHaveText(['Berries 2 votes'])
  await guest.context().close()
})

test('cards slide when their order changes, but not when the page shifts', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('Slides')
  const command = async (data: object) =>
    expect((await page.request.post(`/api/boards/${id}/commands`, { data: { id: newId(), ...data } })).ok()).toBe(true)
  const last = newId()
  for (const title of ['Apples', 'Berries']) await command({ type: 'propose', title })
  await page.goto(`/events/${slug}/board`)
  await expect(page.locator('.connection.on')).toBeVisible()
  await page.evaluate(() => {
    const seen = Object.assign(globalThis, { slid: [] as string[] })
    const { animate } = Element.prototype
    Element.prototype.animate = function (...how) {
      if (this.matches('li.topic')) seen.slid.push(this.querySelector('h3')?.textContent ?? '')
      return animate.apply(this, how)
    }
  })
  const slid = () => page.evaluate(() => (globalThis as unknown as { slid: string[] }).slid)
  // As a notice would that appears with the next change.
  await page.locator('.board-top').evaluate((top) => Object.assign(top.style, { display: 'block', height: '90px' }))
  await command({ id: last, type: 'propose', title: 'Cherries' })
  await expect(titles(page, 'open')).toHaveText(['Apples', 'Berries', 'Cherries'])
  expect(await slid()).toEqual([])
  const first = await page.locator('li.topic h3').first().getAttribute('id')
  await command({ type: 'move-topic', topicId: last, beforeId: first?.replace('topic-', '') })
  await expect(titles(page, 'open')).toHaveText(['Cherries', 'Apples', 'Berries'])
  expect((await slid()).toSorted()).toEqual(['Apples', 'Berries', 'Cherries'])
})
