import { expect, type Page } from '@playwright/test'
import { button, phone } from '#tests/e2e/support/screen'
import type { ApiGuest } from '#tests/support/board/api-board'
import { roomNames, roomTopics } from '#tests/support/board/full-room'
import { joinBoardAs } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { laptop, open, openAs, test } from './boards.ts'

// An hour with 23 people at three tables: a moderator's laptop, a phone, and the others through the API.

const table = (page: Page, number: number) => page.locator('.table-button').nth(number - 1)
const tablePill = (page: Page) => page.locator('.table-pill')

test('a full room splits into three tables, and each runs its own', async ({ page, aBoard, aClient, aDevice }) => {
  const board = await aBoard('Distributed Systems Coffee Chat at three tables')
  const guests: ApiGuest[] = []
  const topicIds: string[] = []
  for (const [at, name] of roomNames.slice(0, 21).entries()) {
    const guest = await board.join(await aClient(), name)
    guests.push(guest)
    if (at < 6) topicIds.push(await guest.send({ type: 'propose', title: roomTopics[at] }))
  }

  const gus = await aDevice({ viewport: phone, hasTouch: true })
  const scripts: Promise<string>[] = []
  gus.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()))
  const hasTableCode = async () => (await Promise.all(scripts)).join().includes('Which table are you at?')
  await page.setViewportSize(laptop)
  await Promise.all([openAs('guest', gus, board), openAs('moderator', page, board)])
  await expect(gus.getByText('3 votes left')).toBeVisible()
  expect(await hasTableCode()).toBe(false)

  await test.step('the moderator splits the room, names a table and prints the cards', async () => {
    await button(page, 'Split into tables…').click()
    await button(page, 'Split into 3 tables').click()
    const name = page.getByRole('textbox', { name: 'Table 1' })
    await name.focus()
    await page.keyboard.insertText('x'.repeat(37))
    await name.press('Enter')
    await expect(page.locator('.refusal', { hasText: /\b30\b/ })).toBeInViewport()
    await expect(name).toHaveValue('x'.repeat(37))

    await name.fill('By the window')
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
  })

  await test.step('people choose their tables', async () => {
    await Promise.all(guests.map(({ send }, at) => send({ type: 'sit', table: (at % 3) + 1 })))
    await expect(gus.getByRole('heading', { name: 'Which table are you at?' })).toBeInViewport()
    expect(await hasTableCode()).toBe(true)
    expect(await axeFindings(gus)).toEqual([])
    await tablePill(page).click()
    await expect(page.getByText('1 person has no table yet')).toBeVisible()
    await table(gus, 2).tap()
    await expect(page.getByText('has no table yet')).toHaveCount(0)
    await expect(table(page, 2)).toContainText('8 people')
    await expect(button(gus, 'Table 2')).toBeVisible()
    await expect(gus.locator('.topic-title').first()).toHaveText(roomTopics[1] ?? '')
    await page.keyboard.press('Escape')
  })

  await test.step('a guest runs their table, also after the phone has discarded the page', async () => {
    await board.moderate({ type: 'change-settings', settings: { romanVoteSeconds: 0 } })
    await board.setPhase('voting')
    for (const [at, { send }] of guests.slice(0, 3).entries()) await send({ type: 'vote', topicId: topicIds[3 + at] })
    await board.setPhase('discussing')
    await button(gus, 'Run this table').tap()
    // Start has replaced “Run this table”. A tap there so soon could be a double tap, which the button ignores.
    await button(gus, 'Start (5 minutes)').click()
    await button(page, 'Start (5 minutes)').click()
    await tablePill(page).click()
    await expect(table(page, 2)).toContainText('Retry storms')
    await page.keyboard.press('Escape')
    for (const name of ['Pause', 'Next topic']) await expect(button(page, name)).toBeInViewport({ ratio: 1 })

    await open(gus, board.url)
    await expect(gus.locator('#stage')).toHaveText('Retry storms')
    await expect(button(gus, 'Pause')).toBeInViewport()
    await expect(button(gus, 'Raised hands')).toBeVisible()
  })

  await test.step('the moderator goes to a table that needs a decision', async () => {
    const timeboxId = await (guests[2] as ApiGuest).send({ type: 'start-topic', topicId: topicIds[5], table: 3 })
    await board.moderate({ type: 'end-timebox', timeboxId })
    await expect(tablePill(page)).toHaveAccessibleName(/1 table needs a decision/)
    expect(await axeFindings(page)).toEqual([])
    await page.setViewportSize(phone)
    await expect(tablePill(page)).toBeInViewport({ ratio: 1 })
    expect(await sidewaysFindings(page)).toEqual([])
    await page.setViewportSize(laptop)
    await tablePill(page).click()
    await expect(table(page, 3)).toContainText('Needs a decision')
    expect(await axeFindings(page)).toEqual([])
    await table(page, 3).click()
    await button(page, 'Add 3 min').click()
    await expect(page.getByText('of 3 minutes')).toBeVisible()
  })

  await test.step('a guest changes tables', async () => {
    await gus.emulateMedia({ colorScheme: 'dark' })
    await button(gus, 'Table 2').tap()
    await expect(table(gus, 3)).toBeVisible()
    expect(await axeFindings(gus)).toEqual([])
    await table(gus, 3).tap()
    await expect(gus.locator('#stage')).toHaveText(roomTopics[5] ?? '')
    await gus.setViewportSize({ width: 320, height: 568 })
    expect(await sidewaysFindings(gus)).toEqual([])
  })

  await test.step('twelve tables leave the moderator’s buttons in sight', async () => {
    await board.moderate({ type: 'set-tables', count: 12 })
    await tablePill(page).click()
    await expect(page.locator('.table-button')).toHaveCount(12)
    await page.keyboard.press('Escape')
    for (const name of ['Pause', 'Next topic']) await expect(button(page, name)).toBeInViewport({ ratio: 1 })
  })

  await test.step('a table’s code seats a newcomer there', async () => {
    await gus.context().clearCookies()
    await open(gus, `/b/${(await board.read()).joinCode}?table=3`)
    await expect(gus.getByText('You’ll be at table 3 once you’ve joined.')).toBeVisible()
    await joinBoardAs(gus, 'Ivy')
    await expect(button(gus, 'Table 3')).toBeVisible()
  })
})
