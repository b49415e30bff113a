import ical from 'ical.js'
import type { ReaderContext } from '#domains/import/planned-item-types'
import { formatTimeInput } from '#lib/time/date-format'
import { isValidDateString, localDateOf, localTimeToNearestInstant } from '#lib/time/dates'
import { isTimeZone, parseTimeZoneInput } from '#lib/time/zone-input'

/** A time as a calendar writes it. `time` is null for a whole day, and `zone` is empty if it has none. */
export type CalendarTime = { date: string; time: string | null; zone: string }

/** Parses the valid dates and times in all of an entry's properties with this name, such as EXDATE. */
export function calendarTimesOf(event: ical.Component, name: string): CalendarTime[] {
  return event.getAllProperties(name).flatMap((property) =>
    (property.jCal.slice(3) as unknown[]).flatMap((value) => {
      const [, date = '', time = null, utc] =
        /^(\d{4}-\d\d-\d\d)(?:T((?:[01]\d|2[0-3]):[0-5]\d)(?::\d\d)?(Z)?)?/.exec(String(value)) ?? []
      const zone = utc ? 'UTC' : String(property.getParameter('tzid') ?? '')
      return isValidDateString(date) ? { date, time, zone } : []
    }),
  )
}

const utcName = /^(?:Etc\/)?(?:UTC|GMT)$/

/** Resolves the time zones of one calendar file. */
export class CalendarZones {
  readonly #reading: ReaderContext
  readonly #defined = new Map<string, ical.Timezone>()
  readonly #names = new Map<string, string | null>()
  readonly #own: string | null

  /** @param own - the calendar's default time zone */
  constructor(reading: ReaderContext, own: string) {
    this.#reading = reading
    this.#own = this.#nameOf(own)
  }

  /** Registers a VTIMEZONE. Outlook uses its own zone names, which only these definitions explain. */
  define(zone: ical.Component): void {
    const rules = zone.getAllSubcomponents().flatMap((part) => part.getAllProperties('rrule'))
    if (rules.every((rule) => /^RRULE:.*FREQ=YEARLY/.test(rule.toICALString())))
      this.#defined.set(String(zone.getFirstPropertyValue('tzid')), new ical.Timezone(zone))
  }

  /** The IANA name of a zone; null if it has none. */
  #nameOf(zone: string): string | null {
    if (!this.#names.has(zone)) {
      // Thunderbird prefixes the zone's name with a path.
      const name =
        /(?:^|\/)((?:Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific|US|Canada)\/.+)/.exec(zone)?.[1] ?? ''
      const read = isTimeZone(name) ? parseTimeZoneInput(name) : null
      this.#names.set(zone, read && 'zone' in read ? read.zone : null)
    }
    return this.#names.get(zone) ?? null
  }

  /** The zone in which an event that starts at this moment is shown. */
  displayZoneOf({ zone }: CalendarTime): string {
    return this.#nameOf(zone) ?? this.#own ?? this.#reading.timeZone
  }

  /** The zone from which this moment is converted to `displayZoneOf`; null if it is shown as written. */
  convertedZoneOf({ zone }: CalendarTime): string | null {
    if (utcName.test(zone)) return 'UTC'
    return this.#defined.has(zone) && !this.#nameOf(zone) ? zone : null
  }

  /** Converts a calendar time to milliseconds since 1970. */
  instantOf(moment: CalendarTime, line: number): number {
    const { date, time, zone } = moment
    const wall = `${date}T${time ?? '00:00'}:00`
    if (time === null || utcName.test(zone)) return Date.parse(`${wall}Z`)
    const defined = this.#nameOf(zone) ? undefined : this.#defined.get(zone)
    if (defined) return Date.parse(`${wall}Z`) - 1000 * defined.utcOffset(ical.Time.fromDateTimeString(wall))
    if (!this.#nameOf(zone) && (zone || !this.#own)) this.#reading.ask('timeZone', line, `${time} ${zone}`.trim())
    return localTimeToNearestInstant({ date, time, timeZone: this.displayZoneOf(moment) }).getTime()
  }
}

export function wallTimeOf(instant: number, timeZone: string): { date: string; time: string } {
  const at = new Date(instant)
  return { date: localDateOf(at, timeZone), time: formatTimeInput(at, timeZone) }
}
