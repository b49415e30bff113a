import { newAccessToken } from '#lib/auth/access-token'
import { type Actor, isOrganizer } from '#lib/auth/actor'
import { recordAuditEntry } from '#lib/auth/audit'
import { transaction } from '#lib/db/client'
import { lockPerson } from '#lib/people/store'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import * as store from './store.ts'
import { maxTokensPerPerson } from './view.ts'

/** Creates an access token for the actor. This is the only time that the token is available in plain text. */
export async function makeAccessToken(actor: Actor, name: string): Promise<Result<{ token: string }>> {
  if (!isOrganizer(actor)) return organizersOnly('manage access tokens')
  return transaction(async (tx) => {
    if ((await lockPerson(tx, actor.id))?.role !== 'organizer') return organizersOnly('manage access tokens')
    if ((await store.countTokens(tx, actor.id)) >= maxTokensPerPerson)
      return fail(
        'conflict',
        'too-many-tokens',
        `You already have ${maxTokensPerPerson} access tokens. Revoke one first.`,
      )
    const { token, hash } = newAccessToken()
    await store.createToken(tx, { personId: actor.id, name, hash })
    await recordAuditEntry(tx, actor, { act: 'token-made', subject: 'site' })
    return ok({ token })
  })
}

/** Revokes an access token, even another organizer's. Takes effect with the next request. Idempotent. */
export async function revokeAccessToken(actor: Actor, id: string): Promise<Result<null>> {
  if (!isOrganizer(actor)) return organizersOnly('manage access tokens')
  return transaction(async (tx) => {
    if (await store.deleteToken(tx, id)) await recordAuditEntry(tx, actor, { act: 'token-revoked', subject: 'site' })
    return ok(null)
  })
}
