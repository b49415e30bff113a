import { db, type Tx } from '#lib/db/client'

// See prisma/sql/blocks.sql.

/** Whether an address is blocked, also if its person's data was erased. */
export async function isBlocked(tx: Tx, email: string): Promise<boolean> {
  const [{ blocked }] = await tx.$queryRaw<[{ blocked: boolean }]>`SELECT is_blocked(${email}) AS "blocked"`
  return blocked
}

export async function countErasedBlocked(): Promise<number> {
  return db().retiredEmail.count({ where: { blocked: true } })
}

/** Lifts the block that an erased person's address has kept. False if it has none. */
export async function liftErasedBlock(tx: Tx, email: string): Promise<boolean> {
  const [{ lifted }] = await tx.$queryRaw<[{ lifted: boolean }]>`SELECT take_block_off_hash(${email}) AS "lifted"`
  await tx.$executeRaw`SELECT apply_block_to_subscription(${email})`
  return lifted
}

/** For an import, which may bring a block for a subscriber, or a paused subscription for someone who isn't blocked. */
export async function applyBlocksToSubscriptions(tx: Tx): Promise<void> {
  await tx.$executeRaw`
    SELECT apply_block_to_subscription("email") FROM "Subscription" WHERE "pausedByBlock" OR is_blocked("email")`
}
