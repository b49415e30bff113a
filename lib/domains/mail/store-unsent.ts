import type { Tx } from '#lib/db/client'
import type { MailKind, MailPart, MailPayloads } from './payload-and-template-types.ts'

/**
 * Finds the emails about an RSVP that were queued since the last one was sent, oldest first and only of `kinds`. A new
 * email that replaces these unsent ones must also report the changes that they describe.
 */
export async function readUnsentMails(
  tx: Tx,
  { kinds, to, rsvpId }: { kinds: MailKind[]; to: string; rsvpId: string },
): Promise<MailPart[]> {
  const rows = await tx.$queryRaw<{ part: MailPart; sent: boolean }[]>`
    SELECT part, m."sentAt" IS NOT NULL AS sent FROM "OutgoingMail" m, jsonb_array_elements(
             coalesce(m."payload"->'parts', jsonb_build_array(jsonb_build_object('kind', m."kind", 'payload', m."payload")))) part
     WHERE m."recipient" = ${to} AND part->>'kind' = ANY(${kinds}) AND part->'payload'->>'rsvpId' = ${rsvpId}
     ORDER BY m."createdAt", m."id"`
  return rows.slice(rows.findLastIndex(({ sent }) => sent) + 1).map(({ part }) => part)
}

/**
 * The payloads of the emails that the hourly limit dropped since the last email of this kind to this address, oldest
 * first. The next email has to report their content too.
 */
export async function readPayloadsOfDroppedMails<K extends MailKind>(
  tx: Tx,
  { kind, to }: { kind: K; to: string },
): Promise<MailPayloads[K][]> {
  const last = await tx.outgoingMail.findFirst({
    where: { kind, recipient: to, sentAt: { not: null } },
    orderBy: { sentAt: 'desc' },
    select: { sentAt: true },
  })
  const since = last?.sentAt ? { createdAt: { gt: last.sentAt } } : {}
  const rows = await tx.outgoingMail.findMany({
    where: { kind, recipient: to, droppedAt: { not: null }, attempts: 0, ...since },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    select: { payload: true },
  })
  return rows.map(({ payload }) => payload as MailPayloads[K])
}
