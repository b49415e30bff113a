import moment from 'moment-timezone'
import { dayMs, minuteMs } from './lengths.ts'
import { shiftToLocal, type ZoneOffsets } from './local-time.ts'

// The rules of time zones come from a package, which each release renews. Those of Node and of phones can be years old.
// They are large, so no client component may reach this file.

/** The release of the IANA time zone database, such as "2026f". Later releases sort after earlier ones. */
export const zoneRulesVersion: string = moment.tz.dataVersion

type Rules = Pick<moment.MomentZone, 'utcOffset' | 'abbr' | 'untils'>

const rulesByName = new Map<string, Rules>()

/** Throws a RangeError for a name that is no time zone. */
function rulesOf(timeZone: string): Rules {
  const name = timeZone.toLowerCase()
  const rules = rulesByName.get(name) ?? moment.tz.zone(name) ?? rulesThroughIntl(name)
  rulesByName.set(name, rules)
  return rules
}

/** `Intl` has more aliases, such as US/Pacific-New. Its own rules serve only a zone that the package lacks. */
function rulesThroughIntl(timeZone: string): Rules {
  const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' })
  const abbr = (at: number) => /[+-]\d\d:\d\d/.exec(format.format(at))?.[0] ?? '+00:00'
  // The package counts minutes behind UTC, which is how long after the epoch the zone's 1970 begins.
  const utcOffset = (at: number) => Date.parse(`1970-01-01T00:00${abbr(at)}`) / minuteMs

  return moment.tz.zone(format.resolvedOptions().timeZone) ?? { abbr, utcOffset, untils: [] }
}

/** How far a zone's clocks are ahead of UTC at an instant. Every conversion on the server uses this (rule 7). */
export function offsetMsAt(at: Date, timeZone: string): number {
  const minutesBehind = rulesOf(timeZone).utcOffset(at.getTime())
  // A plain minus would give UTC the offset -0.
  return Math.round(0 - minutesBehind * minuteMs)
}

/** The local time in a zone at an instant; see lib/time/local-time.ts. */
export function localTimeAt(at: Date, timeZone: string): Date {
  return shiftToLocal(at, offsetMsAt(at, timeZone))
}

const halfYearMs = 183 * dayMs

/** A zone's offsets from half a year before these instants to half a year after them, for a client component. */
export function offsetsAround(instants: readonly Date[], timeZone: string): ZoneOffsets {
  const from = Math.min(...instants.map(Number)) - halfYearMs
  const to = Math.max(...instants.map(Number)) + halfYearMs
  const changes = rulesOf(timeZone).untils.filter((at) => from < at && at < to)

  return {
    firstMs: offsetMsAt(new Date(from), timeZone),
    changes: changes.map((at) => ({ at, offsetMs: offsetMsAt(new Date(at), timeZone) })),
  }
}

// The changes that a release of the rules announces are usually in force by the next year.
const yearAfterRules = Number.parseInt(zoneRulesVersion, 10) + 1
const winterAndSummer = [new Date(`${yearAfterRules}-01-15`), new Date(`${yearAfterRules}-07-15`)]

/** Whether two zones show the same time in winter and in summer. */
export function haveSameClocks(timeZone: string, other: string): boolean {
  return winterAndSummer.every((at) => offsetMsAt(at, timeZone) === offsetMsAt(at, other))
}

/** A zone's abbreviation at an instant: "PDT" in summer, "PST" in winter, or an offset like "GMT-03" if it has none. */
export function zoneAbbreviationAt(at: Date, timeZone: string): string {
  return rulesOf(timeZone)
    .abbr(at.getTime())
    .replace(/^(?=[+-])/, 'GMT')
}
