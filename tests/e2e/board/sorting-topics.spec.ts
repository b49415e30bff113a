import { expect, type Page } from '@playwright/test'
import { openAs, test } from './boards.ts'

const titles = (page: Page) => page.locator('[data-home~="list-open"] .topic-title')

test('a moderator sorts the topics, and their cards slide', async ({ page, aBoard }) => {
  const board = await aBoard('Slides')
  const firstId = await board.moderate({ type: 'propose', title: 'Apples' })
  await board.moderate({ type: 'propose', title: 'Berries' })
  await openAs('moderator', page, board)
  const savedOrder = async () => (await board.read()).topics.map(({ title }: { title: string }) => title)

  await test.step('cards slide when their order changes, but not when the page shifts', async () => {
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
    const topicId = await board.moderate({ type: 'propose', title: 'Cherries' })
    await expect(titles(page)).toHaveText(['Apples', 'Berries', 'Cherries'])
    expect(await slid()).toEqual([])
    await board.moderate({ type: 'move-topic', topicId, beforeId: firstId })
    await expect(titles(page)).toHaveText(['Cherries', 'Apples', 'Berries'])
    expect((await slid()).toSorted()).toEqual(['Apples', 'Berries', 'Cherries'])
  })

  await board.setPhase('discussing')
  // The cards move when the discussion starts, which would end a drag.
  await expect(page.getByRole('heading', { name: 'To discuss' })).toBeVisible()

  await test.step('by dragging', async () => {
    await expect(titles(page)).toHaveText(['Cherries', 'Apples', 'Berries'])
    await titles(page).last().dragTo(titles(page).first())
    await expect.poll(savedOrder).toEqual(['Berries', 'Cherries', 'Apples'])
  })

  await test.step('by keyboard', async () => {
    const apples = page.getByRole('heading', { name: 'Apples' })
    for (const key of ['m', 'ArrowUp']) await apples.press(key)
    await expect.poll(savedOrder).toEqual(['Berries', 'Apples', 'Cherries'])
    await expect(apples).toBeFocused()
    await expect(page.locator('[role=status][aria-live]')).toContainText(/Apples.* is now 2 of 3\./)
  })
})
