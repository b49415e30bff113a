import { type Actor, isOrganizer } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { pageOf } from '#lib/paging'
import { ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { type AuditPage, type AuditRow, type AuditSubject, auditPageSize } from './schema-audit.ts'

/** A page of the audit log, newest first; the last page if `page` is too high. For organizers. */
export async function getAuditLog(
  actor: Actor,
  filter: { subject: AuditSubject | null; page: number },
): Promise<Result<AuditPage>> {
  if (!isOrganizer(actor)) return organizersOnly(t('Only organizers can see this.'))
  const range = (page: number) => ({ limit: auditPageSize, offset: (page - 1) * auditPageSize })
  const asked = await listAuditEntries(filter.subject, range(filter.page))
  const { page, pages } = pageOf(asked.total, filter.page, auditPageSize)
  const { rows, total } = page === filter.page ? asked : await listAuditEntries(filter.subject, range(page))
  return ok({ rows, page, pages, total })
}

type Row = Omit<AuditRow, 'by'> & { actorId: string | null; actorName: string | null }

/** Entries of the audit log, newest first, with current names and titles; and their total number. */
async function listAuditEntries(
  subject: AuditSubject | null,
  range: { limit: number; offset: number },
): Promise<{ rows: AuditRow[]; total: number }> {
  const where = subject ? Prisma.sql`WHERE a."subject" = ${subject}` : Prisma.empty
  const rows = await db().$queryRaw<Row[]>`
    SELECT a."id", a."at", a."act", a."subject", a."subjectId", a."detail", a."actorId",
      who."name" AS "actorName", whom."name" AS "whom",
      CASE WHEN a."subject" IN ('event', 'notes') THEN e."title" WHEN a."subject" = 'person' THEN coalesce(p."name", u."name")
        WHEN a."subject" = 'series' THEN s."title" WHEN a."subject" = 'library' THEN coalesce(n."title", r."title") END AS "title"
    FROM "AuditEntry" a
    LEFT JOIN "Person" who ON who."id" = a."actorId"
    LEFT JOIN "Person" whom ON whom."id"::text = a."detail"->>'personId'
    LEFT JOIN "Person" p ON a."subject" = 'person' AND p."id"::text = a."subjectId"
    LEFT JOIN "Subscription" u ON a."act" = 'name-corrected' AND u."id"::text = a."subjectId"
    LEFT JOIN "Series" s ON a."subject" = 'series' AND s."id"::text = a."subjectId"
    LEFT JOIN "Entry" n ON a."subject" = 'library' AND n."id"::text = a."subjectId"
    LEFT JOIN "Resource" r ON a."subject" = 'library' AND r."id"::text = a."subjectId"
    LEFT JOIN "Event" e ON a."subject" IN ('event', 'notes') AND e."id"::text = a."subjectId"
    ${where} ORDER BY a."at" DESC, a."id" LIMIT ${range.limit} OFFSET ${range.offset}`
  const [count] = await db().$queryRaw<{ total: number }[]>`
    SELECT count(*)::int AS total FROM "AuditEntry" a ${where}`
  return { rows: rows.map(toAuditRow), total: count?.total ?? 0 }
}

function toAuditRow({ actorId, actorName, ...row }: Row): AuditRow {
  if (actorId !== null && actorName !== null) return { ...row, by: { kind: 'person', name: actorName } }
  return { ...row, by: { kind: row.detail.by === 'command-line' ? 'command-line' : 'gone' } }
}
