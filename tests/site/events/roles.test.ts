import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'
import { guestWords } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { uniqueTitle } from '#tests/support/sites/event-scenes'
import { signInByApi } from '#tests/support/sites/site'

it('lets a member find an open role and claim it, with a seat, and give it back once it is accepted', async () => {
  const [organizer, page, title] = [await aPlainPage('organizer'), await aPlainPage(), uniqueTitle('Helping hands')]
  const { id, slug } = await aMeeting(title)
  await organizer.goto(`/organize/events/${id}/moderators`)
  await organizer.follow('Let members claim roles')
  organizer.fill('Moderators', '1')
  organizer.fill('Hosts', '1')
  await organizer.press('Save')
  expect(organizer.text()).toContain('Saved.')

  await page.goto('/get-involved')
  expect(page.text('li', title)).toContain('We need 1 moderator and 1 host.')
  await page.follow(title)
  expect(page.findAll('a', 'Sign in to help out')).toHaveLength(1)

  await signInByApi(page.request, 'member')
  await page.goto(`/events/${slug}`)
  await page.press('Host')
  expect(page.text()).toContain('That’s you. Thank you!')
  expect(page.text()).toContain(guestWords.seatSaved)
  await page.press('Show my name')
  expect(page.text()).toContain('This page shows your name.')

  await organizer.goto(`/organize/events/${id}/moderators`)
  await organizer.press('Accept')
  expect(organizer.findAll('button', 'Accept')).toHaveLength(0)

  await page.goto(`/events/${slug}`)
  expect(page.findAll('a', 'Check guests in')).toHaveLength(1)
  await page.press('Give it back (host)')
  expect(page.findAll('button', /^Host$/)).toHaveLength(1)
})

it('makes a member moderator once an organizer accepts, and leaves them the role without their seat', async () => {
  const [organizer, page] = [await aPlainPage('organizer'), await aPlainPage('member')]
  const { id, slug } = await aMeeting('A moderator wanted', { wantedModerators: 1 })
  await page.goto(`/events/${slug}`)
  await page.press(guestWords.saveSeat)
  await page.press('Moderate')
  expect(page.text()).toContain('We’ll email you once an organizer accepts.')

  await organizer.goto(`/organize/events/${id}/moderators`)
  await organizer.press('Accept', organizer.find('li', 'Wants to moderate'))
  expect(organizer.text()).toContain('Added.')
  expect(organizer.text()).not.toContain('Wants to moderate')

  await page.goto(`/events/${slug}`)
  expect(page.findAll('a', 'See who’s going')).toHaveLength(1)

  await page.confirm('I can’t make it')
  expect(page.text()).toContain('You still have the moderator’s role.')
  await organizer.goto(`/organize/events/${id}/moderators`)
  expect(organizer.text()).toContain('can’t make it, and is still a moderator.')

  await page.press('Give it back')
  expect(page.text()).not.toContain('You still have the moderator’s role.')
})
