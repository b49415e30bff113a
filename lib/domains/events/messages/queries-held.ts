import { mayEditEvents } from '#domains/events/policy'
import type { Actor } from '#lib/auth/actor'
import type { HeldItem } from '#lib/db/backup/record-restore'
import { db } from '#lib/db/client'
import { getNamedHeldItems, type NamedHeldItem } from './hold-after-restore.ts'

/**
 * What a restore of the last 30 days held, and an organizer could still send by mistake: messages that are still drafts, and
 * invitations that are still on hold, unless their event has begun. Those that had begun are among the failed emails instead.
 */
export async function getStillHeldItems(actor: Actor): Promise<NamedHeldItem[]> {
  if (!mayEditEvents(actor)) return []

  const held = await db().$queryRaw<HeldItem[]>`
    SELECT DISTINCT held.* FROM "AuditEntry" a, jsonb_to_recordset(a."detail"->'held') AS held("kind" text, "id" uuid, "waiting" int)
      LEFT JOIN "GuestMessage" m ON m."id" = held."id"
      LEFT JOIN "Event" e ON e."id" = coalesce(m."eventId", held."id")
     WHERE a."act" = 'backup-restored' AND a."at" > now() - interval '30 days'
       AND held."waiting" = 0 AND coalesce(e."startsAt" > now(), true)
       AND CASE held."kind" WHEN 'message' THEN m."sendAt" IS NULL
           ELSE e."inviteHeld" AND NOT EXISTS (SELECT FROM "Announcement" WHERE "eventId" = e."id") END
     ORDER BY held."kind", held."id"`

  return held.length > 0 ? getNamedHeldItems(held) : []
}
