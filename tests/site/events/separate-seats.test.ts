import { expect, it } from 'vitest'
import { hrefOf } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { awaitConfirmLink, awaitSeatMail, guestWords } from '#tests/support/browser/guest'
import { textNamedBy } from '#tests/support/html'
import { uniqueTitle } from '#tests/support/sites/event-scenes'
import { awaitMail, freshAddress } from '#tests/support/sites/site'

it('lets an organizer separate the seats in person and online, between which a guest switches', async () => {
  const [organizer, page, email] = [await aPlainPage('organizer'), await aPlainPage(), freshAddress('ines')]
  await organizer.goto('/organize/events/new')
  organizer.fill('Title', uniqueTitle('Both ways'))
  organizer.fill('Date', '2098-03-13')
  organizer.select('Format', 'In person and online')
  organizer.fill('Place', 'Back room')
  organizer.fill('Link to join', 'https://example.org/room')
  organizer.select('Guests in person and online', 'Have separate seats')
  organizer.fill(/^Seats( in person)?$/, '5')
  organizer.fill('Seats online', '1')
  organizer.fill('People a guest can bring', '1')
  await organizer.press('Save draft')
  await organizer.press(/^Publish/)

  await page.goto(hrefOf(organizer, 'View'))
  expect(page.text().match(/5 seats left/g)).toHaveLength(1)
  page.fill('Your name', 'Ines')
  page.fill('Email', email)
  page.check('In person')
  await page.press(guestWords.saveSeat)
  await page.goto(await awaitConfirmLink(page.request, email))
  expect(page.field('In person').checked).toBe(true)
  await page.press(guestWords.confirm)
  expect((await awaitSeatMail(page.request, email)).text).not.toContain('example.org/room')

  const warning = textNamedBy(page.find('button', 'Join online instead'), 'aria-describedby')
  expect(warning).toBe('You give up your seat in the room.')
  await page.press('Join online instead')
  expect(page.text()).toContain('You’re joining online.')
  expect((await awaitMail(page.request, email, /You switched/)).text).toMatch(/Join online:\n.*\/j\//)

  page.select('Who’s coming?', 'Me and 1 guest')
  await page.press('Save')
  expect(page.text()).toContain('There aren’t enough free seats. You still have yours.')

  await page.press('Switch to in person')
  page.select('Who’s coming?', 'Me and 1 guest')
  page.check('Show my name')
  await page.press('Save')
  expect(page.text()).toContain('Your change is saved.')
  expect([page.field('Who’s coming?').value, page.field('Show my name').checked]).toEqual(['1', true])

  await organizer.follow(/^Guests/)
  expect(organizer.text('tr', 'Ines')).toMatch(/In person.*1 person/)
})
