import { type APIRequestContext, type Browser, expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { chooseInMenu, openMenu } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

// The board beside a video call. tests/browsers/hidden-tabs.test.ts has tabs that are really hidden.

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const title = 'Why do “retries” make it <b>worse</b>? '.repeat(3).trim()

/** An online event with a running topic, its moderator's page, and the page of the guest Ana. */
async function aCall(moderator: Page, browser: Browser, baseURL = '', times = {}) {
  await signInAs(moderator, 'organizer')
  const { id, slug } = await aMeeting('Coffee on a call', times)
  const post = async (from: APIRequestContext, body: object, path = 'commands'): Promise<string> => {
    const data = { id: newId(), ...body }
    const response = await from.post(`/api/boards/${id}/${path}`, { data })
    expect(response.ok(), await response.text()).toBe(true)
    return data.id
  }
  const moderate = (body: object) => post(moderator.request, body)
  const ana = await (await browser.newContext({ baseURL })).newPage()
  await post(ana.request, { name: 'Ana' }, 'participants')
  const topicId = await post(ana.request, { type: 'propose', title })
  await post(ana.request, { type: 'propose', title: 'Clock skew' })
  await moderate({ type: 'change-settings', settings: { romanVoteSeconds: 300 } })
  await moderate({ type: 'set-phase', phase: 'discussing' })
  const timeboxId = await moderate({ type: 'start-topic', topicId })
  const url = `/events/${slug}/board`
  for (const page of [moderator, ana]) {
    await page.goto(url)
    await expect(page.locator('.connection.on')).toBeVisible()
  }
  return { id, ana, moderate, timeboxId, url }
}

/** Opens the pop-out as a plain window, as in a browser without Document Picture-in-Picture. */
async function popOut(page: Page): Promise<Page> {
  await page.evaluate(() => Object.defineProperty(window, 'documentPictureInPicture', { value: undefined }))
  const opened = page.context().waitForEvent('page')
  await chooseInMenu(page, 'Pop out')
  return opened
}

test('two people run a topic from their pop-outs, and losing one loses nothing', async ({ page, browser, baseURL }) => {
  const times = { startsAt: new Date(Date.now() - 600_000), endsAt: new Date(Date.now() + 3_000_000) }
  const { id, ana, moderate, timeboxId } = await aCall(page, browser, baseURL, times)
  await expect(ana).toHaveTitle(/^[45] min · Board: Coffee on a call/)
  const [hers, his] = [await popOut(ana), await popOut(page)]
  await expect(hers.getByRole('heading', { name: title })).toBeVisible()
  await expect(hers.locator('.pop-out')).toHaveCSS('display', 'flex')
  await expect(his.locator('.stage-note')).toContainText('Ana')

  await button(hers, 'Raise hand').click()
  await expect(page).toHaveTitle(/ · 1 hand · /)
  await expect(his.getByText(/^Raised hands: .?Ana.?$/)).toBeVisible()
  await button(his, 'Next speaker: Ana').click()
  await expect(hers.getByText('Your turn to speak', { exact: true })).toBeVisible()
  await expect(ana).toHaveTitle(/^Your turn · /)

  await moderate({ type: 'end-timebox', timeboxId })
  await expect(ana).toHaveTitle(/^Vote now · /)
  await expect(ana.locator('link[rel="icon"]:not([href^="data:image/svg"])')).toHaveCount(0)
  expect(await sidewaysFindings(his)).toEqual([])
  await button(hers, 'Thumb down: move on').click()
  await hers.close()
  await expect(button(ana, 'Thumb down: move on')).toHaveAttribute('aria-pressed', 'true')
  await openMenu(ana)
  await expect(button(ana, 'Pop out')).toBeVisible()
  await ana.keyboard.press('Escape')

  // The last thumb ends a vote that was set to five minutes.
  await button(his, 'Thumb down: move on').click()
  await expect(his.getByRole('heading', { name: 'Clock skew' })).toBeVisible({ timeout: 30_000 })
  await button(his, 'Start (5 minutes)').click()
  await expect(ana.getByText(/^Discussing now/)).toBeVisible()

  await moderate({ type: 'set-phase', phase: 'closed' })
  await expect(his.getByRole('heading', { name: 'Add your takeaway on the board.' })).toBeVisible()
  await expect(ana).toHaveTitle(/takeaway.* · Board: /i)
  await ana.getByLabel('What’s your takeaway?').fill('Add jitter')
  await button(ana, 'Add').click()
  await expect(ana).toHaveTitle(/^Board: /)
  await expect(ana.locator('link[rel="icon"][href^="data:"]')).toHaveCount(0)

  await postponeMeeting(id)
})

test('the pop-out speaks the thumb vote, and takes its keys', async ({ page, browser, baseURL }) => {
  const { ana, moderate, timeboxId } = await aCall(page, browser, baseURL)
  const hers = await popOut(ana)
  await expect(hers.getByRole('heading', { name: title })).toBeVisible()

  await moderate({ type: 'end-timebox', timeboxId })
  await expect(hers.getByRole('status')).toContainText('Vote with your thumb')

  await hers.keyboard.press('1')
  await expect(button(hers, 'Thumb up: more time')).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByText(/^1 of 2 voted/)).toBeVisible()
})

test('one Undo in the pop-out takes back Next topic', async ({ page, browser, baseURL }) => {
  const { ana } = await aCall(page, browser, baseURL)
  const his = await popOut(page)
  const stage = ana.locator('.stage-note')

  await button(his, 'Next topic').click()
  await expect(stage).toContainText('Discussing nowClock skew')

  await button(his, /^Undo: .*Clock skew/).click()
  await expect(stage).toContainText(`Discussing now${title}`)
  await expect(his.getByRole('heading', { name: title })).toBeVisible()
})

test('a blocked pop-out says so', async ({ page, browser, baseURL }) => {
  const { ana } = await aCall(page, browser, baseURL)
  await ana.evaluate(() => {
    const refuse = () => Promise.reject(new DOMException('No', 'NotAllowedError'))
    Object.defineProperty(window, 'documentPictureInPicture', { value: { requestWindow: refuse } })
    window.open = () => null
  })
  await chooseInMenu(ana, 'Pop out')
  await expect(ana.locator('.refusal')).toHaveText('Your browser blocked the window. Allow pop-ups for this site.')
})

test('the bell turns on alerts with one press, and then opens their settings', async ({ page, browser, baseURL }) => {
  const { ana } = await aCall(page, browser, baseURL)
  await expect(ana.getByText('Don’t miss a vote')).toHaveCount(0)

  await button(ana, 'Turn on alerts').click()
  await expect(ana.getByRole('status')).toContainText(/Sound (and notifications are|is) on\./)
  await expect(ana.getByRole('dialog')).toHaveCount(0)

  await ana.reload()
  await button(ana, 'Alerts').click()
  await expect(ana.getByRole('checkbox', { name: 'Sound' })).toBeChecked()
})

test('a moderator shares the wall and the link', async ({ page, browser, baseURL }) => {
  const { url } = await aCall(page, browser, baseURL)
  expect(await axeFindings(page)).toEqual([])

  await button(page, 'Share').click()
  await expect(page.getByText('Share that tab. This one shows your votes and what’s hidden.')).toBeVisible()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await button(page, 'Copy link').click()
  await expect(button(page, 'Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/b\/\w{6}#\w{10}$/)
  await expect(button(page, 'Copy link')).toBeVisible()
  const wall = page.context().waitForEvent('page')
  await page.getByRole('link', { name: 'Open the big screen' }).click()
  await expect(await wall).toHaveURL(`${url}/screen?room=1`)
})

test('someone who is typing a note votes by keyboard, and real thumbs need no vote', async ({
  page,
  browser,
  baseURL,
}) => {
  const { ana, moderate, timeboxId } = await aCall(page, browser, baseURL)
  const field = ana.getByRole('textbox', { name: /^Add a note to/ })
  await field.fill('Half a th')
  await moderate({ type: 'end-timebox', timeboxId })
  await expect(ana.getByText('To vote, press Esc')).toBeVisible()
  await ana.keyboard.press('Escape')
  await ana.keyboard.press('1')
  await ana.keyboard.type('ought')
  await expect(field).toHaveValue('Half a thought')
  await expect(page.getByText(/^1 of 2 voted/)).toBeVisible()

  await moderate({ type: 'change-settings', settings: { realThumbs: true } })
  await moderate({ type: 'end-timebox', timeboxId: await moderate({ type: 'continue-topic', timeboxId }) })
  await expect(ana.getByText('Show your thumb', { exact: true })).toBeVisible()
  await expect(button(ana, /^Thumb/)).toHaveCount(0)
  await button(page, 'More time').click()
  await expect(ana.getByText('of 2 minutes')).toBeVisible()
})

test('the wall stays on the topic that replaced a hidden one', async ({ page, browser, baseURL }) => {
  const { ana: wall, moderate, timeboxId, url } = await aCall(page, browser, baseURL)
  await moderate({ type: 'finish-topic', timeboxId })
  await moderate({ type: 'set-phase', phase: 'collecting' })
  const targetId = await moderate({ type: 'propose', title: 'Queues' })
  await moderate({ type: 'propose', title: 'Leases' })
  await wall.goto(`${url}/screen`)
  await expect(wall.locator('.connection.on')).toBeAttached()
  for (const number of [1, 2]) {
    await wall.keyboard.press('ArrowRight')
    await expect(wall.getByText(`Topic ${number} of 3`)).toBeVisible()
  }
  await moderate({ type: 'hide', what: 'topic', targetId })
  await expect(wall.getByText('Topic 2 of 2')).toBeVisible()
  await moderate({ type: 'restore', what: 'topic', targetId })
  await expect(wall.getByText('Topic 3 of 3')).toBeVisible()
})
