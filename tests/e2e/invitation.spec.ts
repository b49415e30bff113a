import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/support/browser'
import { aMeeting, siteDatabase } from '#tests/support/dump'
import { axeFindings, sidewaysFindings } from '#tests/support/looks'
import { rowsOf } from '#tests/support/rows'
import { awaitMail, freshAddress, linkTo, readEvent, signInAs } from '#tests/support/site'

// What a phone's browser leaves for the page.
test.use({ viewport: { width: 390, height: 700 } })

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
  const event = await aMeeting('Two taps', { mode: 'in-person', place: 'Back room' })
  const early = await aSubscriber('Bo')
  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${event.id}/announce`)
  await page.getByLabel('Personal note').fill('We have cake.')
  await page.getByRole('button', { name: 'Save and preview' }).click()
  await expect(page.frameLocator('iframe').getByText('We have cake.').last()).toBeVisible()
  await page.getByRole('button', { name: /^Send to/ }).click()
  await awaitMail(request, early, /invited: Two taps/)
  const email = await aSubscriber('Ana')
  await page.goto(`/organize/events/${event.id}/messages`)
  await page.getByRole('link', { name: /^Invite \d+ new/ }).click()
  await page.getByRole('button', { name: /^Send to \d+ new/ }).click()
  const mail = await awaitMail(request, email, /invited: Two taps/)
  expect(mail.text).toContain('We have cake.')

  await page.context().clearCookies()
  await page.goto(linkTo(mail, '/invitation/'))
  const main = page.getByRole('main')
  await expect(main).toContainText('This invitation is for Ana')
  await expect(main.getByRole('link', { name: 'Not you?' })).toHaveAttribute('href', `/events/${event.slug}#rsvp`)
  await expect(main.getByRole('button')).toBeInViewport({ ratio: 1 })
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])
  expect((await readEvent(request, event.slug)).going).toBe(0)
  await main.getByRole('button', { name: 'Save my seat' }).click()
  await expect(main).toContainText('Your seat is saved.')
  expect(await page.content()).not.toMatch(/\/rsvp\/[\da-f]{8}|QR code/)
  expect((await page.context().cookies()).filter(({ name }) => name.endsWith('session'))).toEqual([])

  await page.goto(linkTo(await awaitMail(request, email, /Your seat is saved/), '/rsvp/'))
  await expect(page.getByRole('img', { name: 'QR code for check-in' })).toBeInViewport({ ratio: 1 })
  await expect(page.getByLabel('Show my name')).toBeHidden()
})

test('an organizer writes to subscribers without an event', async ({ page, request }) => {
  const email = await aSubscriber('Cy')
  await signInAs(page, 'organizer')
  await page.goto('/organize/subscribers')
  await page.getByRole('link', { name: 'Write to subscribers' }).click()
  await page.getByRole('link', { name: 'Write a message' }).click()
  await page.getByLabel('Subject').fill('Summer break')
  await page.getByLabel('Message', { exact: true }).fill('See you in the fall.')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  await expect(page.getByText('Your message is on its way.')).toBeVisible()
  expect((await awaitMail(request, email, /Summer break/)).text).toContain('See you in the fall.')
})
