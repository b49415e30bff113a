import { z } from 'zod'
import type { AuditAction, AuditActions } from '#lib/auth/audit-log'
import type { PagePosition } from '#lib/paging'

export const auditSubjects = [
  'event',
  'series',
  'notes',
  'person',
  'mail',
  'offer',
  'report',
  'library',
  'site',
] as const
export type AuditSubject = (typeof auditSubjects)[number]

// Compile-time check that `auditSubjects` lists the subject of every action.
type AllSubjectsListed = AuditActions[AuditAction]['subject'] extends AuditSubject ? true : never
const complete: AllSubjectsListed = true
void complete

export const auditPageSize = 50

/** An entry of the audit log. Names are not stored but looked up, so a deleted person's name disappears. */
export type AuditRow = {
  id: string
  at: Date
  /** Who did it. `gone` is a person who was deleted. */
  by: { kind: 'person'; name: string } | { kind: 'command-line' } | { kind: 'gone' }
  act: AuditAction
  subject: AuditSubject
  subjectId: string | null
  /** The title of the event, or the name of the person, that the entry is about; null if none or deleted. */
  title: string | null
  /** Details, such as the new role or the kind of email. */
  detail: Record<string, unknown>
  /** The name of the person in `detail`, such as a new moderator. */
  whom: string | null
}

export type AuditPage = PagePosition & { rows: AuditRow[]; total: number }

/** The filter and page in the URL of the audit log. Invalid values are ignored. */
export const auditQuery = z.object({
  of: z.enum(auditSubjects).nullable().catch(null),
  page: z.coerce.number().int().min(1).max(100_000).catch(1),
})
