import type { Event } from '../../db/generated/client.ts'
import type { Result } from '../../result.ts'
import { withAnd } from '../../wording.ts'
import { rowOf, timesOf, toRow } from '../rules-row.ts'
import { eventSettings, type SettingGroup, settingGroups } from '../schema-settings.ts'
import type { EventRow } from '../store.ts'
import type { SeriesFields } from './rules.ts'
import { dayInPeriod, type Schedule } from './rules-days.ts'
import { titleInSeries } from './rules-titles.ts'

const { separateSeats: _partOfOnlineSeats, ...others } = eventSettings

/** What an event can have apart from its series. */
const settings = {
  title: { group: 'title', words: { own: 'title' } },
  summary: { group: 'summary', words: { own: 'summary' } },
  date: { group: 'time', words: { own: 'date' } },
  time: { group: 'time', words: { own: 'time' } },
  mode: { group: 'place', words: { own: 'format' } },
  ...others,
  cover: { group: 'cover', words: { own: 'cover picture' } },
} as const

export type OwnSetting = keyof typeof settings
export const ownSettingNames = Object.keys(settings) as OwnSetting[]

type Field = keyof SeriesFields | 'date'

/** The fields of a setting, which only make sense together. The cover is saved on its own (lib/events/pictures). */
function fieldsOf(name: OwnSetting): Field[] {
  if (name === 'time') return ['startTime', 'endTime', 'timeZone']
  if (name === 'onlineSeats') return ['separateSeats', 'onlineSeats']
  return name === 'cover' ? [] : [name]
}

/**
 * The settings that someone changed on an event. A time is agreed on for a day: an event that moved to a Saturday at noon does not
 * start at 7 PM because the series does.
 */
export function ownSettingsOf({ ownFields }: { ownFields: readonly string[] }): OwnSetting[] {
  return ownSettingNames.filter((name) => ownFields.includes(name) || (name === 'time' && ownFields.includes('date')))
}

/** The groups of these settings. */
export function groupsOf(names: readonly OwnSetting[]): SettingGroup[] {
  return settingGroups.filter((group) => names.some((name) => settings[name].group === group))
}

/** "title, place, and seats" */
export function settingWords(names: readonly OwnSetting[]): string {
  return withAnd(names.map((name) => settings[name].words.own))
}

/** Whether a format has this setting. */
function applies(name: OwnSetting, mode: unknown): boolean {
  if (name === 'place') return mode !== 'online'
  if (name === 'onlineSeats') return mode === 'hybrid'
  return settings[name].group !== 'link' || mode !== 'in-person'
}

type Values = Readonly<Partial<Record<Field, unknown>>>

/** Which settings an edit changes. One that the new format lacks does not count. */
export function editedSettings(before: Values, after: Values): OwnSetting[] {
  return ownSettingNames.filter(
    (name) => applies(name, after.mode) && fieldsOf(name).some((field) => before[field] !== after[field]),
  )
}

/**
 * An event with the settings of its series, except for those that it keeps.
 * @param day - the day that the series has for it
 * @param titles - the titles of other events, which show whether a number counts up
 */
export function followSeries(
  event: Event,
  series: Values & Schedule & { title: string },
  day: string | null,
  now: Date,
  titles: readonly string[] = [],
): { row: Result<EventRow>; keeps: OwnSetting[] } {
  const own = new Set(ownSettingsOf(event).filter((name) => name !== 'cover' && applies(name, event.mode)))
  // An event with a place of its own still meets there when the series goes online.
  if (own.has('place') && series.mode === 'online') own.add('mode')
  const values = { ...series, date: day ?? event.date, title: titleInSeries(series.title, event.title, titles) }
  const saved = rowOf(event)
  const merged = (): typeof saved => {
    const followed = ownSettingNames.filter((name) => !own.has(name) && applies(name, series.mode))
    return {
      ...saved,
      ...Object.fromEntries(followed.flatMap((name) => fieldsOf(name).map((field) => [field, values[field]]))),
    }
  }
  // The time of a series is for its own days, and for a start that is still to come.
  const startsAt = day && dayInPeriod(series, day) === day ? timesOf(merged())?.startsAt : null
  if (!startsAt || startsAt <= now) own.add('date').add('time')
  const next = merged()
  const place = applies('place', next.mode) ? next.place : null
  const joinUrl = applies('joinUrl', next.mode) ? next.joinUrl : null
  return { row: toRow({ ...next, place, joinUrl }), keeps: ownSettingNames.filter((name) => own.has(name)) }
}
