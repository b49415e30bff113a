import type { Event } from '#lib/db/generated/client'
import { ok, type Result, wrongField } from '#lib/result'
import { t } from '#lib/translation/t'
import { editableColumnsOf, endsNextDay, mergeSettings } from './rules-event-row.ts'
import { type AnyEventInput, type EventPatch, hasBothTimes, timeMissing, withoutUnusedFields } from './schema.ts'
import { pick, settingNames } from './schema-settings.ts'

/**
 * Completes a partial edit with the event's saved values. The schema doesn't parse these again, so a value that an
 * import or an earlier release allowed stays as it is.
 */
export function completePartialEdit(event: Event, patch: EventPatch): Result<AnyEventInput> {
  // `mergeSettings` keeps the other settings by itself.
  const { startTime, endTime, ...saved } = pick(editableColumnsOf(event), [
    'title',
    'summary',
    'links',
    'date',
    'startTime',
    'endTime',
    'timeZone',
    'mode',
    'place',
    'joinUrl',
    'capacity',
    'onlineSeats',
  ])
  const input = withoutUnusedFields({
    ...saved,
    ...(startTime && { startTime, endTime }),
    ...patch,
    ...(patch.summary === null && { summary: '' }),
    ...(patch.links === null && { links: [] }),
  }) as AnyEventInput
  if (!hasBothTimes(input)) return wrongField('endTime', timeMissing.error())

  // A later start alone would otherwise make an event of almost 24 hours, and email that to its guests.
  const sendsOneTime = (patch.startTime === undefined) !== (patch.endTime === undefined)
  if (sendsOneTime && endsNextDay(input) && !endsNextDay(event))
    return wrongField('endTime', t('Send both times if the event should end on the next day.'))

  const settings = { ...input, ...mergeSettings(input, event) }
  const unused = settingNames.find((name) => patch[name] && !settings[name])
  if (unused) return wrongField(unused, t('This doesn’t fit the event’s format or its other settings.'))

  return ok(input)
}
