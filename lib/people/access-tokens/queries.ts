import { type Actor, isOrganizer } from '#lib/auth/actor'
import { ok, organizersOnly, type Result } from '#lib/result'
import { listTokens } from './store.ts'
import type { TokenView } from './view.ts'

/** The access tokens of all organizers. Only organizers may list them. */
export async function getAccessTokens(actor: Actor): Promise<Result<TokenView[]>> {
  if (!isOrganizer(actor)) return organizersOnly('see this')
  return ok(await listTokens())
}
