import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { guestWords, saveSeatButton } from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, postponeMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { awaitMail, freshAddress, linkTo, signInAs, signInByApi, signInByMail } from '#tests/support/sites/site'

test.use({ viewport: { width: 390, height: 664 } })

const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000)

let event: Awaited<ReturnType<typeof aMeeting>>

test.beforeEach(async () => {
  event = await aMeeting(`Soon ${newId().slice(0, 6)}`, { startsAt: inHours(48), endsAt: inHours(49) })
})

// Other tests share this site, and expect its own next event.
test.afterEach(() => postponeMeeting(event.id))

test('an invited person gets the topics, can’t make it, and then comes after all', async ({ page, request }) => {
  const [email, now, url] = [freshAddress('sue'), new Date(), await siteDatabase()]
  const agreed = { source: 'home', askedAt: now, confirmedAt: now }
  await rowsOf(url, ...insertion('Subscription', { id: newId(), email, name: 'Sue Late', ...agreed }))
  await rowsOf(url, ...insertion('Invitation', { eventId: event.id, email }))

  await signInByApi(request, 'organizer')
  const topic = { id: newId(), type: 'propose', title: 'Clock skew' }
  await expect(await request.post(`/api/boards/${event.id}/commands`, { data: topic })).toBeOK()

  const main = page.getByRole('main')
  const findings = async () => [...(await axeFindings(page)), ...(await sidewaysFindings(page))]

  await signInAs(page, 'organizer')
  await page.goto('/organize')
  await main.locator(`a[href*="${event.id}"]`, { hasText: 'Send the topics to the one' }).click()
  await expect(page.frameLocator('iframe').getByText('Clock skew')).toBeVisible()
  expect(await sidewaysFindings(page)).toEqual([])
  await main.getByRole('button', { name: 'Send these topics now to the one who hasn’t answered' }).click()
  await expect(page.getByText('Your message is on its way.')).toBeVisible()

  await page.context().clearCookies()
  await page.goto(linkTo(await awaitMail(request, email, /^The topics so far/), '/invitation/'))
  await main.getByRole('button', { name: 'Can’t make it' }).click()
  await expect(main).toContainText(/This invitation is for Sue Late.*If we publish notes, we’ll email them to you/)
  expect(await findings()).toEqual([])
  expect(await (await request.get(`/organize/events/${event.id}/guests?show=cant-make-it`)).text()).toMatch(
    /Can’t make it.*Sue Late/,
  )

  await main.getByRole('button', { name: 'Change my answer' }).click()
  await expect(main.getByLabel('Show my name')).not.toBeChecked()
  await main.getByLabel('Show my name').check()
  await expect(main.getByLabel('Show it at future events too')).toHaveCount(0)
  await saveSeatButton(main).click()
  await expect(main).toContainText(guestWords.seatSaved)

  await page.context().clearCookies()
  await page.goto(`/events/${event.slug}`)
  await expect(main).toContainText('Sue Late')
})

test('a guest has “Show my name” remembered with their seat, and turns it off in Settings', async ({
  page,
  request,
}) => {
  const email = freshAddress('named')
  await expect(await request.post(`/api/events/${event.slug}/rsvps`, { data: { name: 'Noor', email } })).toBeOK()
  await page.goto(linkTo(await awaitMail(request, email, /^Confirm/), '/rsvp/'))

  const remember = page.getByLabel('Show it at future events too')
  await expect(remember).toBeHidden()
  await page.getByLabel('Show my name').check()
  await remember.check()
  await page.getByRole('button', { name: 'Confirm' }).click()
  await expect(page.getByRole('main')).toContainText(guestWords.seatSaved)

  const { slug } = await aMeeting('Named again')
  await page.goto(`/events/${slug}`)
  await expect(page.getByLabel('Show my name')).toBeChecked()

  await page.goto('/settings')
  const alwaysNamed = page.locator('#named').getByRole('switch', { name: 'Always show my name' })
  await expect(alwaysNamed).toBeChecked()
  await alwaysNamed.click()
  await expect(alwaysNamed).not.toBeChecked()
  await page.goto(`/events/${slug}`)
  await expect(page.getByLabel('Show my name')).not.toBeChecked()
})

test('a moderator who saves a seat is asked about their name too', async ({ page, request }) => {
  const [id, email, url] = [newId(), freshAddress('moderator'), await siteDatabase()]
  await rowsOf(url, ...insertion('Person', { id, email, name: 'Mirela Quiet', alwaysNamed: true }))
  await rowsOf(url, ...insertion('EventModerator', { eventId: event.id, personId: id }))
  await signInByMail(page.request, email, 'Mirela Quiet')
  await page.goto(`/events/${event.slug}`)

  await expect(page.getByLabel('Show my name')).toBeChecked()
  await page.getByLabel('Show my name').uncheck()
  await page.getByRole('button', { name: 'Save a seat, too' }).click()
  await expect(page.getByRole('main')).toContainText(guestWords.seatSaved)

  const publicPage = await request.get(`/events/${event.slug}`)
  await expect(publicPage).toBeOK()
  expect(await publicPage.text()).not.toContain('Mirela')
})
