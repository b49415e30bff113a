import { keepUncorrectedInstants } from '#domains/events/rules-corrected-times'
import { editableColumnsOf, eventRowFromInput, startAndEndInstantsOf } from '#domains/events/rules-event-row'
import { serializeWithRows } from '#domains/events/rules-with'
import { eventSettings, type SettingGroup, settingGroups, settingsUnusedIn } from '#domains/events/schema-settings'
import type { EventRow } from '#domains/events/store'
import type { Event } from '#lib/db/generated/client'
import { ok, type Result } from '#lib/result'
import { joinWithAnd } from '#lib/text/wording'
import { tLater } from '#lib/translation/t'
import type { SeriesFields } from './rules.ts'
import { type Schedule, seriesDateInPeriod } from './rules-event-dates.ts'
import { numberedEventTitleOf } from './rules-titles.ts'

const { separateSeats: _partOfOnlineSeats, ...others } = eventSettings

/** The settings in which an event can differ from its series. */
const settings = {
  title: { group: 'title', words: { own: tLater('title') } },
  summary: { group: 'summary', words: { own: tLater('summary') } },
  date: { group: 'time', words: { own: tLater('date') } },
  time: { group: 'time', words: { own: tLater('time') } },
  mode: { group: 'place', words: { own: tLater('format') } },
  ...others,
  cover: { group: 'cover', words: { own: tLater('cover picture') } },
  chathamHouse: { group: 'privacy', words: { own: tLater('Chatham House setting') } },
  notesHidden: { group: 'privacy', words: { own: tLater('setting for private notes') } },
  admission: { group: 'privacy', words: { own: tLater('setting for who can join') } },
} as const

export type OwnSetting = keyof typeof settings
export const ownSettingNames = Object.keys(settings) as OwnSetting[]

type Field = keyof SeriesFields | 'date'

/** The columns that make up a setting, and change together. Empty for the cover and privacy, which are saved apart. */
function columnsOfSetting(name: OwnSetting): Field[] {
  if (name === 'time') return ['startTime', 'endTime', 'timeZone']
  if (name === 'onlineSeats') return ['separateSeats', 'onlineSeats']
  return ['cover', 'privacy'].includes(settings[name].group) ? [] : [name as Field]
}

/**
 * The settings in which an event doesn't follow its series. Overriding the date also overrides the time: an event moved
 * to Saturday noon stays at noon when its series moves to 7 PM.
 */
export function overriddenSettingsOf({ ownFields }: { ownFields: readonly string[] }): OwnSetting[] {
  return ownSettingNames.filter((name) => ownFields.includes(name) || (name === 'time' && ownFields.includes('date')))
}

export function settingGroupsOf(names: readonly OwnSetting[]): SettingGroup[] {
  return settingGroups.filter((group) => names.some((name) => settings[name].group === group))
}

/** The names of settings as a phrase, such as "title, place, and seats". */
export function formatSettingNames(names: readonly OwnSetting[]): string {
  return joinWithAnd(names.map((name) => settings[name].words.own()))
}

function settingAppliesToMode(name: OwnSetting, mode: unknown): boolean {
  return settingsUnusedIn(mode).every((unused) => unused !== name)
}

type Values = Readonly<Partial<Record<Field, unknown>>>

/** The settings that an edit changes. Those that don't apply to the new mode are ignored. */
export function findChangedSettings(before: Values, after: Values): OwnSetting[] {
  const differs = (field: Field) =>
    field === 'with' ? serializeWithRows(before) !== serializeWithRows(after) : before[field] !== after[field]
  return ownSettingNames.filter(
    (name) => settingAppliesToMode(name, after.mode) && columnsOfSetting(name).some(differs),
  )
}

/**
 * Applies a series' settings to one of its events, except those that the event overrides. `day` is the event's date by
 * the series' rule. Other events' `titles` help tell an edition number ("Chat 4") from a name ("Java 21").
 */
export function applySeriesSettings(
  event: Event,
  series: Values & Schedule & { title: string },
  day: string | null,
  now: Date,
  titles: readonly string[] = [],
): { row: Result<EventRow>; keeps: OwnSetting[] } {
  const own = new Set(
    overriddenSettingsOf(event).filter((name) => name !== 'cover' && settingAppliesToMode(name, event.mode)),
  )
  // An event with its own place stays in person when the series moves online.
  if (own.has('place') && series.mode === 'online') own.add('mode')
  const values = { ...series, date: day ?? event.date, title: numberedEventTitleOf(series.title, event.title, titles) }
  const saved = editableColumnsOf(event)
  const merged = (): typeof saved => {
    const followed = ownSettingNames.filter((name) => !own.has(name) && settingAppliesToMode(name, series.mode))
    return {
      ...saved,
      ...Object.fromEntries(followed.flatMap((name) => columnsOfSetting(name).map((field) => [field, values[field]]))),
    }
  }
  // The series' date and time apply only if the date fits its rule and the new start is in the future.
  const startsAt = day && seriesDateInPeriod(series, day) === day ? startAndEndInstantsOf(merged())?.startsAt : null
  if (!startsAt || startsAt <= now) own.add('date').add('time')
  const row = eventRowFromInput(merged())
  return {
    row: row.ok ? ok(keepUncorrectedInstants(event, row.value)) : row,
    keeps: ownSettingNames.filter((name) => own.has(name)),
  }
}
