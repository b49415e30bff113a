import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { ok, organizersOnly, type Result } from '#lib/result'
import { findReport, listReports, organizerAddresses } from './store.ts'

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
export async function getReports(
  actor: Actor,
  page = 1,
): Promise<Result<{ reports: ReportView[]; page: number; pages: number }>> {
  if (!isOrganizer(actor)) return organizersOnly('read reports')
  return ok(await listReports(page))
}

/** One report, for organizers. Null for anyone else. */
export async function getReport(actor: Actor, id: string): Promise<ReportView | null> {
  return isOrganizer(actor) ? findReport(id) : null
}

/** The number of organizers who can read a report. The report form shows it. */
export async function countReportReaders(_actor: Actor): Promise<number> {
  return (await organizerAddresses(db())).length
}
