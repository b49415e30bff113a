import ICAL from 'ical.js'
import { expect, it } from 'vitest'
import { type FeedEvent, toCalendarFeed } from '#lib/calendar/ics'
import { calendarSubscribeLinks } from '#lib/calendar/subscribe'

const event: FeedEvent = {
  uid: 'one@meet.example.org',
  sequence: 2,
  title: 'Coffee Chat',
  description: 'Details; topics, and more',
  location: null,
  url: 'https://meet.example.org/events/chat',
  startsAt: new Date('2026-12-11T02:00:00Z'),
  endsAt: new Date('2026-12-11T03:00:00Z'),
  cancelled: false,
  tentative: false,
  stampedAt: new Date('2026-11-20T12:00:00Z'),
  day: null,
}
const organizer = { name: 'Coffee Chat', email: 'hello@example.org' }

it('asks calendars to look again every hour', () => {
  const text = toCalendarFeed('Tea, Cake & Co', [], organizer)
  const calendar = new ICAL.Component(ICAL.parse(text))
  expect(calendar.getFirstPropertyValue('x-wr-calname')).toBe('Tea, Cake & Co')
  expect(calendar.getFirstPropertyValue('method')).toBe('PUBLISH')
  expect(text).toContain('REFRESH-INTERVAL;VALUE=DURATION:PT1H\r\n')
  expect(text).toContain('X-PUBLISHED-TTL:PT1H\r\n')
  expect(text).toMatch(/END:VCALENDAR\r\n$/)
})

it('says of each event whether it takes place', () => {
  const text = toCalendarFeed(
    'Chats',
    [event, { ...event, uid: 'two', tentative: true }, { ...event, uid: 'three', tentative: true, cancelled: true }],
    organizer,
  )
  const entries = new ICAL.Component(ICAL.parse(text)).getAllSubcomponents('vevent')
  const facts = entries.map((entry) => ['uid', 'status', 'sequence'].map((name) => entry.getFirstPropertyValue(name)))
  expect(facts).toEqual([
    ['one@meet.example.org', 'CONFIRMED', 2],
    ['two', 'TENTATIVE', 2],
    ['three', 'CANCELLED', 2],
  ])
})

it('is the same text each time, so that its ETag stays', () => {
  expect(toCalendarFeed('Chats', [event], organizer)).toBe(toCalendarFeed('Chats', [event], organizer))
})

it('subscribes Google Calendar, Outlook.com and calendar programs', () => {
  const links = calendarSubscribeLinks('https://meet.example.org/calendar.ics', 'Tea & Co')
  expect(links.program).toBe('webcal://meet.example.org/calendar.ics')
  expect(new URL(links.google).searchParams.get('cid')).toBe(links.program)
  expect(Object.fromEntries(new URL(links.outlook).searchParams)).toEqual({ url: links.address, name: 'Tea & Co' })
})

it('subscribes personal and work accounts of Outlook, without a plus sign for a space', () => {
  const { outlook, microsoft365 } = calendarSubscribeLinks('https://example.org/calendar.ics', 'C++ Club')
  const rest = '/calendar/0/addfromweb?url=https%3A%2F%2Fexample.org%2Fcalendar.ics&name=C%2B%2B%20Club'
  expect([outlook, microsoft365]).toEqual([`https://outlook.live.com${rest}`, `https://outlook.office.com${rest}`])
})

it('has a component even without events, and leaves the reader’s time zone alone', () => {
  const componentsOf = (text: string) => new ICAL.Component(ICAL.parse(text)).getAllSubcomponents()
  const empty = toCalendarFeed('Tea', [], organizer)

  expect(componentsOf(empty).map((zone) => new ICAL.Timezone(zone).tzid)).toEqual(['UTC'])
  expect(empty).not.toContain('X-WR-TIMEZONE')
  expect(componentsOf(toCalendarFeed('Tea', [event], organizer)).map(({ name }) => name)).toEqual(['vevent'])
})
