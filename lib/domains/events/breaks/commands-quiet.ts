import { longTransaction } from '#domains/events/changes/commands'
import { tellChatsOfNewDates } from '#domains/events/changes/commands-chat-news'
import { startDueAnnouncements } from '#domains/events/invitations/commands'
import { eventEditRefusal, mayEditEvents } from '#domains/events/policy'
import { openBreak } from '#domains/events/recurrence/rules-break'
import { lockSeries, lockSeriesAndEvents } from '#domains/events/recurrence/store'
import { noSuchSeries } from '#domains/events/rules'
import { activityOf } from '#domains/events/series/activity'
import { createMissingSeriesEvents } from '#domains/events/series/commands-create-events'
import { enqueueMails } from '#domains/mail/outbox'
import { listOrganizerEmails } from '#domains/people/manage/store'
import type { Actor } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, runTransactionOrRollBack, type Tx, transaction } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import type { StillMeetingAnswer } from './api.ts'
import { clearFinishedBreaks, replaceBreak } from './commands.ts'
import * as store from './store.ts'

/** Breaks come first, because the end of one keeps its series from falling quiet. */
export async function updateSeriesActivity(): Promise<void> {
  await clearFinishedBreaks()
  await updateQuietSeries()
}

/**
 * Marks the series that have fallen quiet, and asks the organizers about each, once. A series stays quiet until they answer
 * or the group meets: someone who returns to tidy up hasn't said yes. Idempotent, also with two workers.
 */
async function updateQuietSeries(): Promise<void> {
  for (const { id } of await store.listQuietSeriesThatMet()) await store.saveActivity(db(), id, { quietSince: null })

  for (const series of await store.listSeriesFallingQuiet(db()))
    if (activityOf(series, new Date()) === 'running') await markQuietAndAsk(series.id)
}

async function markQuietAndAsk(seriesId: string): Promise<void> {
  await transaction(async (tx) => {
    const locked = await lockSeries(tx, seriesId)
    if (!locked || (await store.listSeriesFallingQuiet(tx, seriesId)).length === 0) return

    await store.saveActivity(tx, seriesId, { quietSince: locked.now })
    const organizers = await listOrganizerEmails(tx)
    await enqueueMails(
      tx,
      organizers.map((to) => ({ kind: 'series-quiet', to, payload: { seriesId } })),
    )
  })
}

/** Answers “Are you still meeting?”. The first answer counts, and a later one changes nothing. Returns how the series stands. */
export async function answerStillMeeting(
  actor: Actor,
  id: string,
  answer: StillMeetingAnswer,
): Promise<Result<{ isOnBreak: boolean }>> {
  if (!mayEditEvents(actor)) return eventEditRefusal()

  return runTransactionOrRollBack(async (tx) => {
    const locked = await lockSeriesAndEvents(tx, id)
    if (!locked) return noSuchSeries()
    if (!locked.series.quietSince) return ok({ isOnBreak: activityOf(locked.series, locked.now) === 'on-break' })

    if (answer === 'carry-on') await carryOn(tx, actor, id, locked.now)
    else await replaceBreak(tx, actor, locked, openBreak(locked.now))
    return ok({ isOnBreak: answer === 'take-break' })
  }, longTransaction)
}

/** The audit entry also keeps the question away for 90 days. */
async function carryOn(tx: Tx, actor: Actor, id: string, now: Date): Promise<void> {
  const series = await store.saveActivity(tx, id, { quietSince: null })
  await tellChatsOfNewDates(tx, await createMissingSeriesEvents(tx, series, now))
  await startDueAnnouncements(tx, { seriesId: id })
  await recordAuditEntry(tx, actor, { act: 'series-carried-on', subject: 'series', subjectId: id })
}
