import { expect, it } from 'vitest'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage } from '#tests/site/support/plain-page'
import { awaitSeatMail } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { textOf } from '#tests/support/html'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

/** An organizer's page, and an event whose pages `open` opens. */
async function anEventInPerson() {
  const page = await aPlainPage('organizer')
  const { id, slug } = await aMeeting('At the door', { mode: 'in-person', place: 'Room 1, 12 Main Street' })
  deleteAfterTest('Event', id)
  const open = (part: string) => page.goto(`/organize/events/${id}/${part}`)

  async function addGuest(name: string): Promise<string> {
    const email = freshAddress('guest')
    await page.request.post(`/api/organize/events/${id}/guests`, { data: { action: 'add', name, email } })
    return email
  }
  return { page, slug, open, addGuest }
}

it('tells guests the door code, and everyone the directions, but emails no change of them', async () => {
  const { page, slug, open } = await anEventInPerson()
  const visitor = await aPlainPage()
  await open('edit')
  page.fill('Directions', 'The blue door, third floor.')
  page.fill('Door code', '4711#')
  await page.press('Save')
  expect(page.text()).toContain('Saved.')

  const email = freshAddress('gus')
  await open('guests')
  await page.follow('Add a guest')
  page.fill('Name', 'Gus Guest')
  page.fill('Email', email)
  await page.press('Add guest')
  expect(page.text()).toContain('Added. We’re emailing them their seat.')
  const mail = await awaitSeatMail(page.request, email)
  expect(mail.text).toContain('Door code: 4711#')

  const shown = await (await visitor.request.get(`/events/${slug}`)).text()
  expect(shown).toContain('The blue door, third floor.')
  expect(shown).not.toContain('4711#')
  expect(await (await visitor.request.get(linkTo(mail, '/rsvp/'))).text()).toContain('4711#')

  await open('edit')
  page.fill('Door code', '4712#')
  await page.press('Save')
  expect(page.text()).toContain('Guests weren’t emailed the new directions or door code.')
  await page.follow('Write a message')
  expect(page.findAll('h1, h2', 'Write a message')).toHaveLength(1)
})

it('corrects a guest’s name on their page', async () => {
  const { page, open, addGuest } = await anEventInPerson()
  const email = await addGuest('Gus Guest')
  await open('guests')
  await page.follow('Gus Guest')
  expect(page.find('a', email).getAttribute('href')).toMatch(/^mailto:/)

  page.fill('Name', 'Gus Lima')
  await page.press('Save name')
  expect(page.text('h1')).toBe('Gus Lima')
})

it('finds a guest, and removes them with a reason', async () => {
  const { page, open, addGuest } = await anEventInPerson()
  const email = await addGuest('Gus Lima')
  await open('guests')
  page.fill('Search by name or email address', 'gus')
  await page.press('Find')
  expect(page.url).toContain('q=gus')

  await page.follow('Remove', page.find('tr', email))
  page.fill('Reason', 'The room got smaller.')
  await page.press('Remove guest')
  expect(page.text()).toContain('Removed. We’re emailing them.')
  expect((await awaitMail(page.request, email, /RSVP canceled/)).text).toContain('The room got smaller.')
})

it('sorts and filters the guests, and gives their addresses to copy', async () => {
  const { page, open, addGuest } = await anEventInPerson()
  const firstRow = () => page.findAll('tbody tr').map(textOf)[0]
  for (const name of ['Zoe', 'Ana']) await addGuest(name)
  await open('guests')
  expect(firstRow()).toContain('Zoe')
  expect(page.findAll('a[aria-current]', 'By status')).toHaveLength(1)

  await page.follow('By name')
  expect(firstRow()).toContain('Ana')
  await page.follow('Copy email addresses')
  expect(page.field(/people going/).value).toMatch(/Ana.*@example\.org/)

  await open('guests?show=no-answer')
  expect(page.findAll('a[aria-current=page]', 'No answer')).toHaveLength(1)
  expect(page.text()).toContain('No one here.')
})

it('leads from the menu of an event’s messages to the text of a short post', async () => {
  const { page, open } = await anEventInPerson()
  await open('messages')
  const link = 'Post it on Bluesky or Mastodon'
  expect(page.find('a', link).getAttribute('href')).toMatch(/#short-post$/)

  await page.follow(link)
  const fold = page.find('details[open]:has(> summary#short-post)')
  expect(page.field('Text of the short post', fold).value).toContain('At the door')
})
