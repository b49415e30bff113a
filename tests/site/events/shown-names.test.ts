import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { flip, isOn } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { awaitConfirmLink, guestWords } from '#tests/support/browser/guest'
import { aMeeting, insertRows } from '#tests/support/database/dump'
import { anEveningWithGuests } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { freshAddress, signInByMail } from '#tests/support/sites/site'

it('gives an avatar only to guests who agreed', async () => {
  const page = await aPlainPage()

  await page.goto(`/events/${(await anEveningWithGuests('With avatars')).slug}`)

  const counts = ['AR', 'KM', 'BQ'].map((initials) => page.findAll(`[data-initials="${initials}"]`).length)
  expect(counts).toEqual([1, 1, 0])
  expect(page.source).not.toContain('Bo Quill')
})

it('gives no one an avatar under the Chatham House Rule', async () => {
  const page = await aPlainPage()

  await page.goto(`/events/${(await anEveningWithGuests('Without avatars', { chathamHouse: true })).slug}`)

  expect(page.text()).toContain('Chatham House: share what was said')
  expect(page.findAll('main .avatar')).toHaveLength(0)
})

it('remembers “Show my name” with a seat, until the guest turns it off in Settings', async () => {
  const [page, email] = [await aPlainPage(), freshAddress('named')]
  const [first, second] = [await aMeeting('Named'), await aMeeting('Named again')]
  await post(page.request, `/api/events/${first.slug}/rsvps`, { name: 'Noor', email })
  await page.goto(await awaitConfirmLink(page.request, email))
  page.check('Show my name')
  page.check('Show it at future events too')
  await page.press(guestWords.confirm)
  expect(page.text()).toContain(guestWords.seatSaved)

  await page.goto(`/events/${second.slug}`)
  expect(page.field('Show my name').checked).toBe(true)

  await page.goto('/settings')
  expect(isOn(page, 'Always show my name')).toBe(true)
  expect(await flip(page, 'Always show my name')).toBe(false)
  await page.goto(`/events/${second.slug}`)
  expect(page.field('Show my name').checked).toBe(false)
})

it('asks a moderator who saves a seat about their name too', async () => {
  const [page, event] = [await aPlainPage(), await aMeeting('Moderated quietly')]
  const [id, email] = [newId(), freshAddress('moderator')]
  await insertRows(
    ['Person', { id, email, name: 'Mirela Quiet', alwaysNamed: true }],
    ['EventModerator', { eventId: event.id, personId: id }],
  )
  await signInByMail(page.request, email, 'Mirela Quiet')
  await page.goto(`/events/${event.slug}`)
  expect(page.field('Show my name').checked).toBe(true)

  page.check('Show my name', false)
  await page.press('Save a seat, too')
  expect(page.text()).toContain(guestWords.seatSaved)

  const publicPage = await fetch(`${siteUrl}/events/${event.slug}`)
  expect(publicPage.status).toBe(200)
  expect(await publicPage.text()).not.toContain('Mirela')
})
