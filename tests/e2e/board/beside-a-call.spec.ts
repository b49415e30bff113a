import { expect, type Page } from '@playwright/test'
import { chooseInMenu, openMenu } from '#tests/e2e/support/board-page'
import { button } from '#tests/e2e/support/screen'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { inMinutes } from '#tests/support/community/meeting'
import { open, openAs, test } from './boards.ts'

// The board beside a video call. tests/browsers/hidden-tabs.test.ts has tabs that are really hidden.

const title = 'Why do “retries” make it <b>worse</b>? '.repeat(3).trim()

/** Opens the pop-out as a plain window, as in a browser without Document Picture-in-Picture. */
async function popOut(page: Page): Promise<Page> {
  await page.evaluate(() => Object.defineProperty(window, 'documentPictureInPicture', { value: undefined }))
  const opened = page.context().waitForEvent('page')
  await chooseInMenu(page, 'Pop out')
  return opened
}

test('two people run a topic from their pop-outs, and losing one loses nothing', async ({ page, aBoard, aDevice }) => {
  const board = await aBoard('Coffee on a call', inMinutes(0))
  const ana = await aDevice()
  const { send } = await board.join(ana.request, 'Ana')
  const topicId = await send({ type: 'propose', title })
  await send({ type: 'propose', title: 'Clock skew' })
  await board.moderate({ type: 'change-settings', settings: { romanVoteSeconds: 0 } })
  await board.setPhase('discussing')
  const timeboxId = await board.moderate({ type: 'start-topic', topicId })
  await Promise.all([openAs('moderator', page, board), open(ana, board.url)])
  await expect(ana.getByText('Don’t miss a vote')).toHaveCount(0)
  await expect(ana).toHaveTitle(/^[45] min · Board: Coffee on a call/)
  const [hers, his] = [await popOut(ana), await popOut(page)]
  await expect(hers.getByRole('heading', { name: title })).toBeVisible()
  await expect(hers.locator('.pop-out')).toHaveCSS('display', 'flex')
  await expect(his.locator('.stage-note')).toContainText('Ana')

  await test.step('she raises her hand, and he calls on her', async () => {
    await button(hers, 'Raise hand').click()
    await expect(page).toHaveTitle(/ · 1 hand · /)
    await expect(his.getByText(/^Raised hands: .?Ana.?$/)).toBeVisible()
    await button(his, 'Next speaker: Ana').click()
    await expect(hers.getByText('Your turn to speak', { exact: true })).toBeVisible()
    await expect(ana).toHaveTitle(/^Your turn · /)
  })

  await test.step('one Undo takes back Next topic', async () => {
    await button(his, 'Next topic').click()
    await expect(ana.locator('.stage-note')).toContainText('Discussing nowClock skew')

    await button(his, /^Undo: .*Clock skew/).click()
    await expect(ana.locator('.stage-note')).toContainText(`Discussing now${title}`)
    await expect(his.getByRole('heading', { name: title })).toBeVisible()
  })

  await test.step('her pop-out speaks the thumb vote, and takes its keys and presses', async () => {
    await board.moderate({ type: 'end-timebox', timeboxId })
    await expect(ana).toHaveTitle(/^Vote now · /)
    await expect(ana.locator('link[rel="icon"]:not([href^="data:image/svg"])')).toHaveCount(0)
    await expect(hers.getByRole('status')).toContainText('Vote with your thumb')
    expect(await sidewaysFindings(his)).toEqual([])

    await hers.keyboard.press('1')
    await expect(button(hers, 'Thumb up: more time')).toHaveAttribute('aria-pressed', 'true')
    await expect(page.getByText(/^1 of 2 voted/)).toBeVisible()
    await button(hers, 'Thumb down: move on').click()
  })

  await test.step('her thumb stays when that window closes', async () => {
    await hers.close()
    await expect(button(ana, 'Thumb down: move on')).toHaveAttribute('aria-pressed', 'true')
    await openMenu(ana)
    await expect(button(ana, 'Pop out')).toBeVisible()
    await ana.keyboard.press('Escape')
  })

  await test.step('he starts the next topic', async () => {
    await board.moderate({ type: 'finish-topic', timeboxId })
    await expect(his.getByRole('heading', { name: 'Clock skew' })).toBeVisible()
    await button(his, 'Start (5 minutes)').click()
    await expect(ana.getByText(/^Discussing now/)).toBeVisible()
  })

  await test.step('the closing round calls both back to the board', async () => {
    await board.setPhase('closed')
    await expect(his.getByRole('heading', { name: 'Add your takeaway on the board.' })).toBeVisible()
    await expect(ana).toHaveTitle(/takeaway.* · Board: /i)
    await ana.getByLabel('What’s your takeaway?').fill('Add jitter')
    await button(ana, 'Add').click()
    await expect(ana).toHaveTitle(/^Board: /)
    await expect(ana.locator('link[rel="icon"][href^="data:"]')).toHaveCount(0)
  })
})

test('a moderator shares the wall, the link and the board’s file', async ({ page, board }) => {
  await board.discuss()
  await page.clock.install()
  await openAs('moderator', page, board)
  expect(await axeFindings(page)).toEqual([])

  await openMenu(page)
  const file = page.waitForEvent('download')
  await page.getByRole('link', { name: 'CSV' }).click()
  expect((await file).suggestedFilename()).toBe(`${board.slug}-board.csv`)
  await page.keyboard.press('Escape')

  await button(page, 'Share').click()
  await expect(page.getByText('Share that tab. This one shows your votes and what’s hidden.')).toBeVisible()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await button(page, 'Copy link').click()
  await expect(button(page, 'Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/b\/\w{6}#\w{10}$/)
  await page.clock.runFor(4_000)
  await expect(button(page, 'Copy link')).toBeVisible()
  const wall = page.context().waitForEvent('page')
  await page.getByRole('link', { name: 'Open the big screen' }).click()
  await expect(await wall).toHaveURL(`${board.url}/screen?room=1`)
})
