import type { Tx } from '#lib/db/client'

/** How many times a person has replaced their calendar URL. Null if they don't exist or are blocked. */
export async function readCalendarGeneration(tx: Tx, personId: string): Promise<number | null> {
  const where = { id: personId, removedAt: null }
  return (await tx.person.findFirst({ where, select: { calendarGeneration: true } }))?.calendarGeneration ?? null
}

/** Revokes a person's calendar URL by incrementing the generation that its token is signed with. */
export async function raiseCalendarGeneration(tx: Tx, personId: string): Promise<void> {
  await tx.person.updateMany({ where: { id: personId }, data: { calendarGeneration: { increment: 1 } } })
}
