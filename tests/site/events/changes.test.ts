import { expect, it } from 'vitest'
import { paths } from '#lib/paths'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import type { Meeting } from '#tests/support/community/meeting'
import { aMeeting, insertRows, query } from '#tests/support/database/dump'
import { aGuest, anInvitedPerson } from '#tests/support/sites/event-scenes'
import { awaitMail } from '#tests/support/sites/site'

/** Saves new times, which leads to the question whom to tell. */
async function moveTo(page: PlainPage, event: Meeting, start: string, end: string): Promise<void> {
  await page.goto(paths.organizeEdit(event.id))
  page.fill('Start', start)
  page.fill('End', end)
  await page.press('Save')
}

it('says what a new time means for a guest far away, and emails them the note unless that is turned off', async () => {
  const [page, event] = [await aPlainPage('organizer'), await aMeeting('Far away')]
  const email = await aGuest(event, 'Lena', { timeZone: 'Asia/Tokyo' })
  const confirm = async (note: string) => {
    page.fill('Note in the email', note)
    await page.press('Confirm and save')
    expect(page.text()).toContain('Saved.')
  }

  await moveTo(page, event, '10:00', '11:00')
  expect(page.text()).toContain('The next day 2:00 AM in Tokyo for 1 guest.')
  expect(page.field('Email guests').checked).toBe(true)
  await confirm('We start at 10:00.')
  expect((await awaitMail(page.request, email, /^Changed/)).text).toContain('We start at 10:00.')

  await moveTo(page, event, '10:30', '11:30')
  page.check('Email guests', false)
  await confirm('We start at 10:30.')
  expect(await query(`SELECT FROM "OutgoingMail" WHERE recipient = $1 AND kind = 'event-changed'`, email)).toHaveLength(
    1,
  )
})

it('tells someone who was invited that the event has moved, and that it is canceled', async () => {
  const [page, event] = [await aPlainPage('organizer'), await aMeeting('Invited')]
  const email = await anInvitedPerson(event, 'Sue Late')
  await insertRows(['Announcement', { eventId: event.id, mailed: 1, finishedAt: new Date() }])

  await moveTo(page, event, '10:07', '11:07')
  expect(page.descriptionOf('Email invited people')).toContain('1 person was invited')
  expect(page.text('details', /^See who/)).toContain('Sue Late')
  await page.press('Confirm and save')
  expect((await awaitMail(page.request, email, /^Changed/)).text).toContain('10:07')

  expect(page.text('.more-menu')).toContain('You can’t unpublish it. People were invited')
  await page.follow('Cancel event')
  page.fill('Reason', 'The room is flooded.')
  await page.press('Cancel event')
  expect((await awaitMail(page.request, email, /^Canceled/)).text).toContain('The room is flooded.')
})
