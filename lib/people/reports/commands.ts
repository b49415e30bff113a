import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { clockTimestamp, transaction } from '#lib/db/client'
import { enqueueMail } from '#lib/mail/outbox'
import { editedMeanwhile, fail, ok, organizersOnly, type Result } from '#lib/result'
import type { ReportAnswer, ReportBody } from './schema.ts'
import * as store from './store.ts'

/**
 * Files a report under the code of conduct. It is anonymous: the actor is not saved. Organizers get an email without
 * its text. Over the hourly limit, one delayed email covers all further reports.
 */
export async function fileReport(_actor: Actor, report: ReportBody): Promise<Result<null>> {
  const { what, place = null, contact = null } = report
  return transaction(async (tx) => {
    const reportId = await store.createReport(tx, { what, place, contact })
    for (const to of await store.organizerAddresses(tx))
      await enqueueMail(tx, { kind: 'report-filed', to, payload: { reportId }, limit: 'report', late: true })
    return ok(null)
  })
}

/** Saves an organizer's note on a report, and whether it is closed. */
export async function answerReport(actor: Actor, answer: ReportAnswer): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly('read reports')
  return transaction(async (tx) => {
    const report = await store.lockReport(tx, answer.id)
    if (!report)
      return fail(
        'not-found',
        'no-such-report',
        'We can’t find that report. We delete reports a year after they’re closed.',
      )
    if (report.revision !== answer.revision)
      return editedMeanwhile('saved this report', 'Saving again replaces their note with yours.')
    const { note, state } = answer
    const closedAt = state === 'closed' ? (report.closedAt ?? (await clockTimestamp(tx))) : null
    await store.saveReport(tx, report.id, { note, closedAt })
    await recordAuditEntry(tx, actor, {
      act: 'report-saved',
      subject: 'report',
      subjectId: report.id,
      detail: { state },
    })
    return ok(null)
  })
}
