import type { Event } from '#lib/db/generated/client'
import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { editableColumnsOf, endsNextDay, mergeSettings } from './rules-event-row.ts'
import { type AnyEventInput, type EventEdit, hasBothTimes, type TimesOfDay, timeMissing } from './schema.ts'
import { pick, settingNames } from './schema-settings.ts'

// An edit of an event or series changes only what it sends. The schema doesn't parse the saved values again, so one
// that an import or an earlier release allowed stays as it is.

/** The saved fields, each replaced by the sent one if there is one. */
export function withSentFields<Fields extends object>(
  saved: Fields,
  sent: { [Name in keyof Fields]?: unknown },
): Fields {
  const changed = Object.entries(sent).filter(([name, value]) => name in saved && value !== undefined)
  return { ...saved, ...Object.fromEntries(changed) }
}

export function completeEventEdit(event: Event, edit: EventEdit): Result<AnyEventInput> {
  const names = ['title', 'summary', 'links', 'date', 'startTime', 'endTime', 'timeZone', 'mode'] as const
  const fields = withSentFields(pick(editableColumnsOf(event), names), edit)
  const settings = mergeSettings({ ...edit, mode: fields.mode }, event)
  const input = { ...fields, ...settings, summary: fields.summary ?? '', links: fields.links ?? [] }

  if (event.startTime && !input.startTime) return wrongField('startTime', t('The time is missing.'))
  if (!hasBothTimes(input)) return wrongField('endTime', timeMissing.error())

  const times = checkOneTimeAlone(event, edit)
  return times.ok ? ok(input) : times
}

/** A later start alone would make an event of almost 24 hours, and email that to its guests. */
export function checkOneTimeAlone(saved: TimesOfDay, sent: TimesOfDay): Result<null> {
  const { startTime = saved.startTime, endTime = saved.endTime } = sent
  const sendsOneTime = (sent.startTime === undefined) !== (sent.endTime === undefined)

  return sendsOneTime && endsNextDay({ startTime, endTime }) && !endsNextDay(saved)
    ? wrongField('endTime', t('Send both times if the event should end on the next day.'))
    : ok(null)
}

/** Refuses a sent setting that saving would drop, such as the place of an online event. */
export function checkSettingsFit(event: Event, edit: EventEdit): Result<null> {
  const mode = edit.mode ?? editableColumnsOf(event).mode
  const settings = mergeSettings({ ...edit, mode }, event)
  const dropped = settingNames.find((name) => edit[name] && !settings[name])

  return dropped ? wrongField(dropped, t('This doesn’t fit the event’s format or its other settings.')) : ok(null)
}
