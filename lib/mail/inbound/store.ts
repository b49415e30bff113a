import { db, type Tx } from '#lib/db/client'
import type { InboundHook } from '#lib/db/generated/client'

/** What the inbound hook last received; null if nothing yet. */
export async function findInboundHook(): Promise<InboundHook | null> {
  return db().inboundHook.findUnique({ where: { id: 1 } })
}

/** Records what the inbound hook has just received. */
export async function saveInboundHook(tx: Tx, data: Partial<Omit<InboundHook, 'id'>>): Promise<void> {
  await tx.inboundHook.upsert({ where: { id: 1 }, create: { id: 1, ...data }, update: data })
}
