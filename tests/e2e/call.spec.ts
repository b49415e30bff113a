import { type APIRequestContext, type Browser, expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/support/browser'
import { aMeeting } from '#tests/support/dump'
import { axeFindings, sidewaysFindings } from '#tests/support/looks'
import { signInAs } from '#tests/support/site'

// The board beside a video call. tests/browsers/hidden-tabs.test.ts has tabs that are really hidden.

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const title = 'Why do “retries” make it <b>worse</b>? '.repeat(3).trim()

/** An online event with a running topic, its moderator's page, and the page of the guest Ana. */
async function aCall(moderator: Page, browser: Browser, baseURL = '') {
  await signInAs(moderator, 'organizer')
  const { id, slug } = await aMeeting('Coffee on a call')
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
  return { ana, moderate, timeboxId, url }
}

/** Opens the pop-out as a plain window, as in a browser without Document Picture-in-Picture. */
async function popOut(page: Page): Promise<Page> {
  await page.evaluate(() => Object.defineProperty(window, 'documentPictureInPicture', { value: undefined }))
  const opened = page.context().waitForEvent('page')
  await button(page, 'Pop out').click()
  return opened
}

test('two people run a topic from their pop-outs, and losing one loses nothing', async ({ page, browser, baseURL }) => {
  const { ana, moderate, timeboxId } = await aCall(page, browser, baseURL)
  await expect(ana).toHaveTitle(/^[45]:\d\d · Board: Coffee on a call/)
  const [hers, his] = [await popOut(ana), await popOut(page)]
  await expect(hers.getByRole('heading', { name: title })).toBeVisible()
  await expect(hers.locator('.pop-out')).toHaveCSS('display', 'flex')

  await button(hers, 'Raise hand').click()
  await expect(page).toHaveTitle(/ · 1 hand · /)
  await button(his, 'Next speaker: Ana').click()
  await expect(hers.getByText('Your turn to speak')).toBeVisible()
  await expect(ana).toHaveTitle(/^Your turn · /)

  await moderate({ type: 'end-timebox', timeboxId })
  await expect(ana).toHaveTitle(/^Vote now · /)
  await expect(ana.locator('link[rel="icon"]:not([href^="data:image/svg"])')).toHaveCount(0)
  expect(await sidewaysFindings(his)).toEqual([])
  await button(hers, 'Thumb down: move on').click()
  await hers.close()
  await expect(button(ana, 'Thumb down: move on')).toHaveAttribute('aria-pressed', 'true')
  await expect(button(ana, 'Pop out')).toBeVisible()

  // The last thumb ends a vote that was set to five minutes.
  await button(his, 'Thumb down: move on').click()
  await expect(his.getByRole('heading', { name: 'Clock skew' })).toBeVisible({ timeout: 30_000 })
  await button(his, 'Start (5 minutes)').click()
  await expect(ana.getByText(/^Discussing now/)).toBeVisible()

  await moderate({ type: 'set-phase', phase: 'closed' })
  await expect.poll(() => his.isClosed()).toBe(true)
  await expect(ana).toHaveTitle(/^Board: /)
  await expect(ana.locator('link[rel="icon"][href^="data:"]')).toHaveCount(0)
})

test('a blocked pop-out says so', async ({ page, browser, baseURL }) => {
  const { ana } = await aCall(page, browser, baseURL)
  await ana.evaluate(() => {
    const refuse = () => Promise.reject(new DOMException('No', 'NotAllowedError'))
    Object.defineProperty(window, 'documentPictureInPicture', { value: { requestWindow: refuse } })
    window.open = () => null
  })
  await button(ana, 'Pop out').click()
  await expect(ana.locator('.refusal')).toHaveText('Your browser blocked the window. Allow pop-ups for this site.')
})

test('alerts are offered once, and a moderator shares the wall and the link', async ({ page, browser, baseURL }) => {
  const { ana, url } = await aCall(page, browser, baseURL)
  expect(await axeFindings(page)).toEqual([])
  await button(ana, 'Turn on sound and notifications').click()
  await expect(ana.getByText(/^Sound (and notifications are|is) on\./)).toBeVisible()
  await button(page, 'No thanks').click()
  for (const one of [ana, page]) {
    await one.reload()
    await expect(button(one, 'Pop out')).toBeVisible()
    await expect(one.getByText('Don’t miss a vote')).toHaveCount(0)
  }
  await expect(button(ana, 'Turn off sound')).toBeVisible()
  await expect(ana.getByText('isn’t for sharing')).toHaveCount(0)

  await expect(page.getByText('This page isn’t for sharing')).toBeVisible()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await button(page, 'Copy link for the chat').click()
  await expect(button(page, 'Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/b\/\w{6}$/)
  await expect(button(page, 'Copy link for the chat')).toBeVisible()
  const wall = page.context().waitForEvent('page')
  await page.getByRole('link', { name: 'Share this screen' }).click()
  await expect(await wall).toHaveURL(`${url}/screen`)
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
  await expect(ana.getByText('Show your thumb')).toBeVisible()
  await expect(button(ana, /^Thumb/)).toHaveCount(0)
  await button(page, 'More time').click()
  await expect(ana.getByText('2-minute extension')).toBeVisible()
})

test('the offer of alerts covers nothing in the footer', async ({ page, browser, baseURL }) => {
  const { ana } = await aCall(page, browser, baseURL)
  for (const [one, width] of [
    [page, 1440],
    [ana, 1440],
    [ana, 1024],
  ] as const) {
    await one.setViewportSize({ width, height: 900 })
    const offer = await one.locator('.board-offer').boundingBox()
    const rightEdges = await one
      .locator('.board-feet :is(a, button)')
      .evaluateAll((controls) => controls.map((control) => control.getBoundingClientRect().right))
    expect(Math.max(...rightEdges)).toBeLessThan(offer?.x ?? 0)
  }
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
