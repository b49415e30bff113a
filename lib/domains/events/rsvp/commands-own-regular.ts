import { makeRegular, readProofOf } from '#domains/events/regulars/commands'
import { personBlockedError } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import { transaction } from '#lib/db/client'
import { ok, type Result, signInFirst } from '#lib/result'
import { endBeingRegular } from './commands-end-regular.ts'

/**
 * Count me in by default. A regular is automatically RSVP’d to the series' upcoming events, including those that are
 * already published, or that they had said no to. Idempotent.
 */
export async function setOwnRegularStatus(actor: Actor, seriesId: string, to: 'on' | 'off'): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()

  return transaction(async (tx) => {
    if ((await lockPerson(tx, actor.id))?.removedAt !== null) return personBlockedError()
    if (to === 'on') return makeRegular(tx, seriesId, actor, await readProofOf(tx, actor))

    await endBeingRegular(tx, actor.id, [seriesId])
    return ok(null)
  })
}
