import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { awaitConfirmLink, confirmSeat, expectSeatSaved } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, linkTo, signInAs } from '#tests/support/sites/site'

test('a guest gets the link again, and the organizer sees what a new time means for them', async ({
  browser,
  page,
  request,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting(`Far away ${newId().slice(0, 6)}`)
  const email = freshAddress('lena')
  const guest = await browser.newPage({ timezoneId: 'Asia/Tokyo' })
  await request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Lena', email } })
  // Lena is faster than the scripts, and still gets her own time zone.
  await openWithoutScriptsYet(guest, await awaitConfirmLink(request, email))
  await confirmSeat(guest)
  await expectSeatSaved(guest)
  await guest.close()

  const plain = await browser.newPage({ javaScriptEnabled: false })
  await plain.goto(`/events/${slug}`)
  await plain.getByText('Already have an RSVP?').click()
  await plain.getByLabel('The address you used').fill(email)
  await plain.getByRole('button', { name: 'Email me the link' }).click()
  await expect(plain.getByText('If you have an RSVP with this address')).toBeVisible()
  await plain.goto(linkTo(await awaitMail(request, email, /Your RSVP/), '/rsvp/'))
  await plain.getByText('Google or Outlook').click()
  for (const name of ['Google Calendar', 'Outlook.com', 'Microsoft 365', 'Add to calendar'])
    await expect(plain.getByRole('link', { name })).toBeVisible()

  await signInAs(plain, 'organizer')
  for (const [organizerPage, start, end] of [
    [page, '10:00', '11:00'],
    [plain, '10:30', '11:30'],
  ] as const) {
    await organizerPage.goto(`/organize/events/${id}/edit`)
    await organizerPage.getByLabel('Time zone').fill('America/Los_Angeles')
    await organizerPage.getByLabel('Start', { exact: true }).fill(start)
    await organizerPage.getByLabel('End', { exact: true }).fill(end)
    const save = organizerPage.getByRole('button', { name: 'Save', exact: true })
    await save.click()
    await expect(organizerPage.getByText(/The next day [23]:[03]0\sAM in Tokyo for 1 guest\./).first()).toBeVisible()
    await expect(organizerPage.getByLabel('Email guests')).toBeChecked()
    if (organizerPage === plain) await organizerPage.getByLabel('Email guests').uncheck()
    await organizerPage.getByLabel('Note in the email').fill(`We start at ${start}.`)
    await organizerPage.getByRole('button', { name: 'Confirm and save' }).click()
    await expect(organizerPage.getByText('Saved.')).toBeVisible()
  }
  expect((await awaitMail(request, email, /^Changed/)).text).toContain('We start at 10:00.')
  await plain.close()
})
