import { db, type Tx } from '#lib/db/client'
import type { Report } from '#lib/db/generated/client'
import { newId } from '#lib/ids'

/** Creates a report and returns its id. */
export async function createReport(
  tx: Tx,
  report: { what: string; place: string | null; contact: string | null },
): Promise<string> {
  const id = newId()
  await tx.report.create({ data: { id, ...report } })
  return id
}

/** The report, locked until commit. */
export async function lockReport(tx: Tx, id: string): Promise<Report | null> {
  await tx.$queryRaw`SELECT "id" FROM "Report" WHERE "id" = ${id}::uuid FOR NO KEY UPDATE`
  return tx.report.findUnique({ where: { id } })
}

/** Saves the organizers' note and closing time. */
export async function saveReport(tx: Tx, id: string, data: { note: string; closedAt: Date | null }): Promise<void> {
  await tx.report.update({ where: { id }, data: { ...data, revision: { increment: 1 } } })
}

/** Reads a report without locking it. */
export async function findReport(id: string): Promise<Report | null> {
  return db().report.findUnique({ where: { id } })
}

const pageSize = 50

/** A page of reports: open ones first, then newest first. A page number beyond the end returns the last page. */
export async function listReports(wanted: number): Promise<{ reports: Report[]; page: number; pages: number }> {
  const pages = Math.max(1, Math.ceil((await db().report.count()) / pageSize))
  const page = Math.min(wanted, pages)
  const reports = await db().report.findMany({
    orderBy: [{ closedAt: { sort: 'desc', nulls: 'first' } }, { createdAt: 'desc' }, { id: 'asc' }],
    take: pageSize,
    skip: (page - 1) * pageSize,
  })
  return { reports, page, pages }
}

/** The number of open reports that were filed at or after `since`. */
export async function countOpenReports(since: Date): Promise<number> {
  return db().report.count({ where: { closedAt: null, createdAt: { gte: since } } })
}

/** The email addresses of all organizers. */
export async function organizerAddresses(tx: Tx): Promise<string[]> {
  const where = { role: 'organizer', removedAt: null } as const
  const rows = await tx.person.findMany({ where, select: { email: true }, orderBy: { id: 'asc' } })
  return rows.map(({ email }) => email)
}
