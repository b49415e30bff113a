import { describe, expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { aMeetingIn } from '#tests/site/events/near-meeting'
import { hrefOf } from '#tests/site/support/page-parts'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { awaitConfirmLink, guestWords } from '#tests/support/browser/guest'
import { inMinutes, type Meeting } from '#tests/support/community/meeting'
import { aMeeting, query } from '#tests/support/database/dump'
import { textOf } from '#tests/support/html'
import { aGuest, changeMeeting, personalLinksOf, proposeAsGuest } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { freshAddress } from '#tests/support/sites/site'

const joinUrl = 'https://example.org/room'

/** Gives Grace a seat, and returns her personal links. */
const linksOfGrace = async (event: Meeting) => personalLinksOf((await aPlainPage()).request, event, 'Grace')

const barOf = (page: PlainPage) => page.find('section', 'What to do now')

it('opens the call by a guest’s personal link only around the meeting, and tells organizers who came', async () => {
  const [page, event] = [await aPlainPage(), await aMeetingIn(120, 'A meeting online', { joinUrl })]
  const { call } = await linksOfGrace(event)
  const openIn = async (minutes: number) => {
    await changeMeeting(event.id, inMinutes(minutes))
    await page.goto(call)
  }

  await page.goto(call)
  expect(page.text()).toContain('The meeting isn’t open yet.')
  expect(page.findAll('button', 'Join')).toHaveLength(0)

  await openIn(10)
  expect(page.text()).toContain('You’re joining as Grace')
  await page.follow('Open the board')
  expect(page.url).toBe(`${siteUrl}/events/${event.slug}/board`)
  await page.goto(call)
  await page.press('Join')
  expect(page.headers.refresh).toBe(`0; url=${joinUrl}`)

  await openIn(-90)
  expect(page.text()).toContain('If people are still talking, you can join.')
  await openIn(-130)
  expect(page.text()).toContain('This event is over.')
  expect(page.text()).not.toContain('you can join')
  expect(page.headers).toMatchObject({ 'x-robots-tag': 'noindex', 'referrer-policy': 'same-origin' })

  const organizer = await aPlainPage('organizer')
  await organizer.goto(`/organize/events/${event.id}/guests?show=came`)
  expect(organizer.text('tr', 'Grace')).toContain('Came online')
})

it('offers Join on the event’s page to a member with a seat, and a stranger only the way to a seat', async () => {
  const [page, event] = [await aPlainPage('member'), await aMeetingIn(5, 'A call', { joinUrl })]

  await page.goto(`/events/${event.slug}`)
  await page.press(guestWords.saveSeat)
  expect(page.findAll('button', /^Join$/)).toHaveLength(1)

  const forStrangers = await (await fetch(`${siteUrl}/events/${event.slug}`)).text()
  expect(forStrangers).toContain('Get the link to the call')
  expect(forStrangers).not.toMatch(/example\.org\/room|\/api\/join\//)
})

it('leads a guest’s link to the event’s page, which doesn’t offer them a seat again', async () => {
  const [page, event] = [await aPlainPage(), await aMeeting('A name, then a link', { joinUrl })]
  const { seat } = await linksOfGrace(event)
  await proposeAsGuest(page.request, event, 'G.', 'Clock skew')

  await page.goto(`${seat}?to=event`)

  expect(page.url).toBe(`${siteUrl}/events/${event.slug}`)
  expect(page.findAll('button', guestWords.saveSeat)).toHaveLength(0)
})

describe('the board', () => {
  it('tells someone on the waitlist when they get the call, instead of offering it', async () => {
    const [page, event] = [await aPlainPage(), await aMeetingIn(-10, 'A full call', { joinUrl })]
    const { seat } = await linksOfGrace(event)
    const setRsvp = (status: string, awaitsApproval: boolean) =>
      query(
        'UPDATE "Rsvp" SET status = $2, "awaitsApproval" = $3 WHERE "eventId" = $1',
        event.id,
        status,
        awaitsApproval,
      )

    await page.goto(`/events/${event.slug}/board`)
    expect(page.findAll('a', 'Get the link to the call')).toHaveLength(1)

    for (const awaitsApproval of [false, true]) {
      await setRsvp('waitlisted', awaitsApproval)
      await page.goto(seat)
      expect(page.text()).toContain('You’ll get the link to the call once you have a seat.')
      expect(page.text()).not.toContain('Get the link to the call')
    }

    await setRsvp('going', false)
    await page.follow('Check again')
    expect(hrefOf(page, 'Go to the call')).toMatch(/^\/j\//)
  })

  it('offers a member in its bar what the RSVP form would', async () => {
    const [page, event] = [await aPlainPage('member'), await aMeetingIn(3000, 'A full board', { capacity: 1, joinUrl })]
    await aGuest(event, 'Grace')
    const offersWith = async (change: object) => {
      await changeMeeting(event.id, change)
      await page.goto(`/events/${event.slug}/board`)
      return page.findAll('a', undefined, barOf(page)).map(textOf)
    }

    expect(await offersWith({ approves: false })).toEqual(['Join the waitlist'])
    expect(textOf(barOf(page))).toContain('You don’t have a seat yet')

    expect(await offersWith({ approves: true })).toEqual(['Ask for a seat'])

    expect(await offersWith({ ...inMinutes(120), rsvpHours: 24 })).toEqual([])
    expect(textOf(barOf(page))).toContain('You don’t have a seat, and RSVPs are closed')
  })

  it('offers a visitor Join instead of a seat once the event is live', async () => {
    const [page, event] = [await aPlainPage(), await aMeetingIn(10, 'A live board', { joinUrl })]

    await page.goto(`/events/${event.slug}/board`)

    expect(page.findAll('button', /^Join$/, barOf(page))).toHaveLength(1)
    expect(page.findAll('a', undefined, barOf(page))).toHaveLength(0)
  })

  it('has a voter’s vote, but not their topic, in the other browser in which they confirm', async () => {
    const [page, other, email] = [await aPlainPage(), await aPlainPage(), freshAddress('vera')]
    const event = await aMeeting('A vote, then a seat', { joinUrl })
    const topicId = await proposeAsGuest(page.request, event, 'Vera', 'Clock skew')
    await post(page.request, `/api/boards/${event.id}/commands`, { id: newId(), type: 'vote', topicId })
    await page.goto(`/events/${event.slug}`)
    page.fill('Your name', 'Vera')
    page.fill('Email', email)
    await page.press(guestWords.saveSeat)

    await other.goto(await awaitConfirmLink(other.request, email))
    expect(other.field('Bring along my vote from the board').checked).toBe(true)
    await other.press(guestWords.confirm)
    await other.follow('Vote on topics')

    expect(other.findAll('button', 'Take back your vote for Clock skew')).toHaveLength(1)
    expect(other.text('.topic')).not.toContain('Your topic')
  })
})
