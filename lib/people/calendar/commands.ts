import type { Actor } from '#lib/auth/actor'
import { transaction } from '#lib/db/client'
import { ok, type Result, signInFirst } from '#lib/result'
import { raiseCalendarGeneration } from './store.ts'

/** Gives the actor's personal calendar feed a new secret URL. The old one stops working. */
export async function resetCalendarUrl(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await raiseCalendarGeneration(tx, actor.id)
    return ok(null)
  })
}
