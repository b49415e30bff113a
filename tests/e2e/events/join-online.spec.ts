import { createServer, type Server } from 'node:http'
import { expect, type Page } from '@playwright/test'
import { bottomBar, chooseInMenu, openMenu } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import {
  addNameAs,
  awaitConfirmCode,
  awaitConfirmLink,
  awaitSeatMail,
  confirmSeat,
  expectSeatSaved,
  saveSeatButton,
} from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { freshAddress, linkTo, signInAs } from '#tests/support/sites/site'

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

const inMinutes = (minutes: number) => ({
  startsAt: new Date(Date.now() + minutes * 60_000),
  endsAt: new Date(Date.now() + (minutes + 60) * 60_000),
})

async function move(id: string, minutes: number): Promise<void> {
  const { startsAt, endsAt } = inMinutes(minutes)
  const change = 'UPDATE "Event" SET "startsAt" = $2, "endsAt" = $3 WHERE id = $1'
  await rowsOf(await siteDatabase(), change, [id, startsAt, endsAt])
}

/** RSVPs for Grace, and returns the personal link in her invitation. */
async function comes(page: Page, slug: string): Promise<string> {
  const email = freshAddress('grace')
  await page.request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Grace', email } })
  const rsvp = new URL(await awaitConfirmLink(page.request, email)).pathname
  const confirmed = await page.request.post(`/api/rsvps/${rsvp.split('/').pop()}`, { data: { action: 'confirm' } })
  expect(confirmed.status()).toBe(200)
  const link = linkTo(await awaitSeatMail(page.request, email), '/j/')
  await page.context().clearCookies()
  return link
}

for (const scripts of [true, false])
  test.describe(scripts ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled: scripts })

    test('a guest joins online by their personal link, and organizers see them', async ({ page }) => {
      const event = await aMeeting('A meeting online', { ...inMinutes(120), joinUrl: room })
      await page.goto(await comes(page, event.slug))
      await expect(page.getByText('The meeting isn’t open yet.')).toBeVisible()
      await expect(page.getByRole('button', { name: 'Join' })).toHaveCount(0)
      if (scripts) expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])

      await move(event.id, 10)
      await page.getByRole('link', { name: 'Check again' }).click()
      await expect(page.getByText('You’re joining as Grace')).toBeVisible()
      if (scripts) expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
      const link = page.url()
      const call = page.context().waitForEvent('page')
      await page.getByRole('button', { name: 'Join' }).click()
      await expect((await call).getByRole('heading', { name: 'You are in the meeting.' })).toBeVisible()
      if (!scripts) await page.getByRole('link', { name: 'Open the board' }).click()
      await expect(page).toHaveURL(`/events/${event.slug}/board`)
      if (scripts) await expect(page.getByText('You’re here as Grace.')).toBeVisible()

      await move(event.id, -90)
      await page.goto(link)
      await expect(page.getByText('If people are still talking, you can join.')).toBeVisible()
      await move(event.id, -130)
      const answer = await page.goto(link)
      expect(answer?.headers()).toMatchObject({ 'x-robots-tag': 'noindex', 'referrer-policy': 'same-origin' })
      await expect(page.getByText('This event is over.', { exact: true })).toBeVisible()
      await signInAs(page, 'organizer')
      await page.goto(`/organize/events/${event.id}/guests?show=came`)
      await expect(page.getByRole('row').filter({ hasText: 'Grace' })).toContainText('Came online')
    })
  })

for (const answer of ['Turn on sound and notifications', 'No thanks'])
  test(`the personal link offers alerts no more after “${answer}”`, async ({ page }) => {
    const event = await aMeeting('A call with alerts', { ...inMinutes(10), joinUrl: room })
    await page.goto(await comes(page, event.slug))
    const offer = page.getByText('Don’t miss a vote')
    await expect(offer).toBeVisible()

    await page.getByRole('button', { name: answer }).click()
    await expect(offer).toBeHidden()
    await expect(page.getByText(/^Sound (and notifications are|is) on\./)).toBeVisible({
      visible: answer !== 'No thanks',
    })

    await page.reload()
    await expect(page.getByText('You’re joining as Grace')).toBeVisible()
    await expect(offer).toHaveCount(0)
    await move(event.id, -90)
  })

test('a guest returns to the call from the board, but the next guest of that browser can’t', async ({ page }) => {
  const event = await aMeeting('A call to return to', { ...inMinutes(10), joinUrl: room })
  await page.goto(await comes(page, event.slug))
  const again = page.getByRole('button', { name: 'Join online' })
  for (const button of [page.getByRole('button', { name: 'Join', exact: true }), again]) {
    await expect(button).toBeVisible()
    const call = page.context().waitForEvent('page')
    await button.click()
    await expect((await call).getByRole('heading', { name: 'You are in the meeting.' })).toBeVisible()
    await expect(page).toHaveURL(`/events/${event.slug}/board`)
  }
  const reloaded = page.waitForEvent('load')
  await page.getByRole('button', { name: /^People on this board/ }).click()
  await page.getByRole('button', { name: 'Change name', exact: true }).click()
  await page.getByRole('button', { name: 'Join as someone else' }).click()
  await reloaded
  await expect(page.locator('.connection.on')).toBeAttached()
  await expect(await openMenu(page)).toBeVisible()
  await expect(again).toHaveCount(0)
})

test('someone else with a guest’s link gets the call twice, but never their seat', async ({ page }) => {
  const event = await aMeeting('A link in a chat', { ...inMinutes(10), joinUrl: room })
  await page.goto((await comes(page, event.slug)).replace('/j/', '/seat/'))
  await expect(page).toHaveURL(`/events/${event.slug}/board`)
  await page.goto(`/events/${event.slug}`)
  await expect(page.getByText('You’re joining as Grace')).toBeVisible()

  const asSomeoneElse = () => page.getByRole('button', { name: 'I’m someone else' }).click()
  for (const openCall of [asSomeoneElse, () => chooseInMenu(page, 'Join online')]) {
    const call = page.context().waitForEvent('page')
    await openCall()
    await expect(await call).toHaveURL(room)
    await expect(page).toHaveURL(`/events/${event.slug}/board`)
  }

  await expect(page.getByText('Grace')).toHaveCount(0)
  const seats = await rowsOf(await siteDatabase(), 'SELECT "cameAt" FROM "Rsvp" WHERE "eventId" = $1', [event.id])
  expect(seats).toEqual([{ cameAt: null }])
  await move(event.id, -90)
})

test('the board leads a latecomer with a seat to the call, and counts them once they open it', async ({ page }) => {
  const event = await aMeeting('A late arrival', { ...inMinutes(-10), joinUrl: room })
  await page.goto((await comes(page, event.slug)).replace('/j/', '/seat/'))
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
  await move(event.id, -90)
})

test('the board tells someone on the waitlist when they get the call, instead of offering it', async ({ page }) => {
  const event = await aMeeting('A full call', { ...inMinutes(-10), joinUrl: room })
  const seat = (await comes(page, event.slug)).replace('/j/', '/seat/')
  const offer = page.getByRole('link', { name: 'Get the link to the call' })
  await page.goto(`/events/${event.slug}/board`)
  await expect(offer).toBeVisible()

  for (const awaitsApproval of [false, true]) {
    const wait = `UPDATE "Rsvp" SET status = 'waitlisted', "awaitsApproval" = $2 WHERE "eventId" = $1`
    await rowsOf(await siteDatabase(), wait, [event.id, awaitsApproval])
    await page.goto(seat)
    await expect(page.getByText('You’ll get the link to the call once you have a seat.')).toBeVisible()
    await expect(offer).toHaveCount(0)
  }

  const admit = `UPDATE "Rsvp" SET status = 'going', "awaitsApproval" = false WHERE "eventId" = $1`
  await rowsOf(await siteDatabase(), admit, [event.id])
  await page.getByRole('link', { name: 'Check again' }).click()
  await expect(page.getByRole('link', { name: 'Go to the call' })).toHaveAttribute('href', /^\/j\//)
  await move(event.id, -90)
})

for (const [part, button] of [
  ['/j/', 'Join'],
  ['/seat/', 'Join as Grace'],
] as const)
  test(`“${button}” in a tab from before a change of name joins with the new name`, async ({ page }) => {
    const event = await aMeeting('A tab left open', { ...inMinutes(10), joinUrl: room })
    await page.goto((await comes(page, event.slug)).replace('/j/', part))
    const rename = `UPDATE "Person" SET name = 'Grace H.' WHERE id IN (SELECT "personId" FROM "Rsvp" WHERE "eventId" = $1)`
    await rowsOf(await siteDatabase(), rename, [event.id])

    await page.getByRole('button', { name: button, exact: true }).click()
    await expect(page.getByText('You’re here as')).toBeVisible()
    const { people } = await (await page.request.get(`/api/boards/${event.id}`)).json()
    expect(people).toMatchObject([{ name: 'Grace H.' }])
    await move(event.id, -90)
  })

test('a guest who gave a name becomes one person with their seat when they ask to', async ({ page }) => {
  const event = await aMeeting('A name, then a link', { ...inMinutes(3000), joinUrl: room })
  const seat = (await comes(page, event.slug)).replace('/j/', '/seat/')
  await page.goto(`/events/${event.slug}/board`)
  await propose(page, 'Clock skew')
  await addNameAs(page, 'G.', 'Propose')
  await page.getByRole('button', { name: /^People on this board/ }).click()
  await expect(page.getByText('You’re here as G.')).toBeVisible()

  await page.goto(`${seat}?to=event`)
  await expect(page).toHaveURL(`/events/${event.slug}`)
  await expect(saveSeatButton(page)).toHaveCount(0)

  await page.goto(seat)
  await page.getByRole('button', { name: 'That’s me' }).click()
  await expect(page.getByText('You’re here as Grace.')).toBeVisible()
  const { people } = await (await page.request.get(`/api/boards/${event.id}`)).json()
  expect(people).toMatchObject([{ name: 'Grace' }])
  await move(event.id, -90)
})

/** Types a topic and sends it, without waiting for it to appear. */
async function propose(page: Page, title: string): Promise<void> {
  await page.getByLabel('What should we talk about?').fill(title)
  await page.getByRole('button', { name: 'Propose', exact: true }).click()
}

test.describe('on a phone, before the event', () => {
  test.use({ viewport: { width: 390, height: 664 } })

  test('a stranger who proposes and votes is told that they have no seat, and keeps both with one', async ({
    page,
  }) => {
    const event = await aMeeting('A topic, then a seat', { joinUrl: room })
    const [name, email] = ['Zoë <O’Neill>', freshAddress('zoe')]
    const bar = bottomBar(page)
    await page.goto(`/events/${event.slug}/board`)
    await expect(bar.getByRole('button', { name: 'I have a seat' })).toBeInViewport()
    await expect(page.getByRole('button', { name: /^Join/ })).toHaveCount(0)

    await propose(page, 'Clock skew')
    await expect(page.getByRole('dialog')).toContainText('This doesn’t save you a seat.')
    await addNameAs(page, name, 'Propose')
    await page.getByRole('button', { name: 'Vote for Clock skew' }).click()
    await expect
      .poll(async () => (await (await page.request.get(`/api/boards/${event.id}`)).json()).me.votes)
      .toHaveLength(1)
    await expect(bar.getByText('You don’t have a seat yet')).toBeInViewport()
    expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])

    await bar.getByRole('link', { name: 'Save a seat' }).click()
    await expect(page).toHaveURL(`/events/${event.slug}#rsvp`)
    await expect(page.getByLabel('Your name')).toHaveValue(name)
    await expect(page.getByLabel('What should we talk about?')).toHaveCount(0)
    await page.getByLabel('Email', { exact: true }).fill(email)
    await saveSeatButton(page).click()

    const earlierTab = await page.context().newPage()
    await earlierTab.goto(`/events/${event.slug}/board`)
    await expect(bottomBar(earlierTab)).toContainText('You don’t have a seat yet')

    const code = page.getByLabel('Code', { exact: true })
    await expect(code).toBeInViewport({ ratio: 1 })
    expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
    await code.pressSequentially(await awaitConfirmCode(page.request, email))
    await expectSeatSaved(page)

    await page.getByRole('link', { name: 'Vote on topics' }).click()
    await expect(page.getByRole('button', { name: 'Take back your vote for Clock skew' })).toBeVisible()
    await expect(page.locator('.topic')).toContainText('Your topic')
    await expect(bar).not.toContainText('seat')
    await expect(bottomBar(earlierTab)).not.toContainText('seat')
    const onBoard = 'SELECT email FROM "Participant" LEFT JOIN "Person" p ON p.id = "personId" WHERE "boardId" = $1'
    expect(await rowsOf(await siteDatabase(), onBoard, [event.id])).toEqual([{ email }])
  })

  /** Votes by name, confirms in another browser, and returns to the board in the first one. */
  async function voteAndConfirmElsewhere(page: Page) {
    const context = page.context()
    const event = await aMeeting('A vote, then a seat', { joinUrl: room })
    const email = freshAddress('vera')
    await page.goto(`/events/${event.slug}/board`)
    await propose(page, 'Clock skew')
    await addNameAs(page, 'Vera', 'Propose')
    await page.getByRole('button', { name: 'Vote for Clock skew' }).click()
    await expect
      .poll(async () => (await (await page.request.get(`/api/boards/${event.id}`)).json()).me.votes)
      .toHaveLength(1)
    await bottomBar(page).getByRole('link', { name: 'Save a seat' }).click()
    await expect(page.getByLabel('Your name')).toHaveValue('Vera')
    await page.getByLabel('Email', { exact: true }).fill(email)
    await saveSeatButton(page).click()
    await expect(page.getByRole('main')).toContainText('Check your email')

    const firstBrowser = await context.cookies()
    await context.clearCookies()
    await page.goto(await awaitConfirmLink(page.request, email))
    await expect(page.getByLabel('Bring along my vote from the board')).toBeChecked()
    await confirmSeat(page)
    await page.getByRole('link', { name: 'Vote on topics' }).click()
    await expect(page.getByRole('button', { name: 'Take back your vote for Clock skew' })).toBeVisible()
    await expect(page.locator('.topic')).not.toContainText('Your topic')

    await context.clearCookies()
    await context.addCookies(firstBrowser)
    await page.reload()
    return { event, email }
  }

  test('a voter who confirmed elsewhere enters the code, and votes again with one press', async ({ page }) => {
    const { event, email } = await voteAndConfirmElsewhere(page)
    await page.goto(`/events/${event.slug}`)
    await page.getByLabel('Code', { exact: true }).fill(await awaitConfirmCode(page.request, email))
    await page.getByRole('link', { name: 'Vote on topics' }).click()
    await expect(page.getByRole('button', { name: 'Vote for Clock skew' })).toHaveAccessibleDescription(
      'Your votes moved to your RSVP.',
    )

    await bottomBar(page).getByRole('button', { name: 'That’s me' }).click()
    await expect(page.getByRole('button', { name: 'Take back your vote for Clock skew' })).toBeEnabled()
  })

  test('a voter who confirms in another browser finds their vote there', async ({ page }) => {
    const { event } = await voteAndConfirmElsewhere(page)
    await expect(page.getByText('Your votes moved to your RSVP.', { exact: true })).toBeInViewport()
    await expect(page.getByRole('button', { name: 'I have a seat' })).toBeInViewport()
    await expect(page.getByRole('button', { name: 'Vote for Clock skew' })).toBeDisabled()
    await expect(page.locator('.topic')).toContainText('Your topic')

    await bottomBar(page).getByRole('button', { name: 'Sign in to vote' }).click()
    await page.getByRole('dialog', { name: 'Sign in to vote' }).getByRole('button', { name: 'Back' }).click()
    await expect(page.getByRole('dialog')).toBeHidden()

    // The evening was on paper, so no one has closed the board.
    await move(event.id, -3 * 24 * 60)
    await page.reload()
    await expect(page.getByText('This event is over. You can still read the board.')).toBeInViewport()
    await expect(bottomBar(page).getByRole('link', { name: 'Next event' })).toBeInViewport()
    await expect(page.getByRole('button', { name: /^(Propose|Vote for)/ })).toHaveCount(0)
    expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
    await page.getByRole('button', { name: 'More for Clock skew' }).click()
    await expect(page.getByRole('button', { name: 'Withdraw Clock skew' })).toBeVisible()
  })

  test('a member who lacks the board’s code is asked for it, and isn’t told that they are signed out', async ({
    page,
  }) => {
    const event = await aMeeting('A board with a code', { joinUrl: room })
    await signInAs(page, 'member')
    await page.goto(`/events/${event.slug}/board`)
    const askForCode = `UPDATE "Board" SET admission = 'code', version = version + 1 WHERE id = $1`
    await rowsOf(await siteDatabase(), askForCode, [event.id])
    await page.reload()

    await propose(page, 'Clock skew')

    await expect(page.getByRole('dialog', { name: 'Enter the board code' }).getByLabel('Board code')).toBeFocused()
    await expect(page.getByText('You’re signed out')).toHaveCount(0)
  })

  test('the bar offers a member what the form would, and Join once the event is live', async ({ page }) => {
    const event = await aMeeting('A full board', { capacity: 1, joinUrl: room })
    const bar = bottomBar(page)
    const openWith = async (change: string) => {
      await rowsOf(await siteDatabase(), `UPDATE "Event" SET ${change} WHERE id = $1`, [event.id])
      await page.goto(`/events/${event.slug}/board`)
    }
    await comes(page, event.slug)
    await signInAs(page, 'member')

    await openWith('approves = false')
    await expect(bar).toContainText('You don’t have a seat yet')
    await expect(bar.getByRole('link')).toHaveText('Join the waitlist')

    await openWith('approves = true')
    await expect(bar.getByRole('link')).toHaveText('Ask for a seat')

    await move(event.id, 120)
    await openWith('"rsvpHours" = 24')
    await expect(bar).toContainText('You don’t have a seat, and RSVPs are closed')
    await expect(bar.getByRole('link')).toHaveCount(0)

    await move(event.id, -90)

    await page.context().clearCookies()
    const live = await aMeeting('A live board', { ...inMinutes(10), joinUrl: room })
    await page.goto(`/events/${live.slug}/board`)
    await expect(bar.getByRole('button', { name: 'Join', exact: true })).toBeVisible()
    await expect(bar.getByRole('link')).toHaveCount(0)
    await move(live.id, -90)
  })
})

test('an organizer opens the call from the event’s page, and gets the board behind it', async ({ page }) => {
  const event = await aMeeting('A call to moderate', { ...inMinutes(5), joinUrl: room })
  await signInAs(page, 'organizer')
  await page.goto(`/events/${event.slug}`)
  const call = page.context().waitForEvent('page')
  await page.getByRole('link', { name: 'Join', exact: true }).click()
  await expect(await call).toHaveURL(room)
  await expect(page).toHaveURL(`/events/${event.slug}/board`)
})

test('a member goes from the board straight into the call, without a second board', async ({ page }) => {
  const event = await aMeeting('A call to come back to', { ...inMinutes(5), joinUrl: room })
  await signInAs(page, 'member')
  await page.goto(`/events/${event.slug}`)
  await saveSeatButton(page).click()
  await expect(page.getByRole('button', { name: 'Join', exact: true })).toBeVisible()
  await page.goto(`/events/${event.slug}/board`)
  const call = page.context().waitForEvent('page')
  await page.getByRole('button', { name: 'Join online' }).click()
  await expect(await call).toHaveURL(room)
})

test('a guest corrects their address, asks for invitations, and joins with one press when it is time', async ({
  page,
  browser,
}) => {
  const event = await aMeeting('A meeting that starts soon', { ...inMinutes(20), joinUrl: room })
  const [typo, email] = [freshAddress('garce'), freshAddress('grace')]
  const card = page.locator('#rsvp')
  await page.clock.install()
  await page.goto(`/events/${event.slug}`)
  await card.getByLabel('Your name').fill('Grace')
  await card.getByLabel('Email', { exact: true }).fill(typo)
  await saveSeatButton(card).click()
  await expect(card.getByText(/spam folder/)).toBeHidden()
  await expect(card.getByText(/emails an hour/)).toBeHidden()
  await card.getByText(`No email at ${typo}?`).click()
  await card.getByRole('link', { name: 'Check the address and try again' }).click()
  await expect(card.getByLabel('Your name')).toHaveValue('Grace')
  await card.getByLabel('Email', { exact: true }).fill(email)
  await saveSeatButton(card).click()
  await expect(card).toContainText(`No email at ${email}?`)

  await page.goto(await awaitConfirmLink(page.request, email))
  await page.getByRole('button', { name: /^Confirm/ }).click()
  await page.getByRole('button', { name: 'Invite me to future events' }).click()
  await expect(page.getByText('We’ll invite you to future events.')).toBeVisible()

  await page.goto(`/events/${event.slug}`)
  await expect(page.getByText(/^Starts in/)).toHaveCount(0)
  await move(event.id, 14)
  await page.clock.fastForward('06:00')
  await expect(page.getByText(/^Starts in 1\d minutes$/)).toBeVisible()
  const call = page.context().waitForEvent('page')
  await page.getByRole('button', { name: 'Join', exact: true }).click()
  await expect((await call).getByRole('heading', { name: 'You are in the meeting.' })).toBeVisible()
  await expect(page).toHaveURL(`/events/${event.slug}/board`)

  const stranger = await browser.newContext()
  const html = await (await stranger.request.get(`/events/${event.slug}`)).text()
  expect(['Get the link to the call', room, '/api/join/'].filter((text) => html.includes(text))).toEqual([
    'Get the link to the call',
  ])
  await stranger.close()
  await move(event.id, -90)
})
