import { expect } from '@playwright/test'
import { choosePhase } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { openBoardAsGuest } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test('a moderator hides a topic from everyone but its author, and restores it, also on a closed board', async ({
  browser,
}) => {
  const [organizer, author, reader] = await Promise.all(
    [1, 2, 3].map(async () => (await browser.newContext()).newPage()),
  )
  if (!organizer || !author || !reader) throw new Error('three pages')
  await signInAs(organizer, 'organizer')
  const { id, slug } = await aMeeting('A meeting to be kept clean')
  for (const page of [organizer, author, reader]) {
    await page.goto(`/events/${slug}/board`)
    await expect(page.locator('.connection.on')).toBeVisible()
  }
  await openBoardAsGuest(author, { id, slug }, 'Ada')
  await expect(author.getByText('3 votes left')).toBeVisible()
  await author.getByLabel('What should we talk about?').first().fill('A rude word')
  await author.getByRole('button', { name: 'Propose', exact: true }).first().click()
  await expect(reader.getByRole('heading', { name: 'A rude word' })).toBeVisible()

  const more = organizer.getByRole('button', { name: 'More for A rude word' })
  await more.click()
  await organizer.getByRole('button', { name: 'Hide A rude word' }).click()
  await expect(reader.getByRole('heading', { name: 'Hidden by a moderator' })).toBeVisible()
  await expect(reader.getByText('A rude word', { exact: true })).toHaveCount(0)
  await expect(
    author.getByText(/A moderator hid this. Only you and the moderators can see it: A rude word/),
  ).toBeVisible()
  await expect(organizer.getByRole('heading', { name: 'A rude word' })).toBeVisible()
  await more.press('Enter')
  await organizer.getByRole('button', { name: 'Restore A rude word' }).press('Enter')
  await expect(more, 'the keyboard keeps its place').toBeFocused()
  await expect(reader.getByRole('heading', { name: 'A rude word' })).toBeVisible()

  await choosePhase(organizer, 'Closing round…')
  await organizer.getByRole('button', { name: 'Start closing round' }).click()
  await expect(reader.getByRole('heading', { name: 'This board is closed.' })).toBeVisible()
  for (const page of [organizer, reader]) await page.getByText('All topics and notes').click()
  await more.click()
  await organizer.getByRole('button', { name: 'Hide A rude word' }).click()
  await expect(reader.getByRole('heading', { name: 'Hidden by a moderator' })).toBeVisible()
  expect(await (await reader.request.get(`/events/${slug}`)).text()).not.toContain('A rude word')
  for (const page of [organizer, author, reader]) await page.context().close()
})
