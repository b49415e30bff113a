import { expect } from '@playwright/test'
import { button } from '#tests/e2e/support/screen'
import { openAs, test, topicField } from './boards.ts'

test('a guest votes for a similar topic instead of proposing it', async ({ page, aBoard }) => {
  const board = await aBoard('What is like it')
  const [title, other] = ['How far do sundials differ?', 'Why do hourglasses clog?']
  for (const one of [title, other]) await board.moderate({ type: 'propose', title: one })
  await openAs('guest', page, board)
  const similar = page.getByRole('region', { name: 'Similar topics' })

  await test.step('above the topics, also after a lookup has failed', async () => {
    const field = topicField(page)
    await page.context().setOffline(true)
    const lookup = page.waitForEvent('requestfailed', (request) => request.url().includes('/similar'))
    await field.fill('hourglass clog')
    await lookup
    await field.press('Tab')
    await page.context().setOffline(false)

    await field.fill('hourglasses that clog')
    await button(page, `Vote for this instead: ${other}`).click()
    await expect(field).toBeFocused()
    await expect(field).toHaveValue('')
    await expect(page.getByText('2 votes left', { exact: true })).toBeVisible()
    await expect(similar).toBeHidden()
  })

  await test.step('in a phone’s dialog, where nothing moves under the finger', async () => {
    await page.setViewportSize({ width: 390, height: 844 })
    await board.setPhase('voting')
    await expect(page.getByRole('heading', { name: 'Pick your favorites' })).toBeVisible()
    await button(page, 'Propose').click()
    const dialog = page.getByRole('dialog')
    const place = await button(dialog, 'Propose').boundingBox()

    await topicField(dialog).fill('sundial differ')
    await expect(similar).toBeInViewport()
    expect(await button(dialog, 'Propose').boundingBox()).toEqual(place)
    await expect(topicField(dialog)).toBeFocused()
    await expect(page.locator('[aria-live=polite]')).toContainText('1 similar topic.')

    await button(page, `Vote for this instead: ${title}`).click()
    await expect(dialog).toBeHidden()
    await expect(page.getByText('No votes left', { exact: true })).toBeVisible()
    await expect(page.getByRole('button', { name: `Take back your vote for ${title}` })).toBeVisible()
  })
})
