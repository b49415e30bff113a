import ical from 'ical.js'
import { expect, it } from 'vitest'
import { getPersonalCalendarFeed, getPublicCalendar } from '#domains/events/calendar/feeds'
import { getEventIcsFile } from '#domains/events/pages/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { getCalendarToken } from '#domains/people/account/personal-calendar-url'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { formatTimeInput } from '#lib/time/date-format'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

/** The entries of a calendar file, feed or email, parsed. */
function entriesOf(text: string | null | undefined) {
  const entries = new ical.Component(ical.parse(text ?? '')).getAllSubcomponents('vevent')
  return entries.map((entry) => {
    const event = new ical.Event(entry)
    const [startsAt, endsAt] = [event.startDate.toJSDate(), event.endDate.toJSDate()]
    return { uid: event.uid, sequence: event.sequence, startsAt, endsAt }
  })
}

it.each([
  // The offsets from UTC in hours of the twelve months from January on.
  ['America/Los_Angeles', [-8, -8, -7, -7, -7, -7, -7, -7, -7, -7, -8, -8]],
  ['Europe/Berlin', [1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 1, 1]],
  ['Australia/Sydney', [11, 11, 11, 10, 10, 10, 10, 10, 10, 11, 11, 11]],
])('stays at 6 PM in %s for a year, also in every calendar', async (timeZone, hoursFromUtc) => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const input = { timeZone, ahead: '12' }
  const { id: seriesId } = valued(await createSeries(olga, seriesInput(input)))
  const events = () => db().event.findMany({ where: { seriesId }, orderBy: { startsAt: 'asc' } })
  const made = await events()
  expect(made.map(({ date }) => date.slice(0, 7))).toEqual(
    hoursFromUtc.map((_, month) => `2099-${String(month + 1).padStart(2, '0')}`),
  )
  /** The start of each event in UTC, if it is at this hour there. */
  const startsAt = (hour: number) =>
    made.map(
      ({ date }, month) => new Date(Date.parse(`${date}T${hour}:00:00Z`) - (hoursFromUtc[month] ?? 0) * 3_600_000),
    )
  for (const event of made) valued(await rsvpAsMember(ana, event.id))

  /** The year in everything that a calendar can read: the files, both feeds, and the latest emails. */
  const calendars = async () => {
    await deliver()
    const files = async (reader: Actor) =>
      (await Promise.all(made.map(({ slug }) => getEventIcsFile(reader, slug)))).flatMap((file) =>
        entriesOf(file?.text),
      )
    const mailed = (await mailbox(ana.email)).flatMap(({ attachments }) => attachments)
    return {
      'public files': await files(visitor),
      'own files': await files(ana),
      'public feed': entriesOf(await getPublicCalendar()),
      'own feed': entriesOf(await getPersonalCalendarFeed((await getCalendarToken(ana)) ?? '')),
      emails: mailed.slice(0, made.length).flatMap(({ content }) => entriesOf(content)),
    }
  }
  const uids = new Set<string>()
  const check = async (hour: number, sequence: number) => {
    for (const [name, entries] of Object.entries(await calendars())) {
      const inOrder = entries.toSorted((one, other) => +one.startsAt - +other.startsAt)
      expect(
        inOrder.map((entry) => entry.startsAt),
        name,
      ).toEqual(startsAt(hour))
      for (const entry of inOrder) {
        expect(formatTimeInput(entry.startsAt, timeZone)).toBe(`${hour}:00`)
        expect(+entry.endsAt - +entry.startsAt, name).toBe((19 - hour) * 3_600_000)
        expect(entry.sequence, name).toBe(sequence)
        uids.add(entry.uid)
      }
    }
    expect(uids.size).toBe(12)
  }
  await check(18, 0)
  valued(await editSeries(olga, seriesId, 0, seriesInput({ ...input, startTime: '17:00' })))
  await check(17, 1)
  expect(await db().outgoingMail.count({ where: { kind: { not: 'rsvp-confirmed' } } })).toBe(1)
})
