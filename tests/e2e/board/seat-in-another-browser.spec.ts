import { type APIRequestContext, expect, type Locator, type Page } from '@playwright/test'
import { untilSaved } from '#tests/e2e/evening/people'
import { bottomBar } from '#tests/e2e/support/board-page'
import { button, findings, phone } from '#tests/e2e/support/screen'
import type { ApiBoard } from '#tests/support/board/api-board'
import { actByLink, awaitConfirmLink, awaitSeatMail, codeIn, joinBoardAs } from '#tests/support/browser/guest'
import { axeFindings } from '#tests/support/browser/looks'
import { query } from '#tests/support/database/dump'
import { awaitMail, freshAddress, linkTo, mailsTo } from '#tests/support/sites/site'
import { test as base, openAs, topicField } from './boards.ts'

// A guest's seat is in their mail app's browser, and the QR code opens another one: `page`.

const sheetOf = (page: Page) => page.getByRole('dialog')
const voteFor = (page: Page, title: string) => page.getByRole('button', { name: `Vote for ${title}` }).click()
const ownVoteFor = (page: Page, title: string) => button(page, `Voted. Take back your vote for ${title}`)
const openPeople = (page: Page) => page.getByRole('button', { name: /^People on this board/ }).click()

type Evening = ApiBoard & { email: string; seatLink: string; teaId: string; guestNames(): Promise<string[]> }

/** An event that starts soon, with two topics. Asha has a seat. */
const test = base.extend<{ evening: Evening }>({
  evening: async ({ aBoard, aClient }, use) => {
    const startsAt = new Date(Date.now() + 300_000)
    const times = { startsAt, endsAt: new Date(+startsAt + 3_600_000) }
    const board = await aBoard('At a table', { ...times, mode: 'in-person', place: 'Back room' })

    const [asha, email] = [await aClient(), freshAddress('asha')]
    await asha.post(`/api/events/${board.slug}/rsvps`, { data: { name: 'Asha Rao', email } })
    await actByLink(asha, await awaitConfirmLink(asha, email), 'confirm')
    const seatLink = linkTo(await awaitSeatMail(asha, email), '/seat/')

    const teaId = await board.moderate({ type: 'propose', title: 'Tea' })
    await board.moderate({ type: 'propose', title: 'Naps' })

    async function guestNames(): Promise<string[]> {
      const { people } = await board.read()
      return people.map(({ name }: { name: string }) => name).filter((name: string) => /^(Asha Rao|Walt)/.test(name))
    }
    await use({ ...board, email, seatLink, teaId, guestNames })
  },
})

test.use({ viewport: phone, hasTouch: true })

/** Asha votes for Tea by the link in her email. */
async function voteInMailApp(mailApp: APIRequestContext, evening: Evening): Promise<void> {
  await mailApp.get(evening.seatLink)
  await (await evening.join(mailApp, 'Asha Rao')).send({ type: 'vote', topicId: evening.teaId })
}

/** Enters the address in the open sheet, and returns the code from the email. */
async function askForCode(page: Page, email: string): Promise<string> {
  const before = (await mailsTo(page.request, email)).length
  await sheetOf(page).getByLabel('Email').fill(email)
  await expect(button(page, 'Email me a code')).toBeInViewport({ ratio: 1 })
  await button(page, 'Email me a code').click()
  await expect(sheetOf(page)).toContainText(`We emailed ${email}.`)

  await expect.poll(async () => (await mailsTo(page.request, email)).length).toBeGreaterThan(before)
  return codeIn(await awaitMail(page.request, email, /Sign in/))
}

async function enterCode(page: Page, code: string): Promise<void> {
  const field = sheetOf(page).getByLabel('Code', { exact: true })
  const signIn = button(sheetOf(page), 'Sign in')
  for (const control of [field, signIn]) await expect(control).toBeInViewport({ ratio: 1 })
  await field.fill(code)
}

async function signInToSeat(page: Page, within: Locator, email: string): Promise<void> {
  await button(within, 'I have a seat').click()
  await enterCode(page, await askForCode(page, email))
}

test('a vote leads to the guest’s own seat, and both browsers share one ballot', async ({ page, evening, aDevice }) => {
  const { email, guestNames } = evening
  const mailApp = await aDevice()
  await mailApp.goto(evening.seatLink)
  await untilSaved(mailApp, () => voteFor(mailApp, 'Tea'))
  await expect(mailApp.getByText('You’re here as Asha Rao.')).toBeVisible()
  await page.goto(evening.url)
  let loads = 0
  page.on('load', () => loads++)

  await voteFor(page, 'Naps')
  await button(sheetOf(page), 'I have a seat').click()
  await expect(sheetOf(page)).toContainText('This is the site’s usual sign-in.')
  await button(page, 'Back').click()
  await expect(sheetOf(page).getByLabel('Your name')).toBeFocused()

  await button(sheetOf(page), 'I have a seat').click()
  expect(await findings(page)).toEqual([])
  const code = await askForCode(page, email)
  await expect(page.getByLabel('Code')).toBeFocused()
  await expect(page.getByLabel('Code')).toHaveAttribute('autocomplete', 'one-time-code')
  expect(await findings(page)).toEqual([])
  await enterCode(page, code)

  await expect(sheetOf(page)).toBeHidden()
  for (const device of [page, mailApp])
    for (const title of ['Tea', 'Naps']) await expect(ownVoteFor(device, title)).toBeVisible()
  expect(await guestNames()).toEqual(['Asha Rao'])
  expect(loads).toBe(0)

  await test.step('People lets the mail app’s browser forget her', async () => {
    await openPeople(mailApp)
    await button(sheetOf(mailApp), 'I’m someone else').click()
    await expect(bottomBar(mailApp).getByLabel('Your name')).toBeVisible()
  })
})

test('the sheet and its vote outlast a visit to the mail app and a reload, also on a locked board', async ({
  page,
  evening,
  aClient,
}) => {
  const { email, guestNames } = evening
  await voteInMailApp(await aClient(), evening)
  await evening.moderate({ type: 'lock-board' })
  await page.goto(evening.url)
  await voteFor(page, 'Naps')
  await button(sheetOf(page), 'I have a seat').click()
  const code = await askForCode(page, email)

  for (const state of ['hidden', 'visible'])
    await page.evaluate((value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true })
      Object.defineProperty(document, 'hidden', { value: value === 'hidden', configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }, state)
  await expect(page.getByLabel('Code')).toBeVisible()
  await page.reload()
  await enterCode(page, code)
  await expect.poll(async () => (await evening.read(page.request)).me?.votes.length).toBe(2)

  await page.reload()
  for (const title of ['Tea', 'Naps']) await expect(ownVoteFor(page, title)).toBeVisible()
  await expect(sheetOf(page)).toBeHidden()
  expect(await guestNames()).toEqual(['Asha Rao'])
})

test('the sheet says what is wrong with an address, a code or the connection', async ({ page, evening }) => {
  const { email } = evening
  await page.goto(evening.url)
  const error = sheetOf(page).locator('.field-error, .refusal')
  await button(bottomBar(page), 'I have a seat').click()
  await button(page, 'Email me a code').click()
  await expect(error).toHaveText('That doesn’t look like an email address.')

  await page.getByLabel('Email').fill(email)
  await page.context().setOffline(true)
  await button(page, 'Email me a code').click()
  await expect(error).toContainText('Check your connection')
  await page.context().setOffline(false)

  const right = await askForCode(page, email)
  const wrong = right === '000000' ? '000001' : '000000'
  await enterCode(page, '12')
  await button(sheetOf(page), 'Sign in').click()
  await expect(error).toHaveText('The code has 6 digits.')
  await enterCode(page, wrong)
  await expect(error).toHaveText(
    'That’s not the right code. 4 tries left. Use the newest email’s code, or any email’s link.',
  )

  const expire = `UPDATE "SignInRequest" SET "expiresAt" = now() - interval '1 second' WHERE email = $1`
  await query(expire, email)
  await enterCode(page, right)
  await expect(error).toContainText('no longer works')
  await expect(page.getByLabel('Email')).toHaveValue(email)

  // A sheet that was closed by mistake still takes its code.
  const code = await askForCode(page, email)
  await button(sheetOf(page), 'Close').click()
  await button(bottomBar(page), 'I have a seat').click()
  await enterCode(page, code)
  await expect(sheetOf(page)).toBeHidden()
  await expect.poll(evening.guestNames).toEqual(['Asha Rao'])
})

test('an address without a seat gets an account, and its topic is proposed once', async ({ page, evening }) => {
  await page.goto(evening.url)
  await topicField(page).fill('Cups')
  await button(page, 'Propose').click()
  await signInToSeat(page, sheetOf(page), freshAddress('walt'))

  await expect(sheetOf(page).getByLabel('Your name')).toBeFocused()
  await expect(sheetOf(page).locator('.field-error, .refusal')).toHaveCount(0)
  await expect(sheetOf(page).getByLabel('Code', { exact: true })).toBeHidden()
  await button(sheetOf(page), 'Sign in').click()
  await expect(sheetOf(page).locator('.field-error')).toContainText('What name should others see?')

  await sheetOf(page).getByLabel('Your name').fill('Walt')
  await button(sheetOf(page), 'Sign in').click()
  await expect(topicField(page)).toHaveValue('')
  // The field empties before the server has answered.
  await expect.poll(async () => (await evening.read()).topics.length).toBe(3)
  expect(await evening.guestNames()).toEqual(['Walt'])
})

test('a guest who typed her name is there twice, and marked, until she signs in', async ({
  page,
  evening,
  aClient,
  aDevice,
}) => {
  await voteInMailApp(await aClient(), evening)
  await page.goto(evening.url)
  await joinBoardAs(page, 'Asha Rao')
  await expect(page.getByText('Your name is here twice.')).toBeVisible()

  const moderator = await aDevice({ viewport: { width: 1280, height: 720 }, hasTouch: false })
  await openAs('moderator', moderator, evening)
  await openPeople(moderator)
  const marks = moderator.getByText('Same name', { exact: true })
  await expect(marks).toHaveCount(2)

  await expect(button(moderator, 'Remove Asha Rao from the board')).toBeHidden()
  await button(moderator, 'More for Asha Rao (guest)').click()
  await expect(button(moderator, 'Remove Asha Rao from the board')).toBeInViewport()
  expect(await axeFindings(moderator)).toEqual([])

  await openPeople(page)
  await signInToSeat(page, sheetOf(page), evening.email)
  await expect(ownVoteFor(page, 'Tea')).toBeVisible()
  await expect(marks).toHaveCount(0)
  expect(await evening.guestNames()).toEqual(['Asha Rao'])
})
