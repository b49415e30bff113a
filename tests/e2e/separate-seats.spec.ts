import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/support/browser'
import { awaitConfirmLink, awaitSeatMail, confirmSeat, saveSeatButton } from '#tests/support/guest'
import { awaitMail, freshAddress, signInAs, unfold } from '#tests/support/site'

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
  await unfold(page, 'RSVPs')
  await page.getByLabel('Guests in person and online').selectOption('Have separate seats')
  await page.getByLabel('Seats', { exact: false }).first().fill('5')
  await page.getByLabel('Seats online').fill('1')
  await page.getByLabel('People a guest can bring').fill('1')
  await page.getByRole('button', { name: 'Save draft' }).click()
  await page.getByRole('button', { name: 'Publish' }).click()
  await page.waitForURL(/done=published/)
  const overview = page.url()
  await page.getByRole('link', { name: 'Event page' }).click()
  await page.waitForURL(/\/events\/2098-03-13/)
  const address = page.url()

  const guest = await (await browser.newContext({ javaScriptEnabled: false, baseURL: baseURL ?? '' })).newPage()
  const email = freshAddress('ines')
  await guest.goto(address)
  await guest.getByLabel('Your name').fill('Ines')
  await guest.getByLabel('Email').fill(email)
  await guest.getByLabel('In person').check()
  await saveSeatButton(guest).click()
  await guest.goto(await awaitConfirmLink(request, email))
  await expect(guest.getByLabel('In person')).toBeChecked()
  await confirmSeat(guest)
  expect((await awaitSeatMail(request, email)).text).not.toContain('example.org/room')

  await guest.getByText('Change my RSVP').click()
  await guest.getByRole('button', { name: 'Switch to online' }).click()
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
