import type { UnlimitedMail } from '#domains/mail/outbox'
import type { Tx } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { combineInviteeNews, type InviteeNews } from './rules-held-changes.ts'

/** Lets the emails about a change replace those about the same event that still wait for the daily limit. */
export async function replaceHeldChanges(
  tx: Tx,
  eventId: string,
  mails: readonly UnlimitedMail[],
): Promise<readonly UnlimitedMail[]> {
  const invitees = mails.filter(({ kind }) => kind === 'invitation-changed').map(({ to }) => to)
  if (invitees.length === 0) return mails

  const held = await takeHeldChanges(tx, eventId, invitees)
  return mails.flatMap((mail): UnlimitedMail[] => {
    if (mail.kind !== 'invitation-changed') return [mail]

    const payload = combineInviteeNews(held.get(mail.to), mail.payload)
    return payload ? [{ ...mail, payload }] : []
  })
}

/** Takes an event's changes out of these people's held emails, and returns each person's oldest. */
async function takeHeldChanges(tx: Tx, eventId: string, emails: string[]): Promise<Map<string, InviteeNews>> {
  const isTheirs = Prisma.sql`m."isHeld" AND m."droppedAt" IS NULL AND m."recipient" = ANY(${emails}::text[])
    AND m."kind" IN ('invitation-changed', 'series-changed')`
  // An email about several events has a part for each.
  const parts = Prisma.sql`jsonb_array_elements(
    coalesce(m."payload"->'parts', jsonb_build_array(jsonb_build_object('payload', m."payload")))) part`
  const otherParts = Prisma.sql`(SELECT jsonb_agg(part) FROM ${parts} WHERE part->'payload'->>'eventId' <> ${eventId})`

  const rows = await tx.$queryRaw<{ recipient: string; news: InviteeNews }[]>`
    SELECT DISTINCT ON (m."recipient") m."recipient", part->'payload' AS "news" FROM "OutgoingMail" m, ${parts}
     WHERE ${isTheirs} AND part->'payload'->>'eventId' = ${eventId} ORDER BY m."recipient", m."createdAt"`
  if (rows.length === 0) return new Map()

  await tx.$executeRaw`DELETE FROM "OutgoingMail" m WHERE ${isTheirs} AND ${otherParts} IS NULL`
  await tx.$executeRaw`
    UPDATE "OutgoingMail" m SET "payload" = jsonb_build_object('parts', ${otherParts})
     WHERE ${isTheirs} AND m."kind" = 'series-changed'`
  return new Map(rows.map(({ recipient, news }) => [recipient, news]))
}
