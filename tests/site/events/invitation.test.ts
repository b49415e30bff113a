import { describe, expect, it, onTestFinished } from 'vitest'
import { paths } from '#lib/paths'
import { aMeetingIn } from '#tests/site/events/near-meeting'
import { hrefOf, isFolded, previewOf } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { guestWords } from '#tests/support/browser/guest'
import { inMinutes } from '#tests/support/community/meeting'
import { aMeeting, postponeMeeting, query } from '#tests/support/database/dump'
import {
  anInvitedPerson,
  aSubscriber,
  changeMeeting,
  invite,
  propose,
  uniqueTitle,
} from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { awaitMail, linkTo, readEvent } from '#tests/support/sites/site'

const inPerson = { mode: 'in-person', place: 'Back room', plusOnes: 1 }

/** Ana has opened her invitation. */
async function anInvitation() {
  const [organizer, page] = [await aPlainPage('organizer'), await aPlainPage()]
  const event = await aMeeting('Two taps', inPerson)
  const { email, link } = await invite(organizer.request, event, 'Ana')

  await page.goto(link)
  return { organizer, page, event, email, link }
}

describe('an organizer', () => {
  it('tries the invitation with a note, sends it, and then to a late subscriber', async () => {
    const [page, title, early] = [await aPlainPage('organizer'), uniqueTitle('Cake'), await aSubscriber('Bo')]
    const { id } = await aMeeting(title)
    await page.goto(paths.organizeEvent(id))
    await page.follow('Write the invitation')
    expect(previewOf(page)).toContain(title)

    page.fill('Personal note', 'We have **cake**.')
    await page.press('Send me a test')
    expect(page.text()).toContain('It’s on its way to you.')

    await page.press(/^Send to [\d,]+ subscriber/)
    expect(page.text()).toContain('Your email is on its way to subscribers.')
    await awaitMail(page.request, early, new RegExp(`invited: ${title}`))
    await expect
      .poll(() => query('SELECT FROM "Announcement" WHERE "eventId" = $1 AND "finishedAt" IS NOT NULL', id))
      .toHaveLength(1)

    const late = await aSubscriber('Ana')
    await page.goto(paths.organizeMessages(id))
    await page.follow(/^Invite \d+ more/)
    await page.press(/^Send to \d+ subscriber/)
    expect((await awaitMail(page.request, late, new RegExp(`invited: ${title}`))).text).toContain('We have cake.')
  })

  it('sends the topics to someone who hasn’t answered, from the start page of Organize', async () => {
    const [page, event] = [await aPlainPage('organizer'), await aMeetingIn(48 * 60, 'Soon')]
    const email = await anInvitedPerson(event, 'Sue Late')
    await propose(page.request, event, 'Clock skew')

    await page.goto('/organize')
    await page.goto(page.find(`a[href*="${event.id}"]`, 'Send the topics to the one').getAttribute('href') ?? '')
    expect(previewOf(page)).toContain('Clock skew')
    await page.press('Send these topics now to the one who hasn’t answered')
    expect(page.text()).toContain('Your message is on its way.')

    const guest = await aPlainPage()
    await guest.goto(linkTo(await awaitMail(page.request, email, /^The topics so far/), '/invitation/'))
    expect(guest.text('main')).toContain('This invitation is for Sue Late')
  })
})

describe('an invited person', () => {
  it('has seats after one press, but neither a session nor the link to their RSVP', async () => {
    const { organizer, page, event } = await anInvitation()
    expect(page.text('main')).toContain('This invitation is for Ana')
    expect(hrefOf(page, 'Not you?')).toBe(`/events/${event.slug}#rsvp`)
    expect((await readEvent(page.request, event.slug)).going).toBe(0)

    page.select('Who’s coming?', 'Me and 1 guest')
    await page.press(guestWords.saveSeat)
    expect(page.text('main')).toContain(guestWords.seatSaved)
    expect(page.text('main')).toContain('You have 2 seats: yours, and one for your guest.')
    expect(hrefOf(page, 'Add to calendar')).toBe(`/events/${event.slug}/calendar.ics`)
    expect(page.source).not.toMatch(/\/rsvp\/[\da-f]{8}|QR code/)
    expect((await page.request.storageState()).cookies.filter(({ name }) => name.endsWith('session'))).toEqual([])
    expect(page.findAll('main :is(a, button)', /^Propose/)).toHaveLength(1)

    await page.follow('Open the board')
    expect(page.findAll('button', 'Join as Ana')).toHaveLength(1)

    await organizer.goto(paths.organizeGuests(event.id))
    for (const words of ['All 2', 'Going 2', 'The numbers above include plus-ones'])
      expect(organizer.text('main')).toContain(words)
  })

  it('proposes a topic after a mistake, which another browser with their link doesn’t show', async () => {
    const { page } = await anInvitation()
    const label = 'What should we talk about?'
    page.select('Who’s coming?', 'Me and 1 guest')
    await page.press(guestWords.saveSeat)
    expect(page.descriptionOf(label)).toContain('Anyone on the web can read it')

    page.fill(label, 'x'.repeat(141))
    await page.press('Propose')
    expect(page.field(label).value).toBe('x'.repeat(141))
    expect(page.descriptionOf(label)).toContain('up to 140 characters')

    page.fill(label, 'Node.js vs. <Deno>…')
    await page.press('Propose')
    expect(page.text('main .sticky-note')).toMatch(/^Your topic is on the board\. ?Node\.js vs\. <Deno>…$/)
    expect(page.findAll('[name=topic]').filter((field) => !isFolded(field))).toHaveLength(0)

    const elsewhere = await (await fetch(page.url)).text()
    for (const words of ['Deno', 'You have 2 seats', 'name="topic"']) expect(elsewhere).not.toContain(words)
  })

  it('is known on the event’s page, without their address or links, until they say that they’re someone else', async () => {
    const { page, event, email, link } = await anInvitation()
    await page.press(guestWords.saveSeat)

    await page.goto(`/events/${event.slug}`)
    expect(page.text('#rsvp h2')).toBe('You’re going')
    expect(page.text('#rsvp')).toContain('You RSVP’d as Ana.')
    expect(page.source).not.toMatch(new RegExp(`/(?:rsvp|invitation)/[\\da-f]{8}|${email}`))
    expect(await (await fetch(page.url)).text()).not.toContain('You RSVP’d as')

    await page.press('Email me the link', page.find('details', 'Can’t find the email?'))
    await awaitMail(page.request, email, /^Your RSVP/)

    await page.goto(`/events/${event.slug}`)
    await page.press('Not you?')
    expect(page.text('#rsvp h2')).toBe('Save a seat')
    expect((await readEvent(page.request, event.slug)).going).toBe(1)

    await page.goto(link)
    expect(page.findAll('button', 'Email me my link')).toHaveLength(1)
    expect(page.findAll('main a', 'Propose a topic')).toHaveLength(0)
  })

  it('is led to the board while the event is live, but not to the call', async () => {
    const { page, event, link } = await anInvitation()
    onTestFinished(() => postponeMeeting(event.id))
    await changeMeeting(event.id, { mode: 'online', joinUrl: 'https://example.org/room', ...inMinutes(0) })
    const expectBoardOnly = async () => {
      expect(hrefOf(page, 'Open the board')).toMatch(/\/board$/)
      expect(page.source).not.toMatch(/example\.org\/room|\/api\/join\//)
    }

    await page.goto(link)
    await expectBoardOnly()

    await page.press(guestWords.saveSeat)
    expect(page.text('main')).toContain(guestWords.seatSaved)
    await expectBoardOnly()

    await page.goto(`/events/${event.slug}`)
    expect(page.text('main')).toContain('You RSVP’d as Ana.')
    await expectBoardOnly()
  })

  it('can’t make it, and then comes after all, with their name shown', async () => {
    const [organizer, page, event] = [await aPlainPage('organizer'), await aPlainPage(), await aMeeting('Or maybe')]
    const email = await aSubscriber('Sue Late')
    await post(organizer.request, `/api/organize/events/${event.id}/announcement`, { action: 'send' })
    await page.goto(linkTo(await awaitMail(page.request, email, /invited: Or maybe/), '/invitation/'))

    await page.press('Can’t make it')
    expect(page.text('main')).toMatch(/This invitation is for Sue Late.*If we publish notes, we’ll email them to you/)
    await organizer.goto(`/organize/events/${event.id}/guests?show=cant-make-it`)
    expect(organizer.text('main')).toMatch(/Can’t make it.*Sue Late/)

    await page.press('Change my answer')
    expect(page.field('Show my name').checked).toBe(false)
    expect(page.text()).not.toContain('Show it at future events too')
    page.check('Show my name')
    await page.press(guestWords.saveSeat)
    expect(page.text('main')).toContain(guestWords.seatSaved)
    expect(await (await fetch(`${siteUrl}/events/${event.slug}`)).text()).toContain('Sue Late')
  })
})
