import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { awaitConfirmLink, guestWords } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { editMeeting } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress } from '#tests/support/sites/site'

/** An event that approves its guests. Each of these has asked for a seat, with a topic and a vegan lunch. */
async function requestsOf(...names: string[]) {
  const [organizer, guest] = [await aPlainPage('organizer'), await aPlainPage()]
  const event = await aMeeting('By approval')
  await editMeeting(organizer.request, event.id, { approves: true, questions: 'Lunch? Vegan | Meat' })

  const emails: Record<string, string> = {}
  for (const name of names) {
    const email = freshAddress('asks')
    emails[name] = email
    await post(guest.request, `/api/events/${event.slug}/rsvps`, { name, email, topic: `${name}’s topic` })
    await guest.goto(await awaitConfirmLink(guest.request, email))
    guest.select('Lunch?', 'Vegan')
    await guest.press(guestWords.confirm)
  }
  return { organizer, guest, event, emails }
}

it('holds a guest’s topic, and keeps their answer when the questions change', async () => {
  const { organizer, guest, event } = await requestsOf('Ana')
  expect(guest.text()).toContain('goes on the board once you’re approved')

  await editMeeting(organizer.request, event.id, { questions: 'Who sent you?\nYour lunch? Vegan bowl | Meat' })
  await guest.reload()
  expect(guest.field('Your lunch?').value).toBe('Vegan')

  await organizer.goto(`/organize/events/${event.id}/guests`)
  expect(organizer.text('li', 'Ana’s topic')).toContain('Lunch? Vegan')
})

it('lets an organizer approve a guest at the door', async () => {
  const { organizer, event } = await requestsOf('Di')

  await organizer.goto(`/organize/events/${event.id}/door`)
  await organizer.press('Approve Di')

  expect(organizer.findAll('button', 'Check in Di')).toHaveLength(1)
})

it('lists a request once, and in the table while another panel is open', async () => {
  const { organizer, event, emails } = await requestsOf('Ana', 'Cy')
  const email = emails.Cy ?? ''

  await organizer.goto(`/organize/events/${event.id}/guests`)
  expect(organizer.text().split(email)).toHaveLength(2)

  await organizer.follow('Add a guest')
  expect(organizer.findAll('button', 'Add guest')).toHaveLength(1)
  expect(organizer.findAll('button', 'Approve all')).toHaveLength(0)
  expect(organizer.findAll('button', 'Approve Cy', organizer.find('tr', email))).toHaveLength(1)

  await organizer.follow('Decline Cy')
  await organizer.follow('Cancel')
  expect(organizer.findAll('button', 'Approve all')).toHaveLength(1)
})

it('lets an organizer decline one RSVP with a reason, and approve the rest with their topics', async () => {
  const { organizer, guest, event, emails } = await requestsOf('Ana', 'Bo', 'Cy')
  await organizer.goto(`/organize/events/${event.id}/guests`)

  await organizer.follow('Decline Cy')
  organizer.fill('Reason', 'This one is for members.')
  await organizer.press('Decline RSVP')
  expect((await awaitMail(guest.request, emails.Cy ?? '', /RSVP declined/)).text).toContain('This one is for members.')

  await organizer.press('Approve all')
  expect(organizer.findAll('tr', /Going/)).toHaveLength(2)

  await guest.reload()
  expect(guest.text()).toContain('An organizer declined your RSVP.')
  expect(guest.text()).not.toContain('We’ll email you the link')

  const shown = async () => (await fetch(`${siteUrl}/events/${event.slug}`)).text()
  await expect.poll(shown).toContain('Bo’s topic')
  expect(await shown()).not.toContain('Cy’s topic')
})
