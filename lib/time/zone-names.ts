import { siteLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { cityOfTimeZone } from './zone-cities.ts'
import { haveSameClocks } from './zone-rules.ts'

/** The zones that most readers mean by these abbreviations. */
const usZones: ReadonlyMap<string, string> = new Map([
  ['PT', 'America/Los_Angeles'],
  ['MT', 'America/Denver'],
  ['CT', 'America/Chicago'],
  ['ET', 'America/New_York'],
])

/** A zone's generic name, such as "Pacific Time". Zones without one, such as UTC, get their standard name. */
export function zoneName(timeZone: string): string {
  if (hasMisleadingName(timeZone)) return t('{city} time', { city: cityOfTimeZone(timeZone) })

  const generic = intlNameOf(timeZone, 'longGeneric')
  return /^(?:GMT|UTC)/.test(generic) ? intlNameOf(timeZone, 'long') : generic
}

/** A short zone name to put after a time, such as "PT". Without a common abbreviation it is the city: "(Kolkata)". */
export function shortZoneName(timeZone: string): string {
  const generic = abbreviationOf(timeZone)
  if (generic === 'GMT+0') return 'UTC'

  // Outside the US, people read CET or EET as winter time.
  const isAbbreviated = siteLanguage() === 'en-US' && /^[A-Z]+$/.test(generic) && !hasMisleadingName(timeZone)
  return isAbbreviated || timeZone.startsWith('Etc/') ? generic : `(${cityOfTimeZone(timeZone)})`
}

/** The zone that a text names with PT, MT, CT or ET, or else null. In Vancouver, PT and PST still mean the writer's own. */
export function zoneNamedIn(text: string, writersZone: string): string | null {
  const [, region, season] = /\b([PMCE])([SD]?)T\b/.exec(text.toUpperCase()) ?? []
  if (!region) return null

  const abbreviation = `${region}T`
  if (hasMisleadingName(writersZone) && abbreviationOf(writersZone) === abbreviation) return writersZone

  // Elsewhere, PST and PDT are fixed offsets.
  return season ? null : (usZones.get(abbreviation) ?? null)
}

/** True for Vancouver: `Intl` calls it "PT", but in winter its clocks differ from those of Los Angeles. */
function hasMisleadingName(timeZone: string): boolean {
  const usZone = usZones.get(abbreviationOf(timeZone))
  return usZone !== undefined && !haveSameClocks(timeZone, usZone)
}

const abbreviationOf = (timeZone: string) => intlNameOf(timeZone, 'shortGeneric', 'en-US')

// Names are looked up for this fixed date, since a name depends on whether the zone had summer time that year.
const referenceDate = new Date('2026-01-01T00:00:00Z')

const names = new Map<string, string>()

function intlNameOf(
  timeZone: string,
  timeZoneName: 'longGeneric' | 'shortGeneric' | 'long',
  language = siteLanguage(),
): string {
  const key = `${language} ${timeZone} ${timeZoneName}`
  let name = names.get(key)
  if (!name) {
    const parts = new Intl.DateTimeFormat(language, { timeZone, timeZoneName }).formatToParts(referenceDate)
    name = parts.find(({ type }) => type === 'timeZoneName')?.value ?? timeZone
    names.set(key, name)
  }
  return name
}
