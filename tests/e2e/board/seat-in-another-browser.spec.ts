import { type Browser, expect, type Locator, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { bottomBar } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { actByLink, awaitConfirmLink, awaitSeatMail, joinBoardAs } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, postponeMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { awaitMail, freshAddress, linkTo, mailsTo, signInAs } from '#tests/support/sites/site'

// A guest's seat is in their mail app's browser, and the QR code opens another one. `page` is the moderator's.

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true })
const sheetOf = (phone: Page) => phone.getByRole('dialog')
const voteFor = (phone: Page, title: string) => phone.getByRole('button', { name: `Vote for ${title}` }).click()
const ownVoteFor = (phone: Page, title: string) => button(phone, `Voted. Take back your vote for ${title}`)
const openPeople = (phone: Page) => phone.getByRole('button', { name: /^People on this board/ }).click()

const phones: Page[] = []
const eventIds: string[] = []

test.afterEach(async () => {
  for (const phone of phones.splice(0)) await phone.context().close()
  for (const id of eventIds.splice(0)) await postponeMeeting(id)
})

async function openOnPhone(browser: Browser, path: string): Promise<Page> {
  const { baseURL = '' } = test.info().project.use
  const context = await browser.newContext({ baseURL, viewport: { width: 390, height: 664 }, hasTouch: true })
  const phone = await context.newPage()
  phones.push(phone)
  await phone.goto(path)
  return phone
}

/** An event that starts soon, with two topics. Asha has a seat, and has voted for Tea by the link in her email. */
async function anEvening(page: Page, browser: Browser, settings?: object) {
  const startsAt = new Date(Date.now() + 300_000)
  const times = { startsAt, endsAt: new Date(+startsAt + 3_600_000) }
  const { id, slug } = await aMeeting('At a table', { ...times, mode: 'in-person', place: 'Back room' })
  eventIds.push(id)

  const email = freshAddress('asha')
  await page.request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Asha Rao', email } })
  await actByLink(page.request, await awaitConfirmLink(page.request, email), 'confirm')
  const seatLink = linkTo(await awaitSeatMail(page.request, email), '/seat/')
  await page.context().clearCookies()

  await signInAs(page, 'organizer')
  const readBoard = async () => (await page.request.get(`/api/boards/${id}`)).json()
  async function moderate(command: object): Promise<void> {
    const answer = await page.request.post(`/api/boards/${id}/commands`, { data: { id: newId(), ...command } })
    expect(answer.status(), await answer.text()).toBe(200)
  }
  await readBoard()
  if (settings) await moderate({ type: 'change-settings', settings })
  await page.request.post(`/api/boards/${id}/participants`, { data: { id: newId(), name: 'Mo' } })
  for (const title of ['Tea', 'Naps']) await moderate({ type: 'propose', title })

  const mailApp = await openOnPhone(browser, seatLink)
  await voteFor(mailApp, 'Tea')
  await expect
    .poll(async () => (await (await mailApp.request.get(`/api/boards/${id}`)).json()).me?.votes.length)
    .toBe(1)

  const path = `/events/${slug}/board`
  const guestNames = async () =>
    (await readBoard()).people.map(({ name }: { name: string }) => name).filter(isGuestName)
  return { email, path, mailApp, moderate, readBoard, guestNames, scan: () => openOnPhone(browser, path) }
}

const isGuestName = (name: string) => /^(Asha Rao|Walt)/.test(name)

/** Enters the address in the open sheet, and returns the code from the email. */
async function askForCode(phone: Page, email: string): Promise<string> {
  const before = (await mailsTo(phone.request, email)).length
  await sheetOf(phone).getByLabel('Email').fill(email)
  await expect(button(phone, 'Email me a code')).toBeInViewport({ ratio: 1 })
  await button(phone, 'Email me a code').click()
  await expect(sheetOf(phone)).toContainText(`We emailed ${email}.`)

  await expect.poll(async () => (await mailsTo(phone.request, email)).length).toBeGreaterThan(before)
  return /^\s*(\d{6})\s*$/m.exec((await awaitMail(phone.request, email, /Sign in/)).text)?.[1] ?? ''
}

async function enterCode(phone: Page, code: string): Promise<void> {
  const field = sheetOf(phone).getByLabel('Code', { exact: true })
  const signIn = button(sheetOf(phone), 'Sign in')
  for (const control of [field, signIn]) await expect(control).toBeInViewport({ ratio: 1 })
  await field.fill(code)
  await signIn.click()
}

async function signInToSeat(phone: Page, within: Locator, email: string): Promise<void> {
  await button(within, 'I have a seat').click()
  await enterCode(phone, await askForCode(phone, email))
}

test('a vote leads to the guest’s own seat, and both browsers share one ballot', async ({ page, browser }) => {
  const { email, mailApp, scan, guestNames } = await anEvening(page, browser)
  const phone = await scan()
  let loads = 0
  phone.on('load', () => loads++)

  await voteFor(phone, 'Naps')
  await button(sheetOf(phone), 'I have a seat').click()
  await expect(sheetOf(phone)).toContainText('This is the site’s usual sign-in.')
  await button(phone, 'Back').click()
  await expect(sheetOf(phone).getByLabel('Your name')).toBeFocused()

  await button(sheetOf(phone), 'I have a seat').click()
  expect([...(await axeFindings(phone)), ...(await sidewaysFindings(phone))]).toEqual([])
  const code = await askForCode(phone, email)
  await expect(phone.getByLabel('Code')).toBeFocused()
  await expect(phone.getByLabel('Code')).toHaveAttribute('autocomplete', 'one-time-code')
  expect([...(await axeFindings(phone)), ...(await sidewaysFindings(phone))]).toEqual([])
  await enterCode(phone, code)

  await expect(sheetOf(phone)).toBeHidden()
  for (const device of [phone, mailApp])
    for (const title of ['Tea', 'Naps']) await expect(ownVoteFor(device, title)).toBeVisible()
  expect(await guestNames()).toEqual(['Asha Rao'])
  expect(loads).toBe(0)
})

test('the sheet and its vote outlast a visit to the mail app, and a reload', async ({ page, browser }) => {
  const { email, mailApp, scan } = await anEvening(page, browser)
  const phone = await scan()
  await voteFor(phone, 'Naps')
  await button(sheetOf(phone), 'I have a seat').click()
  const code = await askForCode(phone, email)

  for (const state of ['hidden', 'visible'])
    await phone.evaluate((value) => {
      Object.defineProperty(document, 'visibilityState', { value, configurable: true })
      Object.defineProperty(document, 'hidden', { value: value === 'hidden', configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }, state)
  await expect(phone.getByLabel('Code')).toBeVisible()
  await phone.reload()
  await enterCode(phone, code)
  await expect(ownVoteFor(mailApp, 'Naps')).toBeVisible()

  await phone.reload()
  await expect(ownVoteFor(phone, 'Naps')).toBeVisible()
  await expect(sheetOf(phone)).toBeHidden()
})

test('the sheet says what is wrong with an address, a code or the connection', async ({ page, browser }) => {
  const { email, scan } = await anEvening(page, browser)
  const phone = await scan()
  const error = sheetOf(phone).locator('.field-error, .refusal')
  await button(bottomBar(phone), 'I have a seat').click()
  await button(phone, 'Email me a code').click()
  await expect(error).toHaveText('That doesn’t look like an email address.')

  await phone.getByLabel('Email').fill(email)
  await phone.context().setOffline(true)
  await button(phone, 'Email me a code').click()
  await expect(error).toContainText('Check your connection')
  await phone.context().setOffline(false)

  const wrong = (await askForCode(phone, email)) === '000000' ? '000001' : '000000'
  await enterCode(phone, '12')
  await expect(error).toHaveText('The code has 6 digits.')
  for (const left of ['4 tries', '3 tries', '2 tries', '1 try']) {
    await enterCode(phone, wrong)
    await expect(error).toHaveText(`That’s not the right code. ${left} left.`)
  }
  await enterCode(phone, wrong)
  await expect(error).toContainText('no longer works')
  await expect(phone.getByLabel('Email')).toHaveValue(email)

  const expired = await askForCode(phone, email)
  const expire = `UPDATE "SignInRequest" SET "expiresAt" = now() - interval '1 second' WHERE email = $1`
  await rowsOf(await siteDatabase(), expire, [email])
  await enterCode(phone, expired)
  await expect(error).toContainText('no longer works')

  // A sheet that was closed by mistake still takes its code.
  const code = await askForCode(phone, email)
  await button(sheetOf(phone), 'Close').click()
  await button(bottomBar(phone), 'I have a seat').click()
  await enterCode(phone, code)
  await expect(ownVoteFor(phone, 'Tea')).toBeVisible()
})

test('an address without a seat gets an account, and its topic is proposed once', async ({ page, browser }) => {
  const { scan, readBoard, guestNames } = await anEvening(page, browser)
  const phone = await scan()
  await phone.getByLabel('What should we talk about?').fill('Cups')
  await button(phone, 'Propose').click()
  await signInToSeat(phone, sheetOf(phone), freshAddress('walt'))

  await expect(sheetOf(phone).getByLabel('Your name')).toBeFocused()
  await expect(sheetOf(phone).locator('.field-error, .refusal')).toHaveCount(0)
  await expect(sheetOf(phone).getByLabel('Code', { exact: true })).toBeHidden()
  await button(sheetOf(phone), 'Sign in').click()
  await expect(sheetOf(phone).locator('.field-error')).toContainText('What name should others see?')

  await sheetOf(phone).getByLabel('Your name').fill('Walt')
  await button(sheetOf(phone), 'Sign in').click()
  await expect(phone.getByLabel('What should we talk about?')).toHaveValue('')
  // The field empties before the server has answered.
  await expect.poll(async () => (await readBoard()).topics.length).toBe(3)
  expect(await guestNames()).toEqual(['Asha Rao', 'Walt'])
})

test('the sheet asks an account without a name for one', async ({ page, browser }) => {
  const { scan } = await anEvening(page, browser)
  const email = freshAddress('walt')
  await rowsOf(await siteDatabase(), `INSERT INTO "Person" (id, email, name) VALUES ($1, $2, '')`, [newId(), email])

  const phone = await scan()
  await signInToSeat(phone, bottomBar(phone), email)

  await expect(sheetOf(phone).getByLabel('Your name')).toBeFocused()
  await expect(button(sheetOf(phone), 'Sign in')).toBeVisible()
})

for (const [board, settings] of [
  ['an anonymous topic', undefined],
  ['a topic under the Chatham House Rule', { chathamHouse: true }],
] as const)
  test(`${board} waits for a second press after the sign-in`, async ({ page, browser }) => {
    const { email, scan, readBoard, guestNames } = await anEvening(page, browser, settings)
    const phone = await scan()
    const title = phone.getByLabel('What should we talk about?')
    await title.fill('Cups')
    if (!settings) await phone.getByLabel('Post anonymously').check()
    await button(phone, 'Propose').click()
    await signInToSeat(phone, sheetOf(phone), email)

    await expect(phone.locator('.field-error')).toContainText('Wait a little, then send it again.')
    await expect(ownVoteFor(phone, 'Tea')).toBeVisible()
    await expect(title).toHaveValue('Cups')
    expect((await readBoard()).topics).toHaveLength(2)

    await button(phone, 'Propose').click()
    await expect.poll(async () => (await readBoard()).topics.length).toBe(3)
    expect((await readBoard()).topics.at(-1)).not.toHaveProperty('authorId')
    expect(await guestNames()).toEqual(['Asha Rao'])
  })

for (const [board, command, reason] of [
  ['a locked board', { type: 'lock-board' }, 'no one new can join'],
  ['a board for RSVPs only', { type: 'change-settings', settings: { admission: 'rsvps' } }, 'Only people with an RSVP'],
] as const)
  test(`${board} admits the guest with a seat, and no one else who signs in`, async ({ page, browser }) => {
    const { email, moderate, scan, guestNames } = await anEvening(page, browser)
    await moderate(command)

    const phone = await scan()
    await voteFor(phone, 'Naps')
    await button(sheetOf(phone), 'I have a seat').click()
    await expect(sheetOf(phone)).toHaveAccessibleName('Sign in to vote')
    await expect(sheetOf(phone).getByText('If you joined it before')).toBeVisible({
      visible: command.type === 'lock-board',
    })
    await enterCode(phone, await askForCode(phone, email))
    for (const title of ['Tea', 'Naps']) await expect(ownVoteFor(phone, title)).toBeVisible()

    const other = await scan()
    await signInToSeat(other, bottomBar(other), freshAddress('walt'))
    await sheetOf(other).getByLabel('Your name').fill('Walt')
    await button(sheetOf(other), 'Sign in').click()
    await expect(sheetOf(other)).toBeHidden()
    await expect(bottomBar(other)).toContainText(reason)
    await expect(button(other, 'I have a seat')).toBeHidden()
    expect(await guestNames()).toEqual(['Asha Rao'])
  })

test('the closed board leads a guest who took part to the closing round', async ({ page, browser }) => {
  const { email, moderate, readBoard, scan } = await anEvening(page, browser)
  await moderate({ type: 'set-phase', phase: 'discussing' })
  await moderate({ type: 'start-topic', topicId: (await readBoard()).topics[0].id })
  await moderate({ type: 'set-phase', phase: 'closed' })

  const phone = await scan()
  await signInToSeat(phone, bottomBar(phone), email)
  await expect(phone.getByLabel('What’s your takeaway?')).toBeVisible()
  await expect(phone.getByText('Email me the notes')).toHaveCount(0)
})

test('a guest who typed her name is there twice, and marked, until she signs in', async ({ page, browser }) => {
  const { email, path, scan, guestNames } = await anEvening(page, browser)
  const phone = await scan()
  await joinBoardAs(phone, 'Asha Rao')
  await expect(phone.getByText('Your name is here twice.')).toBeVisible()
  await page.goto(path)
  await openPeople(page)
  await expect(page.getByText('Same name', { exact: true })).toHaveCount(2)

  await expect(button(page, 'Remove Asha Rao from the board')).toBeHidden()
  await button(page, 'More for Asha Rao (guest)').click()
  await expect(button(page, 'Remove Asha Rao from the board')).toBeInViewport()
  expect(await axeFindings(page)).toEqual([])

  await openPeople(phone)
  await signInToSeat(phone, sheetOf(phone), email)
  await expect(ownVoteFor(phone, 'Tea')).toBeVisible()
  await expect(page.getByText('Same name', { exact: true })).toHaveCount(0)
  expect(await guestNames()).toEqual(['Asha Rao'])
})

test('“You’re here as” leaves with the next phase, and stays in People', async ({ page, browser }) => {
  const { mailApp, moderate, readBoard } = await anEvening(page, browser)
  await expect(mailApp.getByText('You’re here as Asha Rao.')).toBeVisible()
  await moderate({ type: 'set-phase', phase: 'voting' })
  await expect(mailApp.getByText('You’re here as Asha Rao.')).toBeHidden()

  await moderate({ type: 'set-phase', phase: 'discussing' })
  await moderate({ type: 'start-topic', topicId: (await readBoard()).topics[0].id })
  await mailApp.reload()
  await expect(button(mailApp, 'Raise hand')).toBeVisible()
  await expect(mailApp.getByText('You’re here as Asha Rao.')).toBeHidden()

  await openPeople(mailApp)
  await button(sheetOf(mailApp), 'I’m someone else').click()
  await expect(bottomBar(mailApp).getByLabel('Your name')).toBeVisible()
})
