import { isSiteClosed } from '#lib/auth/site-access'
import { db } from '#lib/db/client'
import { Prisma } from '#lib/db/generated/client'
import { attemptedMailIdsSql } from '#lib/db/job-queue-sql'
import { env } from '#lib/env'
import type { MailKind } from './payload-and-template-types.ts'
import { type DeliveryCause, isServerWideFailure, manyRecipients } from './rules-delivery-failures.ts'
import { mailKindsWith } from './rules-kind-traits.ts'

type Refusals = { cause: DeliveryCause; command: string | null; recipients: number }

/** Whether the server in MAIL_URL fails: it didn't take an email that still waits, nor any newer one. */
export async function getIsMainMailServerFailing(): Promise<boolean> {
  if (!env().mailUrl) return false

  return (await readLatestRefusals()).some(isFaultOfServer)
}

function isFaultOfServer({ cause, command, recipients }: Refusals): boolean {
  if (isServerWideFailure(cause, command)) return true

  const isUnclear = cause === 'unknown' || (cause === 'busy' && command === 'DATA')
  return isUnclear && recipients >= manyRecipients
}

/** Starts from the failed jobs, so that a healthy site reads hardly any emails. */
async function readLatestRefusals(): Promise<Refusals[]> {
  // These go only to known addresses. If their failure counted at once, the form's answer would tell which are known.
  const onlyToKnown: MailKind[] = (await isSiteClosed()) ? ['rsvp-link', 'sign-in'] : ['rsvp-link']
  // A sent email doesn't record its server, but requested ones always take the main one.
  const tookMainServer = Prisma.sql`${!env().mailBroadcastUrl} OR "kind" = ANY(${mailKindsWith('requested')}::text[])`

  return db().$queryRaw<Refusals[]>`
    WITH refused AS MATERIALIZED (
      SELECT "errorCause", "errorCommand", "recipient", mail_queued_at("OutgoingMail") AS "queuedAt" FROM "OutgoingMail"
       WHERE "id" = ANY(ARRAY(${Prisma.raw(attemptedMailIdsSql)}))
         AND "errorSetting" = 'MAIL_URL' AND mail_is_waiting("OutgoingMail")
         AND ("kind" <> ALL(${onlyToKnown}::text[]) OR "createdAt" < now() - interval '5 minutes'))
    SELECT "errorCause" AS "cause", "errorCommand" AS "command", count(DISTINCT "recipient")::int AS "recipients"
      FROM refused
     WHERE "queuedAt" >= (SELECT coalesce(max(mail_queued_at("OutgoingMail")), '-infinity') FROM "OutgoingMail"
                            WHERE "sentAt" IS NOT NULL AND (${tookMainServer}))
     GROUP BY "errorCause", "errorCommand"`
}
