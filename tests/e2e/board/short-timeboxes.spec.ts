import { expect } from '@playwright/test'
import { signInAs } from '#tests/support/sites/site'
import { open, test } from './boards.ts'

test('new boards take the community’s timeboxes, and the server opens the thumb vote when one ends', async ({
  page,
  aBoard,
}) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize/settings')
  await page.getByText('New boards').click()
  await page.locator('[name=ladder]').fill('0:05')
  await page.locator('[name=extensions]').fill('0:08')
  await page.getByText('More options').click()
  await page.getByLabel('No time limit on thumb votes').check()
  await page.getByRole('button', { name: 'Save' }).first().click()
  await expect(page.getByText('Saved').first()).toBeVisible()

  const board = await aBoard('A hurried hour')
  const topicId = await board.moderate({ type: 'propose', title: 'Tea' })
  await board.setPhase('discussing')
  await board.moderate({ type: 'start-topic', topicId })
  await open(page, board.url)

  expect((await board.read()).settings).toMatchObject({ ladder: [5, 8], romanVoteSeconds: 0 })
  await expect(page.getByRole('heading', { name: 'Another 0:08?' })).toBeVisible()
})
