import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { hourMs } from '#lib/time/lengths'
import { test } from '#tests/e2e/support/browser'
import { timesInUtc } from '#tests/support/community/meeting'
import { aMeeting } from '#tests/support/database/dump'
import { openPageMenu, openRowMenu, signInAs, unfold } from '#tests/support/sites/site'

test.use({ javaScriptEnabled: false })

test('Organize leads with the next event, and its navigation works without JavaScript', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.goto('/organize')
  const lead = page.locator('section', { hasText: 'Next event' })
  // Other tests decide which event is next, and only the seats show even at zero.
  await expect(lead).toContainText(/\d going|seats? taken/)
  await expect(lead).not.toContainText(/\b0 topics/)
  await expect(page.getByRole('main').locator('.button-primary')).toHaveCount(1)
  await expect(lead.locator('.event-cover')).toBeInViewport()
  await unfold(page, 'Past events in numbers')
  const turnout = page.getByRole('table', { name: 'Past events in numbers' })
  await expect(turnout.getByRole('link').first()).toHaveCSS('text-decoration-line', 'none')
  const nav = page.getByRole('navigation', { name: 'Organize' })
  const [side, card] = [await nav.boundingBox(), await lead.boundingBox()]
  expect(Number(side?.x) + Number(side?.width)).toBeLessThan(Number(card?.x))

  await expect(nav.getByRole('link', { name: 'View site' })).toHaveAttribute('href', '/')
  await expect(page.locator('.site-header, .site-footer')).toHaveCount(0)
  await unfold(page, 'Account of')
  await nav.getByRole('button', { name: 'Dark colors' }).click()
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')

  await page.setViewportSize({ width: 390, height: 844 })
  await lead.getByRole('heading').getByRole('link').click()
  const guests = page.getByRole('navigation', { name: 'This event' }).getByRole('link', { name: 'Guests' })
  await guests.click()
  await expect(guests).toHaveAttribute('aria-current', 'page')
  expect((await nav.boundingBox())?.height).toBeLessThan(50)
  await nav.getByRole('link', { name: 'Events' }).click()
  await unfold(page, 'Menu')
  await nav.getByRole('link', { name: 'People' }).click()
  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(page.getByRole('table').locator('.avatar').first()).toBeVisible()

  await page.goto('/organize/events?q=distributed')
  await expect(page.getByRole('table', { name: 'Past events' }).locator('.event-cover').first()).toBeVisible()
})

test('on a phone, a guest is a name and one line, and the lists sort and filter without JavaScript', async ({
  page,
}) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 390, height: 664 })
  const { id } = await aMeeting(`Short rows ${newId().slice(0, 6)}`)
  await page.goto(`/organize/events/${id}/guests`)
  for (const name of ['Zoe', 'Ana']) {
    await page.getByRole('link', { name: 'Add a guest' }).click()
    await page.getByLabel('Name', { exact: true }).fill(name)
    await page.getByLabel('Email', { exact: true }).fill(`${newId().slice(-8)}@example.org`)
    await page.getByRole('button', { name: 'Add guest' }).click()
    await expect(page.getByRole('row', { name })).toBeVisible()
  }

  const first = page.getByRole('row').nth(1)
  await expect(first).toContainText('Zoe')
  expect((await first.boundingBox())?.height).toBeLessThan(70)
  await expect(first.getByRole('cell')).toHaveCount(await page.getByRole('columnheader').count())
  await expect(first.getByRole('link', { name: 'Remove Zoe' })).toBeHidden()
  await openRowMenu(first)
  await expect(first.getByRole('link', { name: 'Remove Zoe' })).toBeVisible()

  await openPageMenu(page)
  await expect(page.getByRole('link', { name: 'By status' })).toHaveAttribute('aria-current')
  await expect(first.getByRole('link', { name: 'Remove Zoe' })).toBeHidden()
  await page.getByRole('link', { name: 'By name' }).click()
  await expect(first).toContainText('Ana')

  await openPageMenu(page)
  await page.getByRole('link', { name: 'Copy email addresses' }).click()
  await expect(page.getByRole('textbox', { name: /people going/ })).toHaveValue(/Ana.*@example\.org/)
  await expect(page.getByRole('group', { name: /people going/ })).toBeFocused()
  await page.getByRole('link', { name: 'Close' }).click()
  await expect(page.locator('summary', { hasText: 'More for Guests' })).toBeFocused()

  await page.goto(`/organize/events/${id}/messages`)
  await openPageMenu(page)
  await page.getByRole('link', { name: 'Post it on Bluesky or Mastodon' }).click()
  await expect(page.getByLabel('Text of the short post')).toBeVisible()
  await expect(page.locator('#short-post')).toBeFocused()

  await page.goto(`/organize/events/${id}/guests?show=no-answer`)
  await expect(page.getByRole('link', { name: 'No answer' })).toHaveAttribute('aria-current', 'page')
  await expect(page.getByText('No one here.')).toBeVisible()

  await page.goto('/organize/people?sort=newest')
  await openPageMenu(page)
  await expect(page.getByRole('link', { name: 'Newest first' })).toHaveAttribute('aria-current')
  await page.getByRole('link', { name: 'Came most' }).click()
  await expect(first.getByRole('cell').last()).toHaveText(/^[1-9]/)
})

test.describe('with JavaScript', () => {
  test.use({ javaScriptEnabled: true })

  test('left-over topics are brought up and dropped on the overview and on the board', async ({ page, browser }) => {
    await signInAs(page, 'organizer')
    await page.goto('/organize')
    // No other test has events within a year of these.
    const on = (date: string) => timesInUtc(new Date(`${date}T18:00Z`), hourMs)
    const last = await aMeeting(`Last ${newId().slice(-6)}`, on('2150-01-01'))
    const next = await aMeeting(`Next ${newId().slice(-6)}`, on('2150-02-01'))
    const proposals = ['Tea', 'Naps'].map((title) => ({ type: 'propose', title }))
    const send = async (boardId: string, command: object) => {
      const request = { data: { id: newId(), ...command }, headers: { origin: new URL(page.url()).origin } }
      await expect(await page.request.post(`/api/boards/${boardId}/commands`, request)).toBeOK()
    }
    for (const command of [...proposals, { type: 'set-phase', phase: 'closed' }]) await send(last.id, command)
    const button = (name: string) => page.getByRole('button', { name, exact: true })

    await test.step('without JavaScript, each drop can be undone, even the last topic’s', async () => {
      const storageState = await page.context().storageState()
      const plain = await (await browser.newContext({ javaScriptEnabled: false, storageState })).newPage()
      await plain.goto(`/organize/events/${next.id}`)
      for (const name of ['Drop: Tea', 'Drop: Naps', 'Undo: Tea', 'Undo: Naps'])
        await plain.getByRole('button', { name }).click()
      await expect(plain.getByRole('heading', { name: '2 topics left over' })).toBeVisible()
      await expect(plain.getByRole('button', { name: /^Drop: / })).toHaveCount(2)
      await plain.context().close()
    })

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
      await send(next.id, { type: 'set-phase', phase: 'closed' })
      await expect(button('Undo: Naps')).toBeHidden()
      const reloaded = page.waitForResponse(`**${paths.api.boardEarlier(next.id)}`)
      await send(next.id, { type: 'reopen' })
      expect((await (await reloaded).json()).waiting).toEqual([])
    })

    await button('Undo: Naps').click()
    await expect(button('Bring back Naps')).toBeVisible()
  })
})
