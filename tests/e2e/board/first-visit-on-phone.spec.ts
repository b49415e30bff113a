import { expect } from '@playwright/test'
import { bottomBar } from '#tests/e2e/support/board-page'
import { button } from '#tests/e2e/support/screen'
import { addNameAs } from '#tests/support/browser/guest'
import { open, test } from './boards.ts'

test.use({ viewport: { width: 390, height: 844 } })

test('a guest on a phone votes before giving a name, finds their new topic, and keeps the thumbs in sight', async ({
  page,
  aBoard,
}) => {
  const board = await aBoard('A first hour')
  const ids: string[] = []
  for (let number = 1; number <= 12; number++)
    ids.push(await board.moderate({ type: 'propose', title: `Topic ${number}` }))
  await board.setPhase('voting')
  await open(page, board.url)

  await page.getByRole('button', { name: 'Vote for Topic 12' }).click()
  await addNameAs(page, 'Gus', 'Vote')
  await expect(page.getByRole('button', { name: 'Take back your vote for Topic 12' })).toBeInViewport()
  await expect(page.getByText('2 votes left', { exact: true })).toBeVisible()

  await page.evaluate(() => scrollTo(0, 0))
  await page.getByRole('button', { name: 'Propose', exact: true }).click()
  await page.getByRole('dialog').getByLabel('What should we talk about?').fill('Far below')
  await page.getByRole('dialog').getByRole('button', { name: 'Propose', exact: true }).click()
  await expect(page.locator('.topic-added')).toBeInViewport()
  await expect(page.getByRole('heading', { name: 'Far below' })).toBeInViewport()
  await page.getByRole('button', { name: 'See it' }).click()
  await expect(page.getByRole('heading', { name: 'Far below' })).toBeFocused()
  await expect(page.getByRole('button', { name: 'See it' })).toBeHidden()

  await board.setPhase('discussing')
  await expect(page.locator('#stage')).toBeInViewport()
  await expect(page.locator('.vote')).toHaveCount(0)
  const timeboxId = await board.moderate({ type: 'start-topic', topicId: ids[0] })

  await test.step('the bell turns on alerts with one press, and then opens their settings', async () => {
    await button(page, 'Turn on alerts').click()
    await expect(page.getByRole('status')).toContainText(/Sound (and notifications are|is) on\./)
    await expect(page.getByRole('dialog')).toHaveCount(0)

    await page.reload()
    await button(page, 'Alerts').click()
    await expect(page.getByRole('checkbox', { name: 'Sound' })).toBeChecked()
    await page.keyboard.press('Escape')
  })

  await board.moderate({ type: 'end-timebox', timeboxId })
  await expect(page.locator('.thumbs').getByRole('button', { name: 'Thumb up: more time' })).toBeInViewport()
  const bar = bottomBar(page)
  await expect(bar.getByRole('button', { name: 'Thumb up: more time' })).toBeHidden()
  await page.getByRole('heading', { name: 'Far below' }).scrollIntoViewIfNeeded()
  const top = async (name: string) => (await bar.getByRole('button', { name }).boundingBox())?.y
  await expect(bar.getByRole('button', { name: 'Thumb up: more time' })).toBeVisible()
  expect(await top('Thumb up: more time')).toBeLessThan((await top('Raise hand')) ?? 0)
})
