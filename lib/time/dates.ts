import { languages, siteLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { formatDay, formatTime } from './date-format.ts'
import { dayMs } from './lengths.ts'
import { localTimeAt, offsetMsAt, zoneAbbreviationAt } from './zone-rules.ts'

/** A local date and time in a zone. `time` is null if only the date was recorded. */
export type WallTime = { date: string; time: string | null; timeZone: string }

/** Whether a "YYYY-MM-DD" date exists, in the years 1900 to 2999. Others are typos, and PostgreSQL has no year 0. */
export function isValidDateString(date: string): boolean {
  // `Date` turns February 30 into a day in March, and `toJSON` is null for a 13th month.
  return /^(?:19|2\d)\d{2}-\d{2}-\d{2}$/.test(date) && new Date(date).toJSON()?.slice(0, 10) === date
}

/** The instants that a local time can mean. They differ only if a clock change skips or repeats it. */
function possibleInstantsOf({ date, time, timeZone }: WallTime): { earlier: Date; later: Date; isSkipped: boolean } {
  const local = Date.parse(`${date}T${time ?? '00:00'}Z`)
  const candidates = [local - dayMs, local + dayMs].map((near) => local - offsetMsAt(new Date(near), timeZone))
  const matching = candidates.filter((at) => +localTimeAt(new Date(at), timeZone) === local)

  const isSkipped = matching.length === 0
  const instants = isSkipped ? candidates : matching
  return { earlier: new Date(Math.min(...instants)), later: new Date(Math.max(...instants)), isSkipped }
}

/** Converts local time as calendars do (RFC 5545, 3.3.5): a skipped time moves forward, and a repeated one is the first. */
export function localTimeToNearestInstant(wall: WallTime): Date {
  const { earlier, later, isSkipped } = possibleInstantsOf(wall)
  return isSkipped ? later : earlier
}

/**
 * Converts local time to an instant. Returns `gap` for a time skipped by a clock change, so that the user can be told; a
 * time that occurs twice means the first. If midnight is skipped, returns the first instant of that day.
 */
export function localTimeToInstant(wall: WallTime): Date | 'gap' {
  const { earlier, later, isSkipped } = possibleInstantsOf(wall)
  if (!isSkipped) return earlier
  return wall.time === null ? later : 'gap'
}

/** The error if daylight saving skips or repeats this time, or else null. It names both times that could be meant. */
export function clockChangeError({ date, time, timeZone }: WallTime): string | null {
  if (time === null) return null
  const { earlier, later, isSkipped } = possibleInstantsOf({ date, time, timeZone })
  if (+earlier === +later) return null

  const { hourCycle } = languages[siteLanguage()]
  const asked = formatTime(new Date(`${date}T${time}Z`), 'UTC', hourCycle)
  const day = formatDay(new Date(date), 'UTC')
  if (!isSkipped)
    return t('{time} comes twice on {day}: as {time} {firstZone}, then as {time} {secondZone}. Choose another time.', {
      time: asked,
      day,
      firstZone: zoneAbbreviationAt(earlier, timeZone),
      secondZone: zoneAbbreviationAt(later, timeZone),
    })

  const values = {
    time: asked,
    day,
    earlier: formatTime(earlier, timeZone, hourCycle),
    later: formatTime(later, timeZone, hourCycle),
  }
  return localDateOf(earlier, timeZone) === date
    ? t('Clocks skip {time} on {day}. Choose {earlier} or {later}.', values)
    : t('Clocks skip {time} on {day}. Choose {earlier} the day before or {later}.', values)
}

/** The day after a date. Both are "YYYY-MM-DD". */
export function dayAfter(date: string): string {
  return localDateOf(new Date(Date.parse(date) + dayMs), 'UTC')
}

/** The date ("YYYY-MM-DD") of an instant in a zone. */
export function localDateOf(at: Date, timeZone: string): string {
  return localTimeAt(at, timeZone).toISOString().slice(0, 10)
}

/** An ISO instant as the time in a zone, with its offset: 2027-01-14T18:00:00-08:00. */
export function formatWithOffset(instant: string, timeZone: string): string {
  const at = new Date(instant)
  const offsetMs = offsetMsAt(at, timeZone)
  const offset = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)

  return `${localTimeAt(at, timeZone).toISOString().slice(0, 19)}${offsetMs < 0 ? '-' : '+'}${offset}`
}
