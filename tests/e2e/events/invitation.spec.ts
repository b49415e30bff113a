import { expect, type Route } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { findings, phone } from '#tests/e2e/support/screen'
import { awaitSeatMail, saveSeatButton } from '#tests/support/browser/guest'
import { sidewaysFindings } from '#tests/support/browser/looks'
import { inMinutes } from '#tests/support/community/meeting'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'
import { anInvitedPerson, aSubscriber, invite, propose, uniqueTitle } from '#tests/support/sites/event-scenes'
import { linkTo, signInAs, signInByApi, unfold } from '#tests/support/sites/site'

// What a phone's browser leaves for the page.
test.use({ viewport: phone })

test('an organizer has the note and Send on the first screen, and a typed day outlasts the preview', async ({
  page,
}) => {
  const send = page.getByRole('button', { name: /^Send to/ })
  const sendColor = () => send.evaluate((button) => getComputedStyle(button).color)
  await aSubscriber('Bo')
  await signInAs(page, 'organizer')
  await page.goto(paths.organizeAnnounce((await aMeeting('Two taps', { mode: 'in-person', place: 'Back room' })).id))
  for (const part of [page.getByLabel('Personal note'), send]) await expect(part).toBeInViewport({ ratio: 1 })

  const asMain = await sendColor()
  await unfold(page, 'Send it later')
  await expect(page.getByRole('button', { name: 'Save schedule' })).toBeInViewport()
  await expect.poll(sendColor).not.toBe(asMain)

  await page.getByLabel('Personal note').fill('We have **cake**.')
  await page.getByLabel('Days before the event').fill('2')
  await expect(page.getByRole('button', { name: /^Schedule for July 7/ })).toBeVisible()
  await page.getByRole('button', { name: 'Send me a test' }).click()
  await expect(page.getByText('It’s on its way to you.')).toBeVisible()
  await page.getByRole('button', { name: 'Save and preview' }).click()
  await expect(page.frameLocator('iframe').locator('strong')).toHaveText('cake')
  await expect(page.getByText('We’ll invite subscribers')).toBeHidden()
  await expect(page.getByLabel('Days before the event')).toHaveValue('2')
})

test('Back after a lost answer to Save my seat asks for a topic, and leads to the board', async ({ page, request }) => {
  const event = await aMeeting('A lost answer', { mode: 'in-person', place: 'Back room' })
  await signInByApi(request, 'organizer')
  const { link } = await invite(request, event, 'Ana')
  await page.goto(link)

  // Sent by another client, so that the answer's cookies never reach the page.
  async function loseAnswer(route: Route): Promise<void> {
    const sent = route.request()
    const headers = { origin: new URL(sent.url()).origin, 'content-type': 'application/x-www-form-urlencoded' }
    await fetch(sent.url(), { method: 'POST', headers, body: sent.postData(), redirect: 'manual' })
    await route.abort('connectionreset')
  }
  await page.route('**/api/invitations/*', loseAnswer, { times: 1 })
  await saveSeatButton(page).click()
  await expect(page.locator('body.neterror')).toBeAttached()
  await page.evaluate(() => history.back())

  await expect(page.getByLabel('What should we talk about?')).toBeVisible()
  await expect(page.getByRole('link', { name: 'Open the board' })).toBeVisible()
})

test('an invited person’s pages fit a phone, and are accessible', async ({ page, request }) => {
  const event = await aMeeting('Two taps', { mode: 'in-person', place: 'Back room', plusOnes: 1 })
  const main = page.getByRole('main')
  const cantMakeIt = main.getByRole('button', { name: 'Can’t make it' })
  await signInByApi(request, 'organizer')
  const { email, link } = await invite(request, event, 'Ana')

  await test.step('the invitation has the event and both answers on the first screen', async () => {
    await page.goto(link)
    const words = [/July 9/, 'Back room'].map((some) => main.getByText(some).first())
    for (const part of [main.locator('.event-cover'), ...words, saveSeatButton(main), cantMakeIt])
      await expect(part).toBeInViewport({ ratio: 1 })
    expect(await findings(page)).toEqual([])
  })

  await test.step('after a no', async () => {
    await cantMakeIt.click()
    await expect(main).toContainText('If we publish notes, we’ll email them to you')
    expect(await findings(page)).toEqual([])
  })

  await test.step('with a seat and a topic', async () => {
    const topic = main.getByLabel('What should we talk about?')
    await main.getByRole('button', { name: 'Change my answer' }).click()
    await saveSeatButton(main).click()
    await topic.fill('Node.js vs. <Deno>…')
    await main.getByRole('button', { name: 'Propose' }).click()
    await expect(main.locator('.sticky-note')).toContainText('Node.js vs. <Deno>…')
    await expect(topic).toBeHidden()
    expect(await findings(page)).toEqual([])
  })

  await test.step('the event’s page, which knows them', async () => {
    await page.goto(`/events/${event.slug}`)
    await expect(page.locator('#rsvp')).toContainText('You RSVP’d as Ana.')
    expect(await findings(page)).toEqual([])
  })

  await test.step('the ticket is on the first screen', async () => {
    await page.goto(linkTo(await awaitSeatMail(request, email), '/rsvp/'))
    await expect(page.getByRole('img', { name: 'QR code for check-in' })).toBeInViewport({ ratio: 1 })
    await expect(page.getByLabel('Show my name')).toBeHidden()
  })
})

test('whoever comes to add topics to a scheduled invitation doesn’t send it, and keeps their note', async ({
  page,
}) => {
  await aSubscriber('Di')
  await signInAs(page, 'organizer')
  const event = await aMeeting(uniqueTitle('Scheduled'), { inviteDays: 7 })
  await propose(page.request, event, 'Clock skew')
  const main = page.getByRole('main')
  const mainButton = main.locator('.button-primary').visible()
  const send = main.getByRole('button', { name: /^Send to/ })

  await page.clock.install()
  await page.goto(paths.organizeMessages(event.id))
  await main.getByRole('link', { name: 'Add 1 new topic to the emails' }).click()
  await expect(mainButton).toHaveText('Add these topics')
  await expect(mainButton).toBeInViewport({ ratio: 1 })
  await expect(send).toBeHidden()

  await page.getByLabel('Personal note').fill('Bring a mug.')
  await main.getByRole('button', { name: 'Add these topics' }).click()
  await expect(page.frameLocator('iframe').getByText('Bring a mug.').last()).toBeVisible()
  await expect(main.getByRole('list', { name: 'New topics' })).toHaveCount(0)
  await expect(main).toContainText('We’ll invite subscribers on')

  await unfold(page, 'Send it now')
  await expect(send).toBeVisible()
  // The clock stands still, so the next press is a second one.
  await page.clock.pauseAt(Date.now() + 60_000)
  await main.getByRole('button', { name: 'Hold the invitation' }).click()
  await expect(main.getByRole('button', { name: 'Resume the schedule' })).toBeDisabled()
  await expect(mainButton).toHaveText(/^Send to/)
})

test('the page that sends the topics fits a phone', async ({ page }) => {
  const event = await aMeeting('Soon', inMinutes(48 * 60))
  await anInvitedPerson(event, 'Sue Late')
  await signInAs(page, 'organizer')
  await propose(page.request, event, 'Clock skew')

  await page.goto(paths.organizeSendTopics(event.id))
  // Other tests expect the sample's next event.
  await postponeMeeting(event.id)

  await expect(page.frameLocator('iframe').getByText('Clock skew')).toBeVisible()
  expect(await sidewaysFindings(page)).toEqual([])
})
