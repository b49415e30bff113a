import { signWithSiteKey } from '#lib/auth/site-key'
import { db, readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { dayMs } from '#lib/time/lengths'
import { getEmailsPerDay } from './emails-per-day.ts'
import { maxUnconfirmedRequests } from './rules-doubtful-forms.ts'

// Each request for an email is a row of `RateLimit` for a day, or until it is confirmed. Whether its email leaves makes no
// difference, so the count reveals nothing about an address. Local mode doesn't count.

const keyPrefix = 'unconfirmed:'

const keyPrefixOf = (email: string) => `${keyPrefix}${signWithSiteKey('unconfirmed-request', email).toString('hex')}:`

/** `undo` is for a request that is refused after all. */
type RecordedRequest = { undo: () => Promise<unknown> }

/** Counts a request. With `onlyBelowLimit`, returns null instead if too many are unconfirmed. */
export async function recordUnconfirmedRequest(
  email: string | null,
  { onlyBelowLimit }: { onlyBelowLimit: boolean },
): Promise<RecordedRequest | null> {
  if (env().mode === 'local') return { undo: async () => null }

  return transaction(async (tx) => {
    const now = (await readDatabaseTime(tx)).getTime()
    if (onlyBelowLimit && (await isLimitReached(tx, now))) return null

    const key = keyPrefixOf(email ?? '') + newId()
    await tx.rateLimit.create({ data: { key, points: 1, expire: now + dayMs } })
    return { undo: () => db().rateLimit.deleteMany({ where: { key } }) }
  })
}

/** Counts under a lock, so that simultaneous requests can't exceed the limit. */
async function isLimitReached(tx: Tx, now: number): Promise<boolean> {
  const limit = maxUnconfirmedRequests(await getEmailsPerDay(tx))

  await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${keyPrefix}, 0))`
  return (await tx.rateLimit.count({ where: { key: { startsWith: keyPrefix }, expire: { gt: now } } })) >= limit
}

/** Stops counting one request of each address. If all went, someone who sent many could see that its owner came by. */
export async function recordConfirmedRequests(tx: Tx, emails: readonly string[]): Promise<void> {
  if (env().mode === 'local') return

  await tx.$executeRaw`
    DELETE FROM "RateLimit" WHERE "key" IN (
      SELECT newest."key" FROM unnest(${emails.map(keyPrefixOf)}::text[]) prefix, LATERAL (
        SELECT "key" FROM "RateLimit" WHERE starts_with("key", prefix) ORDER BY "expire" DESC LIMIT 1 FOR UPDATE SKIP LOCKED
      ) newest)`
}
