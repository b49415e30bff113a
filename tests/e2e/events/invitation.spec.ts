import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { awaitSeatMail, guestWords, saveSeatButton } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, postponeMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import {
  awaitMail,
  freshAddress,
  linkTo,
  openPageMenu,
  readEvent,
  signInAs,
  signInByMail,
  unfold,
} from '#tests/support/sites/site'

// What a phone's browser leaves for the page.
test.use({ viewport: { width: 390, height: 664 } })

async function aSubscriber(name: string): Promise<string> {
  const email = freshAddress('invited')
  await rowsOf(
    await siteDatabase(),
    `WITH known AS (INSERT INTO "Person" (id, email, name) VALUES ($1, $2, $3))
     INSERT INTO "Subscription" (id, email, source, "askedAt", "confirmedAt") VALUES ($1, $2, 'home', now(), now())`,
    [newId(), email, name],
  )
  return email
}

test('a late subscriber on a phone has a seat after two taps, and the ticket on the first screen', async ({
  page,
  request,
}) => {
  const event = await aMeeting('Two taps', { mode: 'in-person', place: 'Back room', plusOnes: 1 })
  const early = await aSubscriber('Bo')
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${event.id}`)
  await page.getByRole('link', { name: 'Write the invitation' }).click()
  await expect(page.getByLabel('Personal note')).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('button', { name: /^Send to/ })).toBeInViewport({ ratio: 1 })
  const sendColor = () =>
    page.getByRole('button', { name: /^Send to/ }).evaluate((send) => getComputedStyle(send).color)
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
  await page.getByRole('button', { name: /^Send to/ }).click()
  const earlyMail = await awaitMail(request, early, /invited: Two taps/)
  const email = await aSubscriber('Ana')
  await page.goto(`/organize/events/${event.id}/messages`)
  await page.getByRole('link', { name: /^Invite \d+ more/ }).click()
  await page.getByRole('button', { name: /^Send to \d+ subscriber/ }).click()
  const mail = await awaitMail(request, email, /invited: Two taps/)
  expect(mail.text).toContain('We have cake.')

  await page.context().clearCookies()
  await page.goto(linkTo(mail, '/invitation/'))
  const main = page.getByRole('main')
  await expect(main).toContainText('This invitation is for Ana')
  await expect(main.getByRole('link', { name: 'Not you?' })).toHaveAttribute('href', `/events/${event.slug}#rsvp`)
  const words = [/July 9/, 'Back room'].map((some) => main.getByText(some).first())
  const cantMakeIt = main.getByRole('button', { name: 'Can’t make it' })
  for (const part of [main.locator('.event-cover'), ...words, saveSeatButton(main), cantMakeIt])
    await expect(part).toBeInViewport({ ratio: 1 })
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
  expect((await readEvent(request, event.slug)).going).toBe(0)
  await main.getByLabel('Who’s coming?').selectOption('1')
  await saveSeatButton(main).click()
  await expect(main).toContainText(guestWords.seatSaved)
  await expect(main).toContainText('You have 2 seats: yours, and one for your guest.')
  const calendar = main.getByRole('link', { name: 'Add to calendar' })
  await expect(calendar).toHaveAttribute('href', `/events/${event.slug}/calendar.ics`)
  expect(await page.content()).not.toMatch(/\/rsvp\/[\da-f]{8}|QR code/)
  expect((await page.context().cookies()).filter(({ name }) => name.endsWith('session'))).toEqual([])

  await expect(main.getByText(/^Propose/)).toHaveCount(1)
  await main.getByRole('link', { name: 'Open the board' }).click()
  await expect(page.getByRole('button', { name: 'Join as Ana' })).toBeVisible()

  await page.goto(linkTo(mail, '/invitation/'))
  const topic = main.getByLabel('What should we talk about?')
  await expect(topic).toHaveAccessibleDescription(/Anyone on the web can read it/)
  await topic.fill('x'.repeat(141))
  await main.getByRole('button', { name: 'Propose' }).click()
  await expect(topic).toHaveValue('x'.repeat(141))
  await expect(topic).toHaveAccessibleDescription(/up to 140 characters/)
  await topic.fill('Node.js vs. <Deno>…')
  await main.getByRole('button', { name: 'Propose' }).click()
  await expect(main.locator('.sticky-note')).toHaveText('Your topic is on the board.Node.js vs. <Deno>…')
  await expect(topic).toBeHidden()
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
  const elsewhere = await (await request.get(page.url())).text()
  for (const words of ['Deno', 'You have 2 seats', 'name="topic"']) expect(elsewhere).not.toContain(words)

  await page.goto(`/events/${event.slug}`)
  const card = page.locator('#rsvp')
  await expect(card.getByRole('heading')).toHaveText('You’re going')
  await expect(card).toContainText('You RSVP’d as Ana.')
  expect(await page.content()).not.toMatch(new RegExp(`/(?:rsvp|invitation)/[\\da-f]{8}|${email}`))
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
  expect(await (await request.get(`/events/${event.slug}`)).text()).not.toContain('You RSVP’d as')
  await card.getByText('Can’t find the email?').click()
  await card.getByRole('button', { name: 'Email me the link' }).click()
  await awaitMail(request, email, /^Your RSVP/)
  await page.goto(`/events/${event.slug}`)
  await card.getByRole('button', { name: 'Not you?' }).click()
  await expect(card.getByRole('heading')).toHaveText('Save a seat')
  expect((await readEvent(request, event.slug)).going).toBe(2)

  await page.goto(linkTo(mail, '/invitation/'))
  await expect(main.getByRole('button', { name: 'Email me my link' })).toBeVisible()
  await expect(main.getByRole('link', { name: 'Propose a topic' })).toHaveCount(0)

  await page.goto(linkTo(await awaitSeatMail(request, email), '/rsvp/'))
  await expect(page.getByRole('img', { name: 'QR code for check-in' })).toBeInViewport({ ratio: 1 })
  await expect(page.getByLabel('Show my name')).toBeHidden()

  await test.step('while the event is live, its pages lead invited guests to the board, but not to the call', async () => {
    const goLive = `UPDATE "Event" SET mode = 'online', "joinUrl" = 'https://example.org/room',
      "startsAt" = now(), "endsAt" = now() + interval '1 hour' WHERE id = $1`
    await rowsOf(await siteDatabase(), goLive, [event.id])
    const expectBoardOnly = async () => {
      await expect(main.getByRole('link', { name: 'Open the board' })).toHaveAttribute('href', /\/board$/)
      expect(await page.content()).not.toMatch(/example\.org\/room|\/api\/join\//)
    }

    await page.goto(linkTo(earlyMail, '/invitation/'))
    await expectBoardOnly()
    await saveSeatButton(main).click()
    await expect(main).toContainText(guestWords.seatSaved)
    await expectBoardOnly()
    await page.goto(`/events/${event.slug}`)
    await expect(main).toContainText('You RSVP’d as Bo.')
    await expectBoardOnly()

    // A live event would lead the home page of other tests.
    await postponeMeeting(event.id)
  })

  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${event.id}/guests`)
  for (const words of ['All 3', 'Going 3', 'The numbers above include plus-ones'])
    await expect(main).toContainText(words)
})

test('whoever comes to add topics to a scheduled invitation doesn’t send it, and keeps their note', async ({
  page,
}) => {
  await aSubscriber('Di')
  await signInAs(page, 'organizer')
  const { id } = await aMeeting(`Scheduled ${newId().slice(0, 6)}`, { inviteDays: 7 })
  const topic = { id: newId(), type: 'propose', title: 'Clock skew' }
  await expect(await page.request.post(`/api/boards/${id}/commands`, { data: topic })).toBeOK()
  const main = page.getByRole('main')
  const mainButton = main.locator('.button-primary').visible()
  const send = main.getByRole('button', { name: /^Send to/ })

  await page.clock.install()
  await page.goto(`/organize/events/${id}/messages`)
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

test('an organizer writes to subscribers without an event', async ({ page, request }) => {
  const email = await aSubscriber('Cy')
  await signInAs(page, 'organizer')
  await page.goto('/organize/people?show=subscribers&sort=newest')
  await openPageMenu(page)
  await page.getByRole('link', { name: 'Write to subscribers' }).click()
  await page.getByRole('link', { name: 'Write a message' }).click()
  await page.getByLabel('Subject').fill('Summer break')
  await page.getByLabel('Message', { exact: true }).fill('See you in the fall.')
  await expect(page.getByRole('button', { name: /^Send to/ })).toHaveCount(0)
  await page.getByRole('button', { name: 'Save and preview' }).click()
  await page.getByRole('button', { name: /^Send to \d+ pe/ }).click()
  await expect(page.getByText('Your message is on its way.')).toBeVisible()
  expect((await awaitMail(request, email, /Summer break/)).text).toContain('See you in the fall.')
})

test('an organizer finds a subscriber by name and makes them an organizer, who steps down to delete the account', async ({
  page,
  request,
}) => {
  const email = freshAddress('listed')
  const name = `Noor ${newId().slice(-12)}`
  await rowsOf(
    await siteDatabase(),
    `INSERT INTO "Subscription" (id, email, name, source, "askedAt", "confirmedAt") VALUES ($1, $2, $3, 'import', now(), now())`,
    [newId(), email, name],
  )
  await signInAs(page, 'organizer')
  await page.goto(`/organize/people?q=${encodeURIComponent(name)}`)
  const row = page.getByRole('row').filter({ hasText: email })
  await expect(row).toContainText('Subscriber')
  await openPageMenu(page)
  await page.getByRole('link', { name: 'Add an organizer' }).click()
  await page.getByLabel('Their email').fill(email)
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
  await page.getByRole('button', { name: 'Make organizer' }).click()
  await expect(row).toContainText('Organizer')
  await awaitMail(request, email, /You’re an organizer now/)

  // Noor must leave again: other tests share this site, and count its organizers.
  await page.context().clearCookies()
  await signInByMail(page.request, email, name)
  await page.goto('/settings')
  await page.locator('main summary', { hasText: 'Email address' }).click()
  await expect(page.getByText('Lost your old mailbox?')).toBeVisible()
  await expect(page.getByLabel('I can’t open my old mailbox')).toHaveCount(0)

  await page.goto('/settings/delete')
  await page.getByRole('link', { name: 'Step down' }).click()
  const successor = page.getByLabel('Who takes over?')
  await expect(successor).toBeInViewport()
  await successor.selectOption({ index: (await successor.locator('option').count()) - 1 })
  await page.getByRole('button', { name: 'Step down' }).click()
  await page.getByLabel('Type your email address to confirm').fill(email)
  await page.getByRole('button', { name: 'Delete my account' }).click()
  await expect(page.getByRole('heading', { name: 'Your account is deleted' })).toBeVisible()
})
