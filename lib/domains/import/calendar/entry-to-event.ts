import type ical from 'ical.js'
import { isKnownPublicSite } from '#domains/import/calls/classify-video-call-url'
import { locationOf } from '#domains/import/calls/event-location'
import { formatLongDate } from '#domains/import/find-dates-and-times'
import { fieldToSiteMarkdown } from '#domains/import/markdown/to-site-markdown'
import type { PlannedEvent, ReaderContext } from '#domains/import/planned-item-types'
import { findUrls, isWebUrl } from '#lib/markdown/urls'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { type CalendarTime, type CalendarZones, calendarTimesOf, wallTimeOf } from './times.ts'

/** A calendar entry (VEVENT), with its start time and its line number in the file. */
export type CalendarEntry = { event: ical.Component; line: number; start: CalendarTime }

export function propertyText(event: ical.Component, name: string): string {
  return String(event.getFirstProperty(name)?.jCal.slice(3) ?? '').trim()
}

/** RFC 5545 says to treat an unknown CLASS as private. A calendar shared without details names its entries "Busy". */
export const isPrivateEntry = (event: ical.Component): boolean =>
  !/^(?:public)?$/i.test(propertyText(event, 'class')) ||
  ['BUSY', propertyText(event, 'x-microsoft-cdo-busystatus') || null].includes(
    propertyText(event, 'summary').toUpperCase(),
  )

/**
 * Converts an entry's description to Markdown, without indents and horizontal rules. Google Calendar writes it as HTML,
 * Meetup as Markdown, and others as plain text.
 */
function descriptionOf(event: ical.Component, line: number, reading: ReaderContext): string {
  const text = propertyText(event, 'description').slice(0, 20_000)
  return fieldToSiteMarkdown(text.replace(/^[ \t]+(?![ \t]|[-*] )|^[-_:~=]{3,}$/gm, ''), line, reading)
}

export function makeEventBuilder(
  { event, line, start: first }: CalendarEntry,
  zones: CalendarZones,
  reading: ReaderContext,
): (start: CalendarTime, key: string) => PlannedEvent {
  const title = propertyText(event, 'summary') || t('Event without a title')
  const location = propertyText(event, 'location').slice(0, 2000)
  const conference = ['conference', 'x-google-conference', 'x-microsoft-skypeteamsmeetingurl']
    .map((name) => propertyText(event, name))
    .find(isWebUrl)
  const description = descriptionOf(event, line, reading)
  const where = locationOf(title, location, description, conference)
  // Luma puts the event's URL in LOCATION. The street address is in the description, if the address is public.
  const address = /^Address:\n((?:.+\n?){1,5})/m.exec(description)?.[1]?.trim()
  if (!where.place && !where.joinUrl && (address || event.hasProperty('geo'))) {
    where.mode = 'in-person'
    where.place = /event page/i.test(address ?? '') ? undefined : address?.replaceAll('\n', ', ')
    if (where.place) where.placeUrls = where.placeUrls?.filter((url) => !isKnownPublicSite(url))
  }
  const page = [propertyText(event, 'url'), findUrls(location).find(({ typed }) => typed.startsWith('http'))?.url].find(
    (url) => url?.startsWith('http') && url !== where.joinUrl && !where.joinDetails?.includes(url),
  )
  const isPrivate = isPrivateEntry(event)
  if (isPrivate) reading.warn(line, t('“{title}” is private in this calendar, so it becomes a draft.', { title }))
  const status = isPrivate ? 'draft' : /cancel/i.test(propertyText(event, 'status')) ? 'cancelled' : undefined

  const [end] = calendarTimesOf(event, 'dtend')
  const duration = event.getFirstPropertyValue('duration') as ical.Duration | null
  const length = end ? zones.instantOf(end, line) - zones.instantOf(first, line) : 1000 * (duration?.toSeconds() ?? 0)
  const isLong = first.time === null ? length > dayMs : length >= dayMs
  if (isLong)
    reading.warn(
      line,
      t('“{title}” lasts several days. It goes on its first day, and its text names the last.', { title }),
    )

  const repeats = event.hasProperty('rrule')

  return (start, key) => {
    const fileZone = zones.convertedZoneOf(start)
    const timeZone = zones.displayZoneOf(start)
    const instant = zones.instantOf(start, line)
    const zone = start.time === null ? 'UTC' : timeZone
    const [from, to] = [wallTimeOf(instant, zone), wallTimeOf(instant + Math.max(0, length - Number(isLong)), zone)]
    return {
      ...{ kind: 'event', key, file: reading.file, line, title, status, timeZone, fromCalendar: true },
      ...where,
      ...(isLong && { summary: `${t('Until {date}.', { date: formatLongDate(to.date) })}\n\n${where.summary}`.trim() }),
      ...(start.time !== null && {
        startTime: from.time,
        endTime: isLong ? '23:59' : length > 0 ? to.time : undefined,
      }),
      ...(fileZone && start.time && { convertedFrom: { zone: fileZone, time: start.time, repeats } }),
      date: from.date,
      links: page ? [{ label: t('Event page'), url: page }] : [],
    }
  }
}
