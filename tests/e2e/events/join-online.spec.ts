import { createServer, type Server } from 'node:http'
import { expect, type Page } from '@playwright/test'
import { chooseInMenu, openMenu } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { button, findings } from '#tests/e2e/support/screen'
import { saveSeat } from '#tests/support/browser/guest'
import { inMinutes, type Meeting } from '#tests/support/community/meeting'
import { aMeeting, postponeMeeting, query } from '#tests/support/database/dump'
import { changeMeeting, personalLinksOf, proposeAsGuest } from '#tests/support/sites/event-scenes'
import { freshAddress, signInAs } from '#tests/support/sites/site'

/** A page on this machine that stands in for the meeting. */
let meeting: Server
let room: string

test.beforeAll(async () => {
  meeting = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html')
    response.end('<title>Meeting</title><h1>You are in the meeting.</h1>')
  })
  await new Promise<void>((resolve) => meeting.listen(0, '127.0.0.1', resolve))
  const address = meeting.address()
  room = typeof address === 'object' && address ? `http://127.0.0.1:${address.port}/room` : ''
})
test.afterAll(() => meeting.close())

let event: Meeting

// A live event would lead the home page of other tests.
test.afterEach(() => postponeMeeting(event.id))

/** Creates the test's event, with a call that starts in so many minutes. */
async function aCallIn(minutes: number): Promise<Meeting> {
  event = await aMeeting('A call', { ...inMinutes(minutes), joinUrl: room })
  return event
}

/** Expects that a press opens the call in a new tab, and leaves the board in this one. */
async function expectCallAndBoard(page: Page, press: () => Promise<void>): Promise<void> {
  const [call] = await Promise.all([page.context().waitForEvent('page'), press()])
  await expect(call).toHaveURL(room)
  await expect(page).toHaveURL(`/events/${event.slug}/board`)
}

const peopleOnBoard = async (page: Page) => (await (await page.request.get(`/api/boards/${event.id}`)).json()).people

test('a guest’s personal link opens the call and the board, which leads only them back to the call', async ({
  page,
  request,
}) => {
  const { call } = await personalLinksOf(request, await aCallIn(120), 'Grace')

  await test.step('too early', async () => {
    await page.goto(call)
    await expect(page.getByText('The meeting isn’t open yet.')).toBeVisible()
    expect(await findings(page)).toEqual([])
  })

  await test.step('in time', async () => {
    await changeMeeting(event.id, inMinutes(10))
    await page.getByRole('link', { name: 'Check again' }).click()
    await expect(page.getByText('You’re joining as Grace')).toBeVisible()
    expect(await findings(page)).toEqual([])

    await expectCallAndBoard(page, () => button(page, 'Join').click())
    await expect(page.getByText('You’re here as Grace.')).toBeVisible()
  })

  await test.step('back to the call', () => expectCallAndBoard(page, () => button(page, 'Join online').click()))

  await test.step('but not for the next guest of that browser', async () => {
    const reloaded = page.waitForEvent('load')
    await page.getByRole('button', { name: /^People on this board/ }).click()
    await button(page, 'Change name').click()
    await button(page, 'Join as someone else').click()
    await reloaded

    await expect(page.locator('.connection.on')).toBeAttached()
    await expect(await openMenu(page)).toBeVisible()
    await expect(page.getByRole('button', { name: 'Join online' })).toHaveCount(0)
  })
})

test('the personal link offers alerts no more after either answer', async ({ page, request }) => {
  const { call } = await personalLinksOf(request, await aCallIn(10), 'Grace')
  const offer = page.getByText('Don’t miss a vote')

  for (const answer of ['No thanks', 'Turn on sound and notifications'])
    await test.step(answer, async () => {
      await page.goto(call)
      await expect(offer).toBeVisible()

      await button(page, answer).click()
      await expect(offer).toBeHidden()
      await expect(page.getByText(/^Sound (and notifications are|is) on\./)).toBeVisible({
        visible: answer !== 'No thanks',
      })

      await page.reload()
      await expect(page.getByText('You’re joining as Grace')).toBeVisible()
      await expect(offer).toHaveCount(0)
      await page.evaluate(() => localStorage.clear())
    })
})

test('someone else with a guest’s link gets the call twice, but never their seat', async ({ page, request }) => {
  const { seat } = await personalLinksOf(request, await aCallIn(10), 'Grace')
  await page.goto(`${seat}?to=event`)
  await expect(page.getByText('You’re joining as Grace')).toBeVisible()

  await expectCallAndBoard(page, () => button(page, 'I’m someone else').click())
  await expectCallAndBoard(page, () => chooseInMenu(page, 'Join online'))

  await expect(page.getByText('Grace')).toHaveCount(0)
  expect(await query('SELECT "cameAt" FROM "Rsvp" WHERE "eventId" = $1', event.id)).toEqual([{ cameAt: null }])
})

test('the board leads a latecomer with a seat to the call, and counts them once they open it', async ({
  page,
  request,
}) => {
  await page.goto((await personalLinksOf(request, await aCallIn(-10), 'Grace')).seat)
  const toCall = page.getByRole('link', { name: 'Go to the call' })
  await expect(toCall).toHaveAttribute('href', /^\/j\//)

  await chooseInMenu(page, 'Join online')
  await page.keyboard.press('Escape')
  await expect(page.getByText('You’re here as Grace.')).toBeVisible()
  await expect(toCall).toHaveCount(0)

  await page.getByRole('button', { name: 'I’m someone else' }).click()
  await expect(page.getByLabel('Your name')).toBeVisible()
  const menu = await openMenu(page)
  await expect(menu.getByRole('button', { name: 'Join online' })).toBeVisible()
})

for (const [link, name] of [
  ['call', 'Join'],
  ['seat', 'Join as Grace'],
] as const)
  test(`“${name}” in a tab from before a change of name joins with the new name`, async ({ page, request }) => {
    await page.goto((await personalLinksOf(request, await aCallIn(10), 'Grace'))[link])
    const rename = `UPDATE "Person" SET name = 'Grace H.' WHERE id IN (SELECT "personId" FROM "Rsvp" WHERE "eventId" = $1)`
    await query(rename, event.id)

    await button(page, name).click()

    await expect(page.getByText('You’re here as')).toBeVisible()
    expect(await peopleOnBoard(page)).toMatchObject([{ name: 'Grace H.' }])
  })

test('a guest who gave a name becomes one person with their seat when they ask to', async ({ page, request }) => {
  const { seat } = await personalLinksOf(request, await aCallIn(3000), 'Grace')
  await proposeAsGuest(page.request, event, 'G.', 'Clock skew')

  await page.goto(seat)
  await button(page, 'That’s me').click()

  await expect(page.getByText('You’re here as Grace.')).toBeVisible()
  expect(await peopleOnBoard(page)).toMatchObject([{ name: 'Grace' }])
})

test('an organizer opens the call from the event’s page, and gets the board behind it', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto(`/events/${(await aCallIn(5)).slug}`)

  await expectCallAndBoard(page, () => page.getByRole('link', { name: 'Join', exact: true }).click())
})

test('a member goes from the board straight into the call, without a second board', async ({ page }) => {
  await saveSeat(page.request, (await aCallIn(5)).slug, freshAddress('mia'))
  await page.goto(`/events/${event.slug}/board`)

  await expectCallAndBoard(page, () => button(page, 'Join online').click())
})

test('the event’s page offers a guest Join by itself when it is time', async ({ page }) => {
  await saveSeat(page.request, (await aCallIn(20)).slug, freshAddress('grace'))
  await page.clock.install()
  await page.goto(`/events/${event.slug}`)
  await expect(page.getByText(/^Starts in/)).toHaveCount(0)

  await changeMeeting(event.id, inMinutes(14))
  await page.clock.fastForward('06:00')

  await expect(page.getByText(/^Starts in 1\d minutes$/)).toBeVisible()
  await expectCallAndBoard(page, () => button(page, 'Join').click())
})
