import { clockTrouble, dayAfter, dayOf, instantOf } from '../dates.ts'
import type { Event } from '../db/generated/client.ts'
import { renderMarkdown } from '../markdown/render.ts'
import { type Failure, fail, ok, type Result } from '../result.ts'
import type { EventMode } from './schema.ts'
import {
  type EventSettings,
  eachSetting,
  mapSettings,
  pick,
  type SettingName,
  settingNames,
} from './schema-settings.ts'
import type { EventRow } from './store.ts'

/** A refusal at one field of a form. */
export const wrongField = (field: string, message: string): { ok: false; failure: Failure } =>
  fail('invalid', 'invalid', message, { fields: { [field]: [message] } })

/** When an event starts and ends, in local time. An end before the start is on the next day. */
export type WallTimes = {
  date: string
  startTime?: string | null | undefined
  endTime?: string | null | undefined
  timeZone: string
}

const endDay = ({ date, startTime, endTime }: WallTimes) =>
  startTime && endTime && endTime < startTime ? dayAfter(date) : date

/** The refusal for a start or end that a clock change skips or repeats; null if there is none. */
export function judgeClocks(event: WallTimes): { ok: false; failure: Failure } | null {
  const { date, startTime = null, endTime = null, timeZone } = event
  const start = clockTrouble({ date, time: startTime, timeZone })
  if (start) return wrongField('startTime', start)
  const end = clockTrouble({ date: endDay(event), time: endTime, timeZone })
  return end === null ? null : wrongField('endTime', end)
}

/** Derives the instants of start and end from local time (rule 7). Null if clocks skip one of them. */
export function timesOf(event: WallTimes): { startsAt: Date; endsAt: Date } | null {
  const { date, startTime = null, endTime = null, timeZone } = event
  const startsAt = instantOf({ date, time: startTime, timeZone })
  const endsAt = instantOf({ date: endDay(event), time: endTime, timeZone })
  return startsAt === 'gap' || endsAt === 'gap' ? null : { startsAt, endsAt }
}

/** The format of an event or a series, and those of its settings that a form or a program sent. */
type SentSettings = { mode: EventMode } & { [Name in SettingName]?: EventSettings[Name] | undefined }

/** The settings that an edit keeps if it leaves them out. It clears the other three, as it did in the first release. */
type KeptSettings = Omit<EventSettings, 'place' | 'joinUrl' | 'capacity'>

/** The sent settings on top of the saved ones, or of the initial ones. Resets those that the format does not have. */
export function mergeSettings(sent: SentSettings, saved: KeptSettings = eachSetting('initial')): KeptSettings {
  const before: Partial<EventSettings> = saved
  const all = mapSettings((name) => (sent[name] === undefined ? before[name] : sent[name])) as EventSettings
  const { place: _place, joinUrl: _link, capacity: _seats, ...merged } = all
  return { ...merged, ...dividedSeats(sent, saved), ...(sent.mode === 'in-person' && { joinDetails: '' }) }
}

/** Whether a hybrid event has separate seats. The two settings change together, and a number of seats online turns them on. */
function dividedSeats({ mode, separateSeats, onlineSeats = null }: SentSettings, saved: KeptSettings) {
  if (mode !== 'hybrid' || separateSeats === false) return { separateSeats: false, onlineSeats: null }
  if (separateSeats === undefined && onlineSeats === null) return pick(saved, ['separateSeats', 'onlineSeats'])
  return { separateSeats: true, onlineSeats }
}

/** The database row for a form's input: the start and end as instants, and the summary as a sanitized syntax tree. */
export function toRow(
  input: SentSettings & WallTimes & Pick<EventRow, 'title' | 'summary' | 'links'>,
): Result<EventRow> {
  const { title, mode, links, date, timeZone, startTime = null, endTime = null } = input
  const times = timesOf(input)
  if (!times) return judgeClocks(input) ?? wrongField('startTime', 'Clocks skip that time. Choose another time.')
  if (startTime && times.endsAt <= times.startsAt) return wrongField('endTime', 'The event has to end after it starts.')
  const summary = renderMarkdown(input.summary)
  if (!summary.ok) return wrongField('summary', summary.failure.message)
  const { place = null, joinUrl = null, capacity = null } = input
  const { markdown, tree } = summary.value
  const when = { date, startTime, endTime, timeZone, ...times }
  const settings = { place, joinUrl, capacity, ...mergeSettings(input) }
  return ok({ title, summary: markdown, summaryTree: tree, mode, links, ...when, ...settings })
}

const timeColumns = ['date', 'startTime', 'endTime', 'timeZone', 'startsAt', 'endsAt'] as const

/** The columns of a saved event that an edit replaces. */
export function rowOf(event: Event): EventRow {
  const row = pick(event, ['title', 'summary', 'summaryTree', 'mode', 'links', ...timeColumns, ...settingNames])
  // Prisma does not know the types of the JSON columns and of `mode`.
  return row satisfies Record<keyof EventRow, unknown> as unknown as EventRow
}

/** The refusal for an event that lacks a time or a place; null if it has both, or its day is past. */
export function judgeComplete(
  { date, timeZone, startTime, mode, place }: EventRow,
  now: Date,
): { ok: false; failure: Failure } | null {
  if (date < dayOf(now, timeZone)) return null
  if (!startTime) return wrongField('startTime', 'The time is missing.')
  return mode === 'online' || place ? null : wrongField('place', 'Tell people where to go.')
}
