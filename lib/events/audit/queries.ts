import { type Actor, isOrganizer } from '#lib/auth/actor'
import { ok, organizersOnly, type Result } from '#lib/result'
import { listAuditEntries } from './store.ts'
import { type AuditPage, type AuditSubject, auditPageSize } from './view.ts'

/** A page of the audit log, newest first; the last page if `page` is too high. For organizers. */
export async function getAuditLog(
  actor: Actor,
  filter: { subject: AuditSubject | null; page: number },
): Promise<Result<AuditPage>> {
  if (!isOrganizer(actor)) return organizersOnly('see this')
  const range = (page: number) => ({ limit: auditPageSize, offset: (page - 1) * auditPageSize })
  const asked = await listAuditEntries(filter.subject, range(filter.page))
  const pages = Math.max(1, Math.ceil(asked.total / auditPageSize))
  const page = Math.min(filter.page, pages)
  const { rows, total } = page === filter.page ? asked : await listAuditEntries(filter.subject, range(page))
  return ok({ rows, page, pages, total })
}
