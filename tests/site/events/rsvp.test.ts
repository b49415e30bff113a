import ICAL from 'ical.js'
import { expect, it } from 'vitest'
import { aMeetingIn } from '#tests/site/events/near-meeting'
import { isFolded, previewOf } from '#tests/site/support/page-parts'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import {
  actByLink,
  awaitConfirmCode,
  awaitConfirmLink,
  awaitConfirmMail,
  awaitSeatMail,
  codeIn,
  guestWords,
  saveSeat,
} from '#tests/support/browser/guest'
import type { Meeting } from '#tests/support/community/meeting'
import { aMeeting, query } from '#tests/support/database/dump'
import { textOf } from '#tests/support/html'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linkTo, readEvent } from '#tests/support/sites/site'

/** Sends the form on an event's page. */
async function sendForm(page: PlainPage, event: Meeting, email: string, topic = ''): Promise<void> {
  await page.goto(`/events/${event.slug}`)
  page.fill('Your name', 'Grace')
  page.fill('Email', email)
  page.fill('What should we talk about?', topic)
  await page.press(guestWords.saveSeat)
}

/** The page's source as another browser gets it. */
const elsewhere = async (page: PlainPage) => (await fetch(page.url)).text()

it('asks for the emailed code, only in the browser that sent the form, and saves no seat yet', async () => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('A seat by mail'), freshAddress('grace')]

  await sendForm(page, event, email)
  expect(page.text()).toContain('Check your email.')
  expect(page.title).toMatch(/^Check your email · A seat by mail/)
  expect(page.headers['cache-control']).toContain('no-store')
  expect(await elsewhere(page)).not.toContain('one-time-code')
  expect((await readEvent(page.request, event.slug)).going).toBe(0)

  const mail = await awaitConfirmMail(page.request, email)
  expect(mail.attachments).toEqual([])
  expect(mail.text).not.toContain('Grace')

  await page.goto(`/events/${event.slug}`)
  expect(page.field('Code').getAttribute('autocomplete')).toBe('one-time-code')
  expect(await elsewhere(page)).not.toContain('one-time-code')
})

/** Follows “Sign in to post it”, and signs in with the emailed code. */
async function signInToPost(page: PlainPage, email: string): Promise<void> {
  await page.follow('Sign in to post it')
  expect(page.url).toMatch(/\/sign-in\?to=%2Frsvp%2F[\da-f-]{36}$/)
  page.fill('Email', email)
  await page.press('Email me a link')
  page.fill('Code', codeIn(await awaitMail(page.request, email, /Sign in/)))
  await page.press('Sign in')
}

it.each(['before', 'after'])('posts the topic of a host who signs in %s Confirm', async (when) => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('A host’s topic'), freshAddress('grace')]
  const topic = 'Is a lease a lock?'
  await query(
    `WITH host AS (INSERT INTO "Person" ("id", "email", "name") VALUES (gen_random_uuid(), $2, 'Grace') RETURNING "id")
     INSERT INTO "EventRole" ("eventId", "personId", "role", "accepted") SELECT $1, "id", 'host', true FROM host`,
    event.id,
    email,
  )
  await sendForm(page, event, email, topic)
  page.fill('Code', await awaitConfirmCode(page.request, email))
  await page.press(guestWords.saveSeat)

  if (when === 'after') await page.press('Confirm')
  expect(page.field('Your topic isn’t posted yet').value).toBe(topic)
  await signInToPost(page, email)
  await page.press(when === 'after' ? 'Post my topic' : 'Confirm')

  expect(page.text()).toContain(guestWords.seatSaved)
  expect(page.text('.sticky-note')).toMatch(/^Your topic is on the board\. ?Is a lease a lock\?$/)
  expect(page.source).not.toContain('isn’t posted yet')
})

it.each([
  ['Post my topic', true],
  ['Discard this topic', false],
])('offers the topic of a second RSVP under another name, until “%s”', async (button, isPosted) => {
  const [event, email] = [await aMeeting('A shorter name'), freshAddress('grace')]
  const [page, topic] = [await aPlainPage(), 'Is a lease a lock?']
  await query(
    `WITH guest AS (INSERT INTO "Person" ("id", "email", "name") VALUES (gen_random_uuid(), $2, 'Grace H.') RETURNING "id")
     INSERT INTO "Rsvp" ("id", "eventId", "personId", "status", "queuedAt")
     SELECT gen_random_uuid(), $1, "id", 'going', now() FROM guest`,
    event.id,
    email,
  )
  await sendForm(page, event, email, topic)
  await page.goto(await awaitConfirmLink(page.request, email))
  await page.press('Open my RSVP')
  expect(page.field('Your topic isn’t posted yet').value).toBe(topic)

  await page.press(button)
  expect(page.source).not.toContain('isn’t posted yet')
  if (isPosted) expect(page.text('.sticky-note')).toMatch(/^Your topic is on the board\. ?Is a lease a lock\?$/)
  else expect(page.source).not.toContain(topic)
})

it('saves the seat and its topic with the code, and sends a calendar entry', async () => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('A seat by code'), freshAddress('grace')]
  const topic = 'Is a lease a lock?'
  await sendForm(page, event, email, topic)

  page.fill('Code', await awaitConfirmCode(page.request, email))
  await page.press(guestWords.saveSeat)
  expect(page.title).toMatch(/^Your seat is saved · Your RSVP/)
  expect(page.text('.sticky-note')).toContain(topic)
  expect(await elsewhere(page)).not.toContain(topic)

  for (const address of [await awaitConfirmLink(page.request, email), `/events/${event.slug}`]) {
    await page.goto(address)
    expect(page.text()).toContain(guestWords.seatSaved)
  }
  expect(page.text()).toContain(topic)

  const { attachments } = await awaitSeatMail(page.request, email)
  const calendar = new ICAL.Component(ICAL.parse(attachments[0]?.content ?? ''))
  const entry = calendar.getFirstSubcomponent('vevent')
  expect(calendar.getFirstPropertyValue('method')).toBe('REQUEST')
  expect(entry?.getFirstPropertyValue('uid')).toBe(`${event.id}@127.0.0.1`)
  expect(entry?.getAllProperties('attendee')).toHaveLength(1)
})

it('leads from the email in the local mailbox to the RSVP', async () => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('A seat by mailbox'), freshAddress('grace')]
  const link = await saveSeat(page.request, event.slug, email)
  // The mailbox opens with this newer email.
  await awaitSeatMail(page.request, email)

  await page.goto('/local/mail')
  await page.follow(new RegExp(`^Confirm your RSVP.*${RegExp.escape(email)}`), page.find('ol', 'Emails'))
  const [, href = ''] = /<a [^>]*href="([^"]+)"[^>]*>Review and confirm</.exec(previewOf(page)) ?? []
  expect(href).toBe(link)
  // With these, a link in the frame opens in the whole tab.
  expect(previewOf(page)).toContain('<base target="_top">')
  expect(page.find('iframe').getAttribute('sandbox')).toBe('allow-top-navigation-by-user-activation')

  await page.goto(href)
  expect(page.text()).toContain(guestWords.seatSaved)
})

it('returns a refused form with its values and the reason', async () => {
  const page = await aPlainPage()

  await sendForm(page, await aMeeting('A refused form'), 'grace@nowhere')

  expect(page.url).toContain('draft=')
  expect([page.field('Your name').value, page.field('Email').value]).toEqual(['Grace', 'grace@nowhere'])
  expect(page.field('Email').getAttribute('aria-invalid')).toBe('true')
})

it('lets a guest correct their address, with the help folded until they ask for it', async () => {
  const [page, typo, email] = [await aPlainPage(), freshAddress('garce'), freshAddress('grace')]
  await sendForm(page, await aMeeting('A typo'), typo)

  const help = page.find('#rsvp details', `No email at ${typo}?`)
  expect(isFolded(help)).toBe(true)
  expect(textOf(help)).toContain('spam folder')
  expect(textOf(help)).toContain('emails an hour')

  await page.follow('Check the address and try again')
  expect(page.field('Your name').value).toBe('Grace')
  page.fill('Email', email)
  await page.press(guestWords.saveSeat)
  expect(page.text('#rsvp')).toContain(`No email at ${email}?`)
})

it('offers a guest who has confirmed the invitations to future events', async () => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('A first time'), freshAddress('grace')]
  await post(page.request, `/api/events/${event.slug}/rsvps`, { name: 'Grace', email })
  await page.goto(await awaitConfirmLink(page.request, email))
  await page.press(guestWords.confirm)

  await page.press('Invite me to future events')

  expect(page.text()).toContain('We’ll invite you to future events.')
})

it('lets a guest change their name, cancel, and undo that, by the link in their email', async () => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('Second thoughts'), freshAddress('grace')]
  await saveSeat(page.request, event.slug, email)
  await page.goto(linkTo(await awaitSeatMail(page.request, email), '/rsvp/'))

  await page.follow('Change name or add a topic')
  page.fill('Your name', 'Grace H.')
  await page.press('Save')
  expect(page.text()).toContain('Your change is saved.')

  await page.confirm('I can’t make it')
  expect(page.text()).toContain('You canceled your RSVP.')
  expect((await awaitMail(page.request, email, /RSVP canceled/)).attachments[0]?.content).toContain('METHOD:CANCEL')

  await page.press('Undo')
  expect(page.text()).toContain('You have your seat back.')
})

it('sends a guest their link again, which leads to their seat and to calendars', async () => {
  const [page, event, email] = [await aPlainPage(), await aMeeting('A lost email'), freshAddress('lena')]
  await saveSeat((await aPlainPage()).request, event.slug, email)

  await page.goto(`/events/${event.slug}`)
  page.fill('The address you used', email)
  await page.press('Email me the link')
  expect(page.text()).toContain('If you have an RSVP with this address')

  await page.goto(linkTo(await awaitMail(page.request, email, /^Your RSVP/), '/rsvp/'))
  for (const name of ['Google Calendar', 'Outlook.com', 'Microsoft 365', 'Add to calendar'])
    expect(page.findAll('a[href]', name), name).toHaveLength(1)
})

it('takes a second person with the same address as a guest, or gives them their own link', async () => {
  const [page, email, own] = [await aPlainPage(), freshAddress('ana'), freshAddress('cy')]
  const event = await aMeeting('One address', { plusOnes: 1 })
  const opened: string[] = []
  const openLink = async (name: string) => {
    await post(page.request, `/api/events/${event.slug}/rsvps`, { name, email })
    const newest = () => awaitConfirmLink(page.request, email)
    await expect.poll(async () => opened.includes(await newest())).toBe(false)
    opened.push(await newest())
    await page.goto(await newest())
  }
  await openLink('Ana')
  await page.press(guestWords.confirm)
  expect(page.text()).toContain(guestWords.seatSaved)

  await openLink('Bruno')
  expect(page.text()).toContain('This email address already has a seat.')
  await page.press('Add a guest to my RSVP')
  expect(page.field('Who’s coming?').value).toBe('1')
  expect(page.findAll('button', /^Sign out of Ana$/)).toHaveLength(1)

  await openLink('Cy')
  expect(page.text()).not.toContain('Add a guest to my RSVP')
  page.fill('Their email address', own)
  await page.press('Email them a link')
  expect(page.text()).toContain('We’ve emailed them a link.')

  await page.goto(await awaitConfirmLink(page.request, own))
  await page.press(guestWords.confirm)
  expect(page.text()).toContain(guestWords.seatSaved)
  expect((await readEvent(page.request, event.slug)).going).toBe(3)
})

it('offers a free seat to the waitlist on the last day, and gives it to the guest who accepts', async () => {
  const [ana, page, email] = [await aPlainPage(), await aPlainPage(), freshAddress('bo')]
  const event = await aMeetingIn(10 * 60, 'A seat on offer', { capacity: 1 })
  const first = await saveSeat(ana.request, event.slug, freshAddress('ana'))
  await saveSeat((await aPlainPage()).request, event.slug, email)

  await page.goto(`/events/${event.slug}`)
  expect(page.text()).toContain('On the last day, we offer it by email with a deadline')

  await actByLink(ana.request, first, 'cancel')
  await page.goto(linkTo(await awaitMail(page.request, email, /A seat opened up:/), '/rsvp/'))
  expect(page.text()).toContain('A seat opened up for you.')
  expect((await readEvent(page.request, event.slug)).going).toBe(0)

  await page.press('Accept the seat')
  expect(page.text()).toContain(guestWords.seatSaved)
  await awaitMail(page.request, email, /You got a seat/)
  expect((await readEvent(page.request, event.slug)).going).toBe(1)
})

it('asks “Still coming?” the day before, and keeps or releases the seat', async () => {
  const event = await aMeetingIn(10 * 60, 'A day to go', { capacity: 20 })
  const [page, ana, bo] = [await aPlainPage(), freshAddress('ana'), freshAddress('bo')]
  const { request } = await aPlainPage()
  for (const email of [ana, bo]) {
    await saveSeat(request, event.slug, email)
    await awaitSeatMail(request, email)
  }
  // Someone who saved a seat today gets no reminder.
  await query(`UPDATE "OutgoingMail" SET "createdAt" = now() - interval '9 days' WHERE recipient = ANY($1)`, [ana, bo])
  await query(`SELECT graphile_worker.add_job('remind-guests')`)

  await page.goto(linkTo(await awaitMail(request, ana, /Still coming\?/), '/rsvp/'))
  await page.press('Keep my seat')
  expect(page.text()).toContain('Thanks for telling us. See you there.')

  await page.goto(linkTo(await awaitMail(request, bo, /Still coming\?/), '/rsvp/'))
  expect(page.findAll('h1, h2', 'Still coming?')).toHaveLength(1)
  expect((await readEvent(request, event.slug)).going).toBe(2)

  await page.press('Release my seat')
  expect(page.findAll('h1, h2', 'Still coming?')).toHaveLength(0)
  expect((await readEvent(request, event.slug)).going).toBe(1)
})
