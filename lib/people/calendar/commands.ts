import type { Actor } from '../../auth/actor.ts'
import { transaction } from '../../db/client.ts'
import { ok, type Result, signInFirst } from '../../result.ts'
import { raiseCalendarGeneration } from './store.ts'

/** Gives the actor's personal calendar feed a new secret URL. The old one stops working. */
export async function replaceCalendarAddress(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    await raiseCalendarGeneration(tx, actor.id)
    return ok(null)
  })
}
