import { enqueueMail } from '#domains/mail/outbox'
import type { MailTemplates } from '#domains/mail/payload-and-template-types'
import { organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { getSite } from '#domains/site/queries'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit-log'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import type { Report } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { type PagePosition, pageOf } from '#lib/paging'
import { paths } from '#lib/paths'
import { editConflict, fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { ReportAnswer, ReportBody } from './schema-conduct-reports.ts'

/**
 * Files an anonymous report under the code of conduct, and notifies organizers by email without quoting it. Once the
 * hourly limit for these emails is reached, one delayed email announces all further reports.
 */
export async function submitConductReport(report: ReportBody): Promise<Result<null>> {
  const { what, place = null, contact = null } = report
  return transaction(async (tx) => {
    const reportId = newId()
    await tx.report.create({ data: { id: reportId, what, place, contact } })
    for (const to of await listOrganizerEmails(tx))
      await enqueueMail(tx, { kind: 'report-filed', to, payload: { reportId }, limit: 'report', late: true })
    return ok(null)
  })
}

export async function saveReportNoteAndStatus(actor: Actor, answer: ReportAnswer): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can read reports.'))
  return transaction(async (tx) => {
    const report = await lockReport(tx, answer.id)
    if (!report)
      return fail(
        'not-found',
        'no-such-report',
        t('We can’t find that report. We delete reports a year after they’re closed.'),
      )
    if (report.revision !== answer.revision)
      return editConflict(t('Someone else just saved this report.'), t('Saving again replaces their note with yours.'))
    const { note, state } = answer
    const closedAt = state === 'closed' ? (report.closedAt ?? (await readDatabaseTime(tx))) : null
    await tx.report.update({ where: { id: report.id }, data: { note, closedAt, revision: { increment: 1 } } })
    await recordAuditEntry(tx, actor, {
      act: 'report-saved',
      subject: 'report',
      subjectId: report.id,
      detail: { state },
    })
    return ok(null)
  })
}

export type ReportView = {
  id: string
  what: string
  place: string | null
  contact: string | null
  note: string
  createdAt: Date
  closedAt: Date | null
  revision: number
}

/** A page of reports, for organizers. */
export async function getReports(actor: Actor, page = 1): Promise<Result<PagePosition & { reports: ReportView[] }>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can read reports.'))
  return ok(await listReports(page))
}

/** One report, for organizers. Null for anyone else. */
export async function getReport(actor: Actor, id: string): Promise<ReportView | null> {
  return isOrganizer(actor) ? findReport(id) : null
}

/** The number of organizers who can read a report. The report form shows it. */
export async function countReportReaders(): Promise<number> {
  return (await listOrganizerEmails(db())).length
}

/** The email that tells organizers about new reports. It contains none of their text. */
export const reportMails: Pick<MailTemplates, 'report-filed'> = {
  'report-filed': async ({ reportId }) => {
    const report = await findReport(reportId)
    // Count later reports too, because the rate limit may have dropped their own emails (see `submitConductReport`).
    const open = report ? await countOpenReports(report.createdAt) : 0
    if (open === 0) return null
    return renderMail(
      t('{count, plural, one {New report} other {# new reports}}', { count: open }),
      await getSite(),
      [
        {
          text: t(
            '{count, plural, one {Someone sent a report under the code of conduct. You can only read it on the site.} other {# new reports came in under the code of conduct. You can only read them on the site.}}',
            { count: open },
          ),
        },
        {
          link: {
            label: open === 1 ? t('Read the report') : t('Read the reports'),
            url: env().siteUrl + paths.organizeReports(),
          },
        },
        { small: t('Every organizer gets this email. Agree on who answers.') },
      ],
      organizerFooter(),
    )
  },
}

async function lockReport(tx: Tx, id: string): Promise<Report | null> {
  await tx.$queryRaw`SELECT "id" FROM "Report" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
  return tx.report.findUnique({ where: { id } })
}

async function findReport(id: string): Promise<Report | null> {
  return db().report.findUnique({ where: { id } })
}

const pageSize = 50

/** A page of reports: open ones first, then newest first. A page number beyond the end returns the last page. */
async function listReports(wanted: number): Promise<PagePosition & { reports: Report[] }> {
  const { page, pages, offset } = pageOf(await db().report.count(), wanted, pageSize)
  const reports = await db().report.findMany({
    orderBy: [{ closedAt: { sort: 'desc', nulls: 'first' } }, { createdAt: 'desc' }, { id: 'asc' }],
    take: pageSize,
    skip: offset,
  })
  return { reports, page, pages }
}

async function countOpenReports(since: Date): Promise<number> {
  return db().report.count({ where: { closedAt: null, createdAt: { gte: since } } })
}
