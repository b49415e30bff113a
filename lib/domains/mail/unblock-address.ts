import type { Tx } from '#lib/db/client'

/** Unblocks an address, and resumes its subscription if a bounce paused it. Returns whether anything changed. */
export async function unblockAddress(tx: Tx, email: string): Promise<boolean> {
  const allowed = await tx.suppressedAddress.deleteMany({ where: { email } })
  const data = { endedAt: null, undeliverable: false }
  const resumed = await tx.subscription.updateMany({ where: { email, undeliverable: true }, data })
  return allowed.count + resumed.count > 0
}

/**
 * Unblocks the addresses whose owners have just confirmed these requests by email. Only a request that was made after
 * the block shows that the mailbox works again.
 */
export async function unblockConfirmedAddresses(
  tx: Tx,
  requests: readonly { email: string; createdAt: Date }[],
): Promise<void> {
  const [emails, times] = [requests.map(({ email }) => email), requests.map(({ createdAt }) => createdAt)]

  // Earlier releases only paused the subscription, and stored no block.
  const working = await tx.$queryRaw<{ email: string }[]>`
    SELECT q."email" FROM unnest(${emails}::text[], ${times}::timestamptz[]) q("email", "createdAt")
     WHERE q."createdAt" > coalesce(
       (SELECT a."createdAt" FROM "SuppressedAddress" a WHERE a."email" = q."email"),
       (SELECT s."endedAt" FROM "Subscription" s WHERE s."email" = q."email" AND s."undeliverable"))`

  for (const { email } of working) await unblockAddress(tx, email)
}
