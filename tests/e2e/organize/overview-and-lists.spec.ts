import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { twoTopicsLeftOver } from '#tests/support/sites/left-over-topics'
import { sendCommand } from '#tests/support/sites/requests'
import { freshAddress, openPageMenu, openRowMenu, signInAs, unfold } from '#tests/support/sites/site'

test.use({ javaScriptEnabled: false })

test('without JavaScript, Organize has its navigation at the side, or on a phone in a menu', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/organize')
  const lead = page.locator('section', { hasText: 'Next event' })
  const nav = page.getByRole('navigation', { name: 'Organize' })

  await expect(lead.locator('.event-cover')).toBeInViewport()
  const [side, card] = [await nav.boundingBox(), await lead.boundingBox()]
  expect(Number(side?.x) + Number(side?.width)).toBeLessThan(Number(card?.x))
  await unfold(page, 'Past events in numbers')
  const turnout = page.getByRole('table', { name: 'Past events in numbers' })
  await expect(turnout.getByRole('link').first()).toHaveCSS('text-decoration-line', 'none')
  await unfold(page, 'Account of')
  await expect(nav.getByRole('button', { name: 'Dark colors' })).toBeVisible()

  await page.goto('/organize/events?q=distributed')
  await expect(page.getByRole('table', { name: 'Past events' }).locator('.event-cover').first()).toBeVisible()

  await page.setViewportSize({ width: 390, height: 844 })
  await unfold(page, 'Menu')
  await nav.getByRole('link', { name: 'People' }).click()
  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(page.getByRole('table').locator('.avatar').first()).toBeVisible()
})

test('on a phone without JavaScript, a guest is a name and one line, and the rest is in menus', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 390, height: 664 })
  const { id } = await aMeeting('Short rows')
  const guest = { action: 'add', name: 'Zoe', email: freshAddress('zoe') }
  await page.request.post(`/api/organize/events/${id}/guests`, { data: guest })
  await page.goto(`/organize/events/${id}/guests`)

  const nav = page.getByRole('navigation', { name: 'Organize' })
  expect((await nav.boundingBox())?.height).toBeLessThan(50)
  await expect(nav.getByRole('link', { name: 'Events' })).toBeVisible()

  const row = page.getByRole('row', { name: 'Zoe' })
  const remove = row.getByRole('link', { name: 'Remove Zoe' })
  expect((await row.boundingBox())?.height).toBeLessThan(70)
  await expect(row.getByRole('cell')).toHaveCount(await page.getByRole('columnheader').count())
  await expect(remove).toBeHidden()
  await openRowMenu(row)
  await expect(remove).toBeVisible()
  await openPageMenu(page)
  await expect(remove).toBeHidden()

  await page.getByRole('link', { name: 'Copy email addresses' }).click()
  await expect(page.getByRole('group', { name: /going/ })).toBeFocused()
  await page.getByRole('link', { name: 'Close' }).click()
  await expect(page.locator('summary', { hasText: 'More for Guests' })).toBeFocused()
})

test.describe('with JavaScript', () => {
  test.use({ javaScriptEnabled: true })

  test('left-over topics are brought up and dropped on the overview and on the board', async ({ page }) => {
    await signInAs(page, 'organizer')
    const { next } = await twoTopicsLeftOver(page.request)
    const moderate = (command: object) => sendCommand(page.request, next.id, command)
    const button = (name: string) => page.getByRole('button', { name, exact: true })

    await page.goto(`/organize/events/${next.id}`)
    await button('Drop: Naps').dblclick()
    await expect(page.getByRole('heading', { name: '1 topic left over' })).toBeVisible()
    await expect(button('Undo: Naps')).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('heading', { name: '2 topics left over' })).toBeVisible()

    await button('Bring it up: Tea').press('Enter')
    await expect(page.getByText('Added to the board')).toBeFocused()
    await page.getByRole('link', { name: '1 topic', exact: true }).click()
    await expect(button('Bring back Naps')).toBeVisible()

    await button('Drop: Naps').click()
    await expect(button('Undo: Naps')).toBeVisible()

    await test.step('reopening the board reloads the list', async () => {
      await moderate({ type: 'set-phase', phase: 'closed' })
      await expect(button('Undo: Naps')).toBeHidden()
      const reloaded = page.waitForResponse(`**${paths.api.boardEarlier(next.id)}`)
      await moderate({ type: 'reopen' })
      expect((await (await reloaded).json()).waiting).toEqual([])
    })

    await button('Undo: Naps').click()
    await expect(button('Bring back Naps')).toBeVisible()
  })
})
