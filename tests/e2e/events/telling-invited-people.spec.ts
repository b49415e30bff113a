import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { awaitMail, freshAddress, openPageMenu, signInAs } from '#tests/support/sites/site'

test('an organizer moves an event, and tells someone who was invited', async ({ page, request }) => {
  const { id } = await aMeeting(`Invited ${newId().slice(0, 6)}`)
  const [email, now, url] = [freshAddress('sue'), new Date(), await siteDatabase()]
  const agreed = { source: 'home', askedAt: now, confirmedAt: now }
  await rowsOf(url, ...insertion('Subscription', { id: newId(), email, ...agreed }))
  await rowsOf(url, ...insertion('Invitation', { eventId: id, email }))
  await rowsOf(url, ...insertion('Announcement', { eventId: id, mailed: 1, finishedAt: now }))
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${id}/edit`)
  await page.getByLabel('Start', { exact: true }).fill('10:07')
  await page.getByLabel('End', { exact: true }).fill('11:07')
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByLabel('Email invited people')).toHaveAccessibleDescription(/1 person was invited/)
  await page.getByText('See who', { exact: true }).click()
  await expect(page.getByText(email)).toBeVisible()
  await page.getByRole('button', { name: 'Confirm and save' }).click()
  expect((await awaitMail(request, email, /^Changed/)).text).toContain('10:07')

  await openPageMenu(page)
  await expect(page.getByText('You can’t unpublish it. People were invited')).toBeVisible()
  await page.getByRole('link', { name: 'Cancel event' }).click()
  await page.getByLabel('Reason').fill('The room is flooded.')
  await page.getByRole('button', { name: 'Cancel event' }).click()
  expect((await awaitMail(request, email, /^Canceled/)).text).toContain('The room is flooded.')
})
