import { type APIRequestContext, expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { chooseInMenu, choosePhase, openMore } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { roomNames, roomTopics } from '#tests/support/board/full-room'
import { joinBoardAs, openBoardAsGuest } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

// An hour with 24 people at three tables: a moderator's laptop, two phones, and the others through the API.

const phone = { viewport: { width: 390, height: 664 }, hasTouch: true }
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const table = (page: Page, number: number) => page.locator('.table-button').nth(number - 1)
const tablePill = (page: Page) => page.locator('.table-pill')

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect(page.locator('.connection.on')).toBeVisible()
}

test('24 people split into three tables, and each runs its own', async ({
  page,
  browser,
  playwright,
  baseURL: site,
}) => {
  test.slow()
  const baseURL = site ?? ''
  await page.setViewportSize({ width: 1440, height: 900 })
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('Distributed Systems Coffee Chat at three tables')
  const url = `/events/${slug}/board`
  const post = async (from: APIRequestContext, body: object, path = 'commands'): Promise<string> => {
    const data = { id: newId(), ...body }
    const response = await from.post(`/api/boards/${id}/${path}`, { data })
    expect(response.ok(), await response.text()).toBe(true)
    return data.id
  }
  const read = async () => (await page.request.get(`/api/boards/${id}`)).json()
  const guests: APIRequestContext[] = []
  const topicIds: string[] = []
  for (const [at, name] of roomNames.slice(0, 21).entries()) {
    const guest = await playwright.request.newContext({ baseURL })
    guests.push(guest)
    await post(guest, { name }, 'participants')
    if (roomTopics[at]) topicIds.push(await post(guest, { type: 'propose', title: roomTopics[at] }))
  }
  const at = (number: number) => guests.filter((_, index) => index % 3 === number - 1)

  const gus = await (await browser.newContext({ ...phone, baseURL })).newPage()
  const scripts: Promise<string>[] = []
  gus.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()))
  const hasTableCode = async () => (await Promise.all(scripts)).join().includes('Which table are you at?')
  await openBoardAsGuest(gus, { id, slug }, 'Gus')
  await expect(gus.getByText('3 votes left')).toBeVisible()
  expect(await hasTableCode()).toBe(false)
  await open(page, url)

  await button(page, 'Split into tables…').click()
  await button(page, 'Split into 3 tables').click()
  await page.getByRole('textbox', { name: 'Table 1' }).fill('By the window')
  await page.keyboard.press('Enter')
  await expect(table(gus, 1)).toContainText('Table 1: By the window')
  expect(await axeFindings(page)).toEqual([])
  const opened = page.context().waitForEvent('page')
  await page.getByRole('link', { name: 'Print table cards' }).click()
  const cards = await opened
  await expect(cards.getByRole('img', { name: /^QR code of table/ })).toHaveCount(3)
  await expect(cards.getByRole('heading', { name: 'Table 1 By the window' })).toBeVisible()
  await cards.close()
  await page.keyboard.press('Escape')
  for (const [index, guest] of guests.entries()) await post(guest, { type: 'sit', table: (index % 3) + 1 })
  await expect(gus.getByRole('heading', { name: 'Which table are you at?' })).toBeInViewport()
  expect(await hasTableCode()).toBe(true)
  expect(await axeFindings(gus)).toEqual([])
  await tablePill(page).click()
  await expect(page.getByText('1 person has no table yet')).toBeVisible()
  await table(gus, 2).tap()
  await expect(page.getByText('has no table yet')).toHaveCount(0)
  await expect(button(gus, 'Table 2')).toBeVisible()
  await expect(gus.locator('.topic-title').first()).toHaveText(roomTopics[1] ?? '')

  const ivy = await (await browser.newContext({ ...phone, baseURL, colorScheme: 'dark' })).newPage()
  await open(ivy, `/b/${(await read()).joinCode}?table=3`)
  await expect(ivy.getByText('You’ll be at table 3 once you’ve joined.')).toBeVisible()
  await joinBoardAs(ivy, 'Ivy')
  await expect(table(page, 3)).toContainText('8 people')
  await page.keyboard.press('Escape')

  await post(page.request, { type: 'change-settings', settings: { romanVoteSeconds: 0 } })
  await button(page, 'Start voting').click()
  await button(gus, 'Vote for Retry storms').tap()
  await expect.poll(async () => (await read()).phase).toBe('voting')
  for (const [index, guest] of guests.entries()) await post(guest, { type: 'vote', topicId: topicIds[3 + (index % 3)] })
  await button(page, 'Start the discussion').click()

  await button(gus, 'Run this table').tap()
  await expect(gus.locator('#stage')).toHaveText('Retry storms')
  await expect(gus.getByText('13 topics of other tables')).toBeVisible()
  await expect(ivy.locator('#stage')).toHaveText(roomTopics[5] ?? '')
  await expect(button(ivy, /^Start/)).toHaveCount(0)
  // Start has replaced “Run this table”. A tap there so soon could be a double tap, which the button ignores.
  await button(gus, 'Start (5 minutes)').click()
  await button(page, 'Start (5 minutes)').click()
  const third = await post(at(3)[0] as APIRequestContext, { type: 'start-topic', topicId: topicIds[5], table: 3 })
  await tablePill(page).click()
  await expect(table(page, 2)).toContainText('Retry storms')
  await page.keyboard.press('Escape')
  await button(ivy, 'Raise hand').tap()
  await expect(ivy.getByText('You’re next', { exact: true })).toBeVisible()
  await expect(gus.locator('.next-speakers')).toBeHidden()
  await expect(button(gus, 'Raised hands')).toBeVisible()
  for (const name of ['Pause', 'Next topic']) await expect(button(page, name)).toBeInViewport({ ratio: 1 })
  const sheet = await openMore(gus, 'Retry storms')
  await expect(sheet.getByRole('button', { name: 'Finish topic' })).toBeVisible()
  await expect(sheet.getByRole('button', { name: 'Park' })).toHaveCount(0)
  await gus.keyboard.press('Escape')
  await expect(sheet).toBeHidden()
  await gus.keyboard.press('?')
  await expect(gus.getByRole('dialog')).toContainText('Start, pause, or resume')
  await expect(gus.getByRole('dialog')).not.toContainText('Park the topic')
  await gus.keyboard.press('Escape')

  // A phone that was discarded wakes at its own table, and still runs it.
  await open(gus, url)
  await expect(gus.locator('#stage')).toHaveText('Retry storms')
  await expect(button(gus, 'Pause')).toBeInViewport()

  await post(page.request, { type: 'end-timebox', timeboxId: third })
  await ivy.locator('.thumbs').getByRole('button', { name: 'Thumb down: move on' }).tap()
  for (const guest of at(3).slice(0, 4)) await post(guest, { type: 'thumb', timeboxId: third, value: 'up' })
  await expect(ivy.locator('.thumbs').getByText('5 of 8 voted')).toBeVisible()
  await expect(button(gus, 'Thumb down: move on')).toHaveCount(0)
  await expect(tablePill(page)).toHaveAccessibleName(/1 table needs a decision/)
  expect(await axeFindings(page)).toEqual([])
  await page.setViewportSize(phone.viewport)
  await expect(tablePill(page)).toBeInViewport({ ratio: 1 })
  expect(await sidewaysFindings(page)).toEqual([])
  await page.setViewportSize({ width: 1440, height: 900 })
  await tablePill(page).click()
  await expect(table(page, 3)).toContainText('Needs a decision')
  expect(await axeFindings(page)).toEqual([])
  await table(page, 3).click()
  await button(page, 'Add 3 min').click()
  await expect(await openMore(ivy, roomTopics[5] ?? '')).toContainText('3-minute extension')
  await ivy.keyboard.press('Escape')

  await button(ivy, 'Table 3').tap()
  await expect(table(ivy, 2)).toBeVisible()
  expect(await axeFindings(ivy)).toEqual([])
  await table(ivy, 2).tap()
  await expect(ivy.locator('#stage')).toHaveText('Retry storms')
  await ivy.setViewportSize({ width: 320, height: 568 })
  expect(await sidewaysFindings(ivy)).toEqual([])
  await ivy.setViewportSize(phone.viewport)

  await post(page.request, { type: 'set-tables', count: 12 })
  await tablePill(page).click()
  await expect(page.locator('.table-button')).toHaveCount(12)
  await page.keyboard.press('Escape')
  for (const name of ['Pause', 'Next topic']) await expect(button(page, name)).toBeInViewport({ ratio: 1 })
  for (const number of [1, 2, 3]) {
    const line = { topicId: topicIds[2 + number], kind: 'takeaway', text: `Table ${number} would start small.` }
    await post(at(number)[0] as APIRequestContext, { type: 'add-line', ...line })
  }
  await choosePhase(page, 'Closing round…')
  await expect(page.getByRole('dialog')).toContainText(/Table 2 is still discussing “.Retry storms.”\./)
  await expect(page.getByRole('dialog')).toContainText('This event hasn’t started yet. It stays upcoming')
  await button(page, 'Start closing round').click()
  const takeaways = gus.getByRole('region', { name: 'From the discussion' })
  await expect(takeaways.getByText('Table 2 would start small.')).toBeVisible()
  await expect(tablePill(gus)).toHaveCount(0)
  for (const guest of guests) await guest.dispose()
  for (const one of [gus, ivy]) await one.context().close()
})

test('the practice board can be split, and its people run their tables', async ({ page }) => {
  await open(page, '/practice')
  await chooseInMenu(page, 'Tables…')
  await button(page, 'Split into 2 tables').click()
  await page.keyboard.press('Escape')
  await expect(page.locator('.topic').nth(2)).toBeVisible({ timeout: 45_000 })
  await choosePhase(page, 'Discussing')
  await tablePill(page).click()
  await expect(table(page, 2).locator('.table-time')).toBeVisible({ timeout: 45_000 })
  await expect(table(page, 1)).toContainText('Between topics')
})
