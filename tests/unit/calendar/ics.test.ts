import ICAL from 'ical.js'
import { expect, it } from 'vitest'
import { googleCalendarUrl } from '#lib/calendar/google'
import { type CalendarEvent, toCalendarFeed, toICalendar } from '#lib/calendar/ics'
import { outlookEventLinks } from '#lib/calendar/outlook'

const event: CalendarEvent = {
  uid: '7b6c0a52-8a0e-4a52-9d7c-6f0a1b2c3d4e@meet.example.org',
  sequence: 3,
  title: 'Coffee Chat',
  description: 'Join: https://example.org/room',
  location: 'Elm Street 4; back room, "upstairs"',
  url: 'https://meet.example.org/events/chat',
  startsAt: new Date('2026-12-11T02:00:00Z'),
  endsAt: new Date('2026-12-11T03:00:00Z'),
  cancelled: false,
  stampedAt: new Date('2026-11-20T12:00:00Z'),
  day: null,
}
const organizer = { name: 'Coffee Chat', email: 'hello@example.org' }
const ana = { name: 'Ana "A"; B: C, D', email: 'ana@example.org' }

const make = (method: 'PUBLISH' | 'REQUEST' | 'CANCEL', change: Partial<CalendarEvent> = {}, attendee = ana) =>
  toICalendar(method === 'PUBLISH' ? { method } : { method, attendee }, { ...event, ...change }, organizer)

function parsed(text: string) {
  const calendar = new ICAL.Component(ICAL.parse(text))
  const entries = calendar.getAllSubcomponents('vevent')
  expect(entries).toHaveLength(1)
  const entry = entries[0] as ICAL.Component
  return { calendar, entry, value: (name: string) => entry.getFirstPropertyValue(name) }
}

it.each(['REQUEST', 'CANCEL'] as const)('round-trips: %s', (method) => {
  const { calendar, entry, value } = parsed(make(method))
  expect(calendar.getFirstPropertyValue('method')).toBe(method)
  expect(calendar.getFirstPropertyValue('version')).toBe('2.0')
  expect(value('uid')).toBe(event.uid)
  expect(value('sequence')).toBe(3)
  expect((value('dtstart') as ICAL.Time).toJSDate()).toEqual(event.startsAt)
  expect((value('dtend') as ICAL.Time).toJSDate()).toEqual(event.endsAt)
  expect(String(value('dtstart'))).toMatch(/Z$/)
  expect(value('location')).toBe(event.location)
  const attendees = entry.getAllProperties('attendee')
  expect(attendees).toHaveLength(1)
  expect(String(attendees[0]?.getFirstValue()).toLowerCase()).toBe('mailto:ana@example.org')
  expect(attendees[0]?.getParameter('partstat')).toBe(method === 'CANCEL' ? 'DECLINED' : 'ACCEPTED')
  expect(String(entry.getFirstProperty('organizer')?.getFirstValue()).toLowerCase()).toBe('mailto:hello@example.org')
})

// RFC 5546, 3.2.1 and 3.2.5.
it.each([
  ['PUBLISH', false, 'CONFIRMED'],
  ['PUBLISH', true, 'CANCELLED'],
  ['REQUEST', false, 'CONFIRMED'],
  ['CANCEL', true, 'CANCELLED'],
  ['CANCEL', false, null],
] as const)('%s of an event that is canceled (%s) has the status %s', (method, cancelled, status) => {
  expect(parsed(make(method, { cancelled })).value('status')).toBe(status)
})

it('has an organizer but no attendee when published', () => {
  const { entry, calendar } = parsed(make('PUBLISH'))
  expect(calendar.getFirstPropertyValue('method')).toBe('PUBLISH')
  expect(entry.getAllProperties('attendee')).toEqual([])
  expect(String(entry.getFirstPropertyValue('organizer')).toLowerCase()).toBe('mailto:hello@example.org')
})

it.each(['PUBLISH', 'REQUEST', 'CANCEL'] as const)('ends with a line break: %s', (method) => {
  expect(make(method)).toMatch(/[^\r\n]\r\nEND:VCALENDAR\r\n$/)
})

it.each([
  ['200 letters of three bytes', '美'.repeat(200)],
  ['200 emoji', '👩‍💻☕'.repeat(66)],
  ['line breaks and separators', 'a\nb;c,d\\e'],
  ['another property', 'Chat\r\nATTENDEE:mailto:evil@example.org'],
])('folds and escapes a title of %s', (_what, title) => {
  const text = make('REQUEST', { title })
  const lines = text.split('\r\n')
  expect(lines.every((line) => Buffer.byteLength(line) <= 75)).toBe(true)
  expect(text.replace(/\r\n/g, '')).not.toMatch(/[\r\n]/)
  const { entry, value } = parsed(text)
  expect(value('summary')).toBe(title.replace('\r\n', '\n'))
  expect(entry.getAllProperties('attendee')).toHaveLength(1)
})

it.each(['Ana\r\nATTENDEE:mailto:evil@example.org', 'Ana";X="y', 'Ana:mailto:evil@example.org', '高橋 美咲'])(
  'escapes names in parameters: %j',
  (name) => {
    const text = make('REQUEST', {}, { name, email: 'ana@example.org' })
    const attendees = parsed(text).entry.getAllProperties('attendee')
    expect(attendees.map((one) => String(one.getFirstValue()).toLowerCase())).toEqual(['mailto:ana@example.org'])
    expect(attendees[0]?.getParameter('x')).toBeUndefined()
  },
)

it('writes a day without a time as a date, which has no time zone', () => {
  const start = parsed(make('PUBLISH', { day: '2023-04-06' })).value('dtstart') as ICAL.Time
  expect(start.toString()).toBe('2023-04-06')
  expect(start.isDate).toBe(true)
})

it('opens Google Calendar with the event filled in', () => {
  const url = new URL(googleCalendarUrl({ ...event, title: 'Tea & "Cake"\r\n#1' }))
  expect(url.origin + url.pathname).toBe('https://calendar.google.com/calendar/render')
  expect(Object.fromEntries(url.searchParams)).toEqual({
    action: 'TEMPLATE',
    text: 'Tea & "Cake"\r\n#1',
    dates: '20261211T020000Z/20261211T030000Z',
    location: event.location,
    details: event.description,
  })
})

it('opens Outlook.com with the event filled in', () => {
  const title = 'Tea + "Cake" & #1'
  const url = new URL(outlookEventLinks({ ...event, title }).outlook)
  expect(url.origin + url.pathname).toBe('https://outlook.live.com/calendar/0/deeplink/compose')
  expect(Object.fromEntries(url.searchParams)).toEqual({
    path: '/calendar/action/compose',
    rru: 'addevent',
    subject: title,
    startdt: '2026-12-11T02:00:00Z',
    enddt: '2026-12-11T03:00:00Z',
    location: event.location,
    body: event.description,
  })
  // Outlook shows a "+" for a space as it is.
  expect(url.search).toContain('subject=Tea%20%2B%20%22Cake%22%20%26%20%231&')
})

it('leaves the place out for Outlook.com if there is none', () => {
  expect(new URL(outlookEventLinks({ ...event, location: null }).outlook).searchParams.has('location')).toBe(false)
})

it('marks an invite and its cancellation as private, but no public entry and no feed', () => {
  const feed = toCalendarFeed('Events', [{ ...event, tentative: false }], organizer)
  const texts = [make('REQUEST'), make('CANCEL'), make('PUBLISH'), feed]

  expect(texts.map((text) => parsed(text).value('class'))).toEqual(['PRIVATE', 'PRIVATE', null, null])
})
