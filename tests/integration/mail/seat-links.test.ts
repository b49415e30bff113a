import ical from 'ical.js'
import { expect, it } from 'vitest'
import { getPersonalCalendarFeed, getPublicCalendar } from '#domains/events/calendar/feeds'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getCalendarToken } from '#domains/people/account/personal-calendar-url'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { sendEveryMail } from '#tests/integration/support/send-every-mail'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

const warningsIn = (text: string) => text.split('takes part as you').length - 1
const givesSeat = (text: string) =>
  ['rsvp', 'j', 'seat', 'invitation'].some((part) => text.includes(`${env().siteUrl}/${part}/`))

const entriesOf = (calendar: string) =>
  ical.Component.fromString(calendar)
    .getAllSubcomponents('vevent')
    .map((entry) => JSON.stringify(entry))

// Zoom's links look like ours, and moderators get them.
const online = { mode: 'online', place: null, joinUrl: 'https://zoom.example.org/j/123456789' } as const
const inPerson = { mode: 'in-person', place: 'Back room', joinUrl: null } as const

it.each([online, inPerson])(
  'warns once in every email and calendar entry that gives a seat, and in no other: $mode',
  async (data) => {
    await seedEmptySite('Tea Club')
    const sent = await sendEveryMail(() => db().event.updateMany({ data }))
    const texts = sent.flatMap(({ kind, mail }) => {
      const files = mail.attachments.filter(({ filename }) => filename.endsWith('.ics'))
      const entries = files.flatMap(({ content }) => entriesOf(content))
      return [mail.text, mail.html, ...entries].map((text) => ({ kind, text }))
    })

    expect(texts.filter(({ text }) => givesSeat(text)).length).toBeGreaterThan(30)
    expect(texts.filter(({ text }) => warningsIn(text) !== Number(givesSeat(text))).map(({ kind }) => kind)).toEqual([])
    const aboveFooter = sent.filter(({ mail }) => warningsIn(mail.text.slice(0, mail.text.lastIndexOf('\n-- \n'))) > 0)
    expect(aboveFooter.map(({ kind }) => kind)).toEqual([])
  },
  120_000,
)

it('warns in a personal calendar feed, and not in the public one', async () => {
  const ana = await aMember('Ana')
  valued(await rsvpAsMember(ana, (await anEvent(online)).id))
  const personal = await getPersonalCalendarFeed((await getCalendarToken(ana)) ?? '')
  expect([personal ?? '', await getPublicCalendar()].flatMap(entriesOf).map(warningsIn)).toEqual([1, 0])
})

it('leads no guest with a seat to a page that doesn’t know them', async () => {
  await seedEmptySite('Tea Club')
  const sent = await sendEveryMail()
  const seats = await db().rsvp.findMany({ where: { status: 'going' }, include: { person: true, event: true } })
  // Moderators sign in instead.
  const toGuests = sent.filter(({ kind }) => !/^(moderator|role)-/.test(kind))
  // The link for a colleague isn't meant for the guest.
  const ownPartOf = (text: string) => text.replace(/Share the event’s page:\n\S+/, '')
  const astray = toGuests.filter(({ mail }) =>
    seats.some(
      ({ person, event }) =>
        mail.to === person.email &&
        new RegExp(`:\n\\S+/events/${event.slug}(/board)?$`, 'm').test(ownPartOf(mail.text)),
    ),
  )
  expect(astray.map(({ kind }) => kind)).toEqual([])

  const aboutSeat = /^(rsvp-(confirmed|seated|link|waitlisted)|event-(changed|restored|reminder))$/
  expect(
    sent.filter(({ kind, mail }) => aboutSeat.test(kind) && !mail.text.includes('/seat/')).map(({ kind }) => kind),
  ).toEqual([])
}, 120_000)
