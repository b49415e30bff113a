import { expect } from '@playwright/test'
import { answerField, bottomBar, choosePhase } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { axeFindings } from '#tests/support/browser/looks'

test('the practice board leads to a thumb vote, its wall and the finished notes', async ({ page }) => {
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click()
  await page.clock.install()
  await page.goto('/practice')
  await press('Start voting')
  await press('Start the discussion')
  await expect(page.getByText(/^Discussing now/)).toBeVisible()
  const title = (await page.locator('#stage').textContent()) ?? ''

  await press('Share')
  await press('Show the big screen')
  await expect(page.locator('.wall-topic')).toContainText(title)
  await expect(page.locator('.wall')).toHaveCSS('overflow', 'hidden')
  await page.clock.runFor(20_000)
  await expect(page.getByText('Vote on another 1 minute.')).toBeVisible()
  expect(await axeFindings(page)).toEqual([])
  await press('Back to the board')
  await expect(page.getByRole('main')).toBeFocused()
  await expect(page.locator('#stage')).toHaveText(title)

  // The simulated people write notes too, so these don't pass as private.
  await expect(page.locator('.note-readers')).toHaveText('Just for practice')
  await page.getByLabel(`Add a note to ${title}`).fill('Bring more coffee')
  await page.keyboard.press('Enter')

  await page.clock.runFor(1_000)
  await bottomBar(page).locator('.next-step').click()
  await answerField(page).click()
  expect(await axeFindings(page)).toEqual([])
  await page.keyboard.type('Decaf works too\n')
  await press('Share')
  await press('Show the big screen')
  await expect(page.locator('.wall-answer')).toHaveText('Decaf works too')
  await press('Back to the board')

  await choosePhase(page, 'Closing round…')
  await press('Start closing round')
  const notes = page.getByRole('region', { name: 'Your notes are ready.' })
  await expect(notes.getByRole('heading', { name: 'Your notes are ready.' })).toBeInViewport()
  await expect(notes.getByRole('heading', { name: title })).toBeVisible()
  await expect(notes).toContainText('Bring more coffee')
  await expect(notes.locator('.notes-topic .notes-takeaways').first()).toContainText('Decaf works too')
  await expect(notes.getByRole('link')).toHaveText(['See upcoming events'])
  expect(await axeFindings(page)).toEqual([])
})
