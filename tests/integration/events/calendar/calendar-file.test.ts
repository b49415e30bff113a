import ICAL from 'ical.js'
import { afterEach, expect, it } from 'vitest'
import { getAddToCalendarLinks, getEventIcsFile, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { cancelRsvpAsMember, cancelRsvpByLink, rsvpAsMember } from '#domains/events/rsvp/commands'
import { mailSafeUrl } from '#domains/mail/render-html-and-text'
import { type Actor, visitor } from '#lib/auth/actor'
import type { Event } from '#lib/db/generated/client'
import { env, setEnv } from '#lib/env'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, valued } from '#tests/support/community/factories'

const local = env()
afterEach(() => setEnv(local))

const room = 'https://example.org/room'

/** An event's calendar file for this actor, parsed. */
async function fileOf(event: Event, actor: Actor, token?: string) {
  const { method, text } = (await getEventIcsFile(actor, event.slug, token)) ?? { method: null, text: '' }
  const calendar = new ICAL.Component(ICAL.parse(text))
  const entry = calendar.getFirstSubcomponent('vevent')
  expect(calendar.getFirstPropertyValue('method')).toBe(method)
  const value = (name: string) => String(entry?.getFirstPropertyValue(name) ?? '')
  return { method, text, value, attendees: entry?.getAllProperties('attendee').length }
}

it('has a link to the event, but not to join, without a seat', async () => {
  const event = await anEvent({ capacity: 1 })
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))
  for (const actor of [visitor, bo]) {
    const { method, text, value, attendees } = await fileOf(event, actor)
    expect([method, attendees, value('summary')]).toEqual(['PUBLISH', 0, 'Coffee Chat'])
    expect(value('description')).toContain(`/events/${event.slug}`)
    expect(value('organizer')).toMatch(/^mailto:/i)
    for (const link of [room, '/j/']) expect(text).not.toContain(link)
  }
})

it('is an invitation for guests with a seat, signed in or by mailed link', async () => {
  const event = await anEvent()
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  const [mail] = await mailbox(ana.email)
  const links = await getAddToCalendarLinks(valued(await getRsvpLinkPageData(visitor, tokenIn(mail, 'rsvp'))))
  const token = new URL(links?.file ?? '', local.siteUrl).searchParams.get('rsvp') ?? ''
  const [sent] = await invitations(ana.email)
  for (const file of [await fileOf(event, ana), await fileOf(event, visitor, token)]) {
    expect([file.method, file.value('uid'), file.attendees]).toEqual(['REQUEST', sent?.uid, 1])
    expect(file.value('description')).toContain(`Join online: ${local.siteUrl}/j/`)
    expect(file.text).not.toContain(room)
    expect(file.value('description')).toContain(`Cancel here: ${local.siteUrl}/rsvp/`)
  }
})

it('is offered to guests with a seat next to Google Calendar and Outlook.com, on the RSVP page that their email links to', async () => {
  const event = await anEvent()
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  const [mail] = await mailbox(ana.email)
  const token = tokenIn(mail, 'rsvp')
  const shown = async () => getAddToCalendarLinks(valued(await getRsvpLinkPageData(visitor, token)))
  const links = await shown()
  expect(new URL(links?.google ?? '').hostname).toBe('calendar.google.com')
  expect(new URL(links?.outlook ?? '').hostname).toBe('outlook.live.com')
  expect(new URL(links?.outlook ?? '').searchParams.get('location')).toContain(`${local.siteUrl}/j/`)
  expect(links?.microsoft365).toBe(links?.outlook.replace('outlook.live.com', 'outlook.office.com'))
  expect(mail?.text).toContain(mailSafeUrl(`${local.siteUrl}/rsvp/${token}#calendar`))
  expect(mail?.text).not.toContain('calendar.google.com')
  valued(await cancelRsvpByLink(token))
  expect(await shown()).toBeNull()
})

it.each([
  ['hybrid', /^Join online: \S+\/j\/\S+\n\n\S+\/events\/\S+\n\nAnyone who has your links.*$/],
  ['in-person', /^\S+\/events\/\S+$/],
])('gives Google and Outlook the link to join, with its warning, if there is one: %s', async (mode, description) => {
  const ana = await aMember('Ana')
  const event = await anEvent({ mode, place: 'Back room' })
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  const token = tokenIn((await mailbox(ana.email))[0], 'rsvp')

  const links = await getAddToCalendarLinks(valued(await getRsvpLinkPageData(visitor, token)))
  expect(new URL(links?.google ?? '').searchParams.get('details')).toMatch(description)
  expect(new URL(links?.outlook ?? '').searchParams.get('body')).toMatch(description)
})

it('ignores links of other events or canceled RSVPs, and invalid ones', async () => {
  const [event, other] = [await anEvent(), await anEvent()]
  const { link } = await aRequest(event, 'ana@example.org')
  valued(await actByRsvpLink(visitor, link, { action: 'confirm' }, 'a test'))
  await deliver()
  const token = tokenIn((await mailbox('ana@example.org'))[0], 'rsvp')
  expect((await fileOf(event, visitor, token)).method).toBe('REQUEST')
  expect((await fileOf(other, visitor, token)).method).toBe('PUBLISH')
  expect((await fileOf(event, visitor, `${token.slice(0, -5)}AAAAA`)).method).toBe('PUBLISH')
  valued(await cancelRsvpByLink(token))
  expect((await fileOf(event, visitor, token)).method).toBe('PUBLISH')
})

it.each(['"Tea, Cake & <3" <hello@example.org>', 'hello@example.org', 'Tea <hello@example.org>'])(
  'names the sender of mails as the organizer: %s',
  async (mailFrom) => {
    setEnv({ ...local, mailFrom })
    expect((await fileOf(await anEvent(), visitor)).value('organizer').toLowerCase()).toBe('mailto:hello@example.org')
  },
)

it('removes the event from the calendar of a guest who cancels and joins the waitlist while no email is sent', async () => {
  const [event, ana, bo] = [await anEvent({ capacity: 1 }), await aMember('Ana'), await aMember('Bo')]
  for (const guest of [ana, bo]) valued(await rsvpAsMember(guest, event.id))
  await deliver()
  valued(await cancelRsvpAsMember(ana, event.id))
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  expect((await invitations(ana.email)).map(({ method }) => method)).toEqual(['REQUEST', 'CANCEL'])
})
