import { expect } from '@playwright/test'
import { bottomBar } from '#tests/e2e/support/board-page'
import { button, findings, phone } from '#tests/e2e/support/screen'
import { joinBoardAs } from '#tests/support/browser/guest'
import { open, test } from './boards.ts'

test.use({ viewport: phone })

test('a guest corrects their name, and hands the phone on', async ({ page, board }) => {
  const dialog = page.getByRole('dialog')
  async function openNameForm(name: string): Promise<void> {
    await page.getByRole('button', { name: /^People on this board/ }).click()
    await expect(dialog).toContainText(`You’re here as ${name}.`)
    await button(dialog, 'Change name').click()
  }
  await open(page, board.url)

  await test.step('a name that is too long stays whole, and a message names the limit', async () => {
    await page.getByLabel('Your name').focus()
    await page.keyboard.insertText('x'.repeat(67))
    await page.keyboard.press('Enter')
    await expect(page.locator('.field-error', { hasText: /\b60\b/ })).toBeInViewport()
    await expect(page.getByLabel('Your name')).toHaveValue('x'.repeat(67))
  })

  const typo = 'Jhon Wolfeschlegelsteinhausenbergerdorff-Featherstonehaugh'
  await joinBoardAs(page, typo)
  await openNameForm(typo)
  await dialog.getByLabel('Your name').fill(' ')
  await dialog.getByRole('button', { name: 'Save name' }).click()
  await expect(dialog).toContainText('Enter your name.')
  expect(await findings(page)).toEqual([])
  await dialog.getByLabel('Your name').fill('John')
  await dialog.getByRole('button', { name: 'Save name' }).click()

  await openNameForm('John')
  await dialog.getByRole('button', { name: 'Join as someone else' }).click()
  await expect(bottomBar(page).getByLabel('Your name')).toBeVisible()
  await page.reload()
  await joinBoardAs(page, 'Mary')
  await openNameForm('Mary')
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await expect(dialog).toBeHidden()

  const { people } = await board.read()
  expect(people.filter(({ guest }: { guest: boolean }) => guest)).toMatchObject([{ name: 'John' }, { name: 'Mary' }])
})
