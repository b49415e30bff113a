import { hasCheckInOrDiscussion } from '#domains/events/attendance/store'
import { applySeriesSettings } from '#domains/events/recurrence/rules-inherited-settings'
import { lockSeriesOfEvent } from '#domains/events/recurrence/store'
import { eventIsCanceled, noSuchEvent } from '#domains/events/rules'
import { hasSameLocalTimes, keepUncorrectedInstants } from '#domains/events/rules-corrected-times'
import { checkDaylightSavingTimes, checkHasTimeAndPlace, eventRowFromInput } from '#domains/events/rules-event-row'
import { completeEventEdit } from '#domains/events/rules-partial-edit'
import type { EventEdit } from '#domains/events/schema'
import type { LockedSeats } from '#domains/events/seats-and-waitlist/commands'
import { hasGuests } from '#domains/events/seats-and-waitlist/rules'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import type { Tx } from '#lib/db/client'
import type { Series } from '#lib/db/generated/client'
import { editConflict, fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { computeSeriesTitleNumbers, listTitlesWithSamePrefix } from './commands-title-numbers.ts'
import type { Change } from './rules.ts'
import { type Affected, checkMayCancelOrRestore, checkReschedule } from './rules-reschedule-and-cancel.ts'
import { readDependentRecordKinds } from './store-dependent-records.ts'

/** Without a `revision`, the edit applies to the event as it is now. */
type Edit = { action: 'edit'; revision: number | undefined; input: EventEdit }

export type ChangeRequest =
  Edit | { action: 'publish' | 'unpublish' | 'restore' } | { action: 'cancel'; reason: string }

/**
 * Locks an event and its series, and turns a request into changes without saving them. The event's own change comes
 * first, then the renumbered titles of others in its series. Empty if the event already has the requested status.
 */
export async function lockAndComputeEventChanges(
  tx: Tx,
  id: string,
  request: ChangeRequest,
): Promise<Result<Change[]>> {
  const series = await lockSeriesOfEvent(tx, id)
  const seats = await lockSeats(tx, id)
  if (!seats) return noSuchEvent()
  const change =
    'input' in request
      ? editRequestToChange(seats, request, await readWhoIsAffected(tx, seats))
      : statusRequestToChange(seats, request, series, series ? await listTitlesWithSamePrefix(tx, series.title) : [])
  if (!change.ok) return change
  if (!change.value) return ok([])
  const { event, row } = change.value
  if (!series || !row || row.date === event.date || row.title !== event.title) return ok([change.value])
  return ok((await computeSeriesTitleNumbers(tx, series, seats.now, { changes: [change.value] })).changes)
}

async function readWhoIsAffected(tx: Tx, { event: { id }, plan }: LockedSeats): Promise<Affected> {
  const dependencies = (await readDependentRecordKinds(tx, [id])).get(id) ?? []
  return {
    hasAudience: hasGuests(plan) || dependencies.includes('invitations'),
    tookPlace: await hasCheckInOrDiscussion(tx, id),
  }
}

function editRequestToChange({ event, now }: LockedSeats, request: Edit, affected: Affected): Result<Change> {
  const { revision = event.revision } = request
  if (event.revision !== revision) return editConflict(t('Someone else just saved this event.'))

  const complete = completeEventEdit(event, request.input)
  if (!complete.ok) return complete

  const input = complete.value
  const row = eventRowFromInput(input)
  if (!row.ok) return row

  // An existing event may have a time that validation now rejects, so the time is checked only if the edit changes it.
  const isMoved = !hasSameLocalTimes(event, row.value)
  const edited = keepUncorrectedInstants(event, row.value)
  const possible =
    (isMoved && checkDaylightSavingTimes(input)) ||
    checkHasTimeAndPlace(edited, now) ||
    checkReschedule(event, edited, affected, now)
  return possible.ok ? ok({ event, row: edited }) : possible
}

function statusRequestToChange(
  { event, now }: LockedSeats,
  request: Exclude<ChangeRequest, Edit>,
  series: Series | null,
  titles: readonly string[],
): Result<Change | null> {
  switch (request.action) {
    case 'publish':
      if (event.status === 'cancelled') return eventIsCanceled()
      if (event.skippedFrom)
        return fail('conflict', 'event-skipped', t('This date is skipped. Restore it on the page of its series.'))
      return ok(event.status === 'draft' ? { event, status: 'published' } : null)
    case 'unpublish':
      if (event.status === 'cancelled') return eventIsCanceled()
      return ok(event.status === 'draft' ? null : { event, removal: 'unpublish' })
    case 'cancel': {
      if (event.status === 'cancelled')
        return event.cancelReason === request.reason
          ? ok(null)
          : fail(
              'conflict',
              'event-cancelled',
              t('This event is already canceled, and we’ve already emailed the reason.'),
            )
      const possible = checkMayCancelOrRestore(event, now)
      return possible.ok ? ok({ event, status: 'cancelled', cancelReason: request.reason }) : possible
    }
    case 'restore': {
      if (event.status === 'published') return ok(null)
      // Apply the series' current settings, because the series may have changed while the event was canceled.
      const row = series && applySeriesSettings(event, series, event.seriesDate, now, titles).row
      if (row && !row.ok) return row
      const possible = checkMayCancelOrRestore({ ...event, ...row?.value }, now)
      return possible.ok ? ok({ event, status: 'published', ...(row && { row: row.value }) }) : possible
    }
  }
}
