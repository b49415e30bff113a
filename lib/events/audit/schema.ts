import { z } from 'zod'
import { auditSubjects } from './view.ts'

/** The filter and page in the URL of the audit log. Invalid values are ignored. */
export const auditQuery = z.object({
  of: z.enum(auditSubjects).nullable().catch(null),
  page: z.coerce.number().int().min(1).max(100_000).catch(1),
})
