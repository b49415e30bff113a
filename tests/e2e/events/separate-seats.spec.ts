import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { awaitConfirmLink, awaitSeatMail, confirmSeat, saveSeat, saveSeatButton } from '#tests/support/browser/guest'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, linkTo, signInAs, unfold } from '#tests/support/sites/site'

const joinOnline = (page: Page) => page.getByRole('button', { name: 'Join online instead' })

test('an organizer separates seats in person and online, and a guest without JavaScript switches', async ({
  browser,
  page,
  request,
  baseURL,
}) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize/events/new')
  const title = `Both ways ${newId().slice(0, 6)}`
  await page.getByLabel('Title').fill(title)
  await page.getByLabel('Date').fill('2098-03-13')
  await page.getByLabel('Format').selectOption('In person and online')
  await page.getByLabel('Place').fill('Back room')
  await page.getByLabel('Link to join').fill('https://example.org/room')
  for (const label of ['Place', 'Link to join'])
    expect((await page.getByLabel(label).boundingBox())?.width).toBeGreaterThan(250)
  await unfold(page, 'RSVPs')
  await page.getByLabel('Guests in person and online').selectOption('Have separate seats')
  await page.getByLabel('Seats', { exact: false }).first().fill('5')
  await page.getByLabel('Seats online').fill('1')
  await page.getByLabel('People a guest can bring').fill('1')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await page.getByRole('button', { name: 'Publish' }).click()
  await page.waitForURL(/done=published/)
  const overview = page.url()
  await page.getByRole('link', { name: 'View', exact: true }).click()
  await page.waitForURL(/\/events\/2098-03-13/)
  const address = page.url()

  const guest = await (await browser.newContext({ javaScriptEnabled: false, baseURL: baseURL ?? '' })).newPage()
  const email = freshAddress('ines')
  await guest.goto(address)
  await expect(guest.getByText('5 seats left')).toHaveCount(1)
  await guest.getByLabel('Your name').fill('Ines')
  await guest.getByLabel('Email').fill(email)
  await guest.getByLabel('In person').check()
  await saveSeatButton(guest).click()
  await guest.goto(await awaitConfirmLink(request, email))
  await expect(guest.getByLabel('In person')).toBeChecked()
  await confirmSeat(guest)
  expect((await awaitSeatMail(request, email)).text).not.toContain('example.org/room')

  await expect(joinOnline(guest)).toHaveAccessibleDescription('You give up your seat in the room.')
  await joinOnline(guest).click()
  await expect(guest.getByText('You’re joining online.')).toBeVisible()
  expect((await awaitMail(request, email, /You switched/)).text).toMatch(/Join online:\n.*\/j\//)
  await guest.getByLabel('Who’s coming?').selectOption('Me and 1 guest')
  await guest.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(guest.getByText('There aren’t enough free seats. You still have yours.').first()).toBeVisible()
  await guest.getByRole('button', { name: 'Switch to in person' }).click()
  await guest.getByLabel('Who’s coming?').selectOption('Me and 1 guest')
  await guest.getByLabel('Show my name').check()
  await guest.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(guest.getByText('Your change is saved.')).toBeVisible()
  await expect(guest.getByLabel('Who’s coming?')).toHaveValue('1')
  await expect(guest.getByLabel('Show my name')).toBeChecked()

  await page.goto(overview)
  await page.getByRole('link', { name: 'Guests' }).click()
  await expect(page.getByRole('row', { name: /Ines.*In person.*1 person/ })).toBeVisible()
  await guest.context().close()
})

test('a guest who waits for the room gets from the board to the call, on a phone that isn’t signed in', async ({
  page,
  request,
}) => {
  const { id, slug } = await aMeeting('A full room', {
    ...{ startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) },
    ...{ mode: 'hybrid', place: 'Back room', separateSeats: true, capacity: 1, joinUrl: 'https://example.org/room' },
  })
  const email = freshAddress('bo')
  await saveSeat(page.request, slug, freshAddress('ana'))
  await saveSeat(request, slug, email)
  await page.context().clearCookies()
  await page.setViewportSize({ width: 390, height: 664 })

  await page.goto(linkTo(await awaitMail(request, email, /on the waitlist/), '/seat/'))
  await page.getByRole('link', { name: 'Get the link to the call' }).click()
  const emailMe = page.getByRole('button', { name: 'Email me my link' })
  await expect(emailMe).toBeInViewport({ ratio: 1 })
  expect(await page.content()).not.toContain('/rsvp/')
  await emailMe.click()

  await page.goto(linkTo(await awaitMail(request, email, /^Your RSVP/), '/rsvp/'))
  await expect(joinOnline(page)).toBeInViewport({ ratio: 1 })
  await expect(joinOnline(page)).toHaveAccessibleDescription('You keep your place on the waitlist.')
  await joinOnline(page).click()
  await expect(page.getByRole('button', { name: /^Join( as .*)?$/ })).toBeInViewport()
  await expect(page.getByText('you’re #1 on the waitlist to join in person')).toBeVisible()

  // A live event would lead the home page of other tests.
  await postponeMeeting(id)
})
