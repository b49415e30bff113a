import { expect, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { phone } from '#tests/e2e/support/screen'
import { addTalks, freshTag, removeTagged } from '#tests/support/sites/library'
import { signInAs } from '#tests/support/sites/site'

const bar = (page: Page) => page.getByRole('region', { name: 'Selected entries' })
const all = (page: Page, count: number) => page.getByRole('checkbox', { name: `Select all ${count}` })
const secondRow = (page: Page) => page.getByRole('checkbox', { name: 'Select Kettle 2', exact: true })

/** Opens Organize's list of so many new talks, and returns their tag. */
async function openTalks(page: Page, count: number): Promise<string> {
  const tag = freshTag()
  await addTalks(tag, 1, count)
  await signInAs(page, 'organizer')
  await page.goto(`/organize/library?tag=${tag}&unlinked=on`)
  return tag
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('on a phone, the menus have a button, and its results are on the first screen', async ({ page }) => {
    await page.setViewportSize(phone)
    await page.goto('/resources')
    await page.getByLabel('Type').selectOption('Papers')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page).toHaveURL(/kind=paper/)
    await expect(page.getByRole('main').getByRole('heading', { level: 3 }).first()).toBeInViewport({ ratio: 1 })
  })

  test('a selection shows its bar, and the question before deleting can be canceled', async ({ page }) => {
    const tag = await openTalks(page, 3)
    await expect(bar(page)).toBeHidden()

    await all(page, 3).check()
    // A row's box couldn't take it out of “all”.
    await expect(secondRow(page)).toBeHidden()
    await bar(page).getByRole('button', { name: 'Delete' }).click()
    await page.getByRole('alertdialog').getByRole('button', { name: 'Cancel' }).click()
    await expect(page.getByRole('alertdialog')).toBeHidden()
    await removeTagged(tag)
  })
})

test('a menu leads from the first page to the plain list at once, and keeps the focus', async ({ page }) => {
  const main = page.getByRole('main')
  const startHere = main.getByRole('region', { name: 'Start here' })
  await page.goto('/resources')
  await expect(startHere).toBeVisible()
  await expect(main.getByRole('button', { name: 'Apply' })).toBeHidden()

  await main.getByLabel('Type').focus()
  await main.getByLabel('Type').selectOption('Books')
  await expect(page).toHaveURL('/resources?kind=book')
  await expect(startHere).toHaveCount(0)
  await expect(main.getByLabel('Type')).toBeFocused()
  await page.goBack()
  await expect(startHere).toBeVisible()
  await expect(main.getByLabel('Type')).toHaveValue('')
})

test('selected entries are tagged, retyped and deleted in their list', async ({ page }) => {
  const tag = await openTalks(page, 3)
  const question = page.getByRole('alertdialog')
  const askToDelete = () => bar(page).getByRole('button', { name: 'Delete' }).click()
  await expect(bar(page)).toBeHidden()

  await test.step('all get a tag', async () => {
    await all(page, 3).check()
    await expect(secondRow(page)).toBeChecked()
    await expect(secondRow(page)).toBeVisible()
    await bar(page).getByText('Add tag').click()
    await expect(bar(page).getByRole('textbox', { name: 'Tags' })).toBeFocused()
    await page.keyboard.insertText(`${tag}-tea`)
    await page.keyboard.press('Enter')
    await expect(page.getByText('3 entries changed.')).toBeVisible()
  })

  await test.step('one gets a type, once “all” is unchecked again', async () => {
    await all(page, 3).check()
    await all(page, 3).uncheck()
    await secondRow(page).check()
    await bar(page).getByText('Set type').click()
    await bar(page).getByRole('button', { name: 'Book' }).click()
    await expect(page.getByText('1 entry changed.')).toBeVisible()
  })

  await test.step('a refused deletion keeps the selection', async () => {
    await all(page, 3).check()
    await askToDelete()
    await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused()
    await addTalks(tag, 4)
    await question.getByRole('button', { name: 'Delete' }).click()
    await expect(bar(page).getByRole('alert')).toContainText('These entries just changed, so we did nothing.')
    await expect(all(page, 4)).toBeChecked()
  })

  await test.step('the question comes again after Cancel', async () => {
    await askToDelete()
    await question.getByRole('button', { name: 'Cancel' }).click()
    await expect(question).toBeHidden()
    await askToDelete()
    await question.getByRole('button', { name: 'Delete' }).click()
    await expect(page.getByText('4 entries deleted.')).toBeVisible()
    await expect(page.getByText('Nothing found.')).toBeVisible()
  })
})
