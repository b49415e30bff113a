import type { Actor } from '#lib/auth/actor'
import { checkToken, makeToken, neverExpires, readToken, type TokenScope, tokenGivesSeat } from '#lib/auth/token'
import { db, type Tx, transaction } from '#lib/db/client'
import { ok, type Result, signInFirst } from '#lib/result'

/** Gives the actor's personal calendar feed a new secret URL. The old one stops working. */
export async function resetCalendarUrl(actor: Actor): Promise<Result<null>> {
  if (actor.kind !== 'member') return signInFirst()
  return transaction(async (tx) => {
    // The token in the calendar URL is signed with `calendarGeneration`, so incrementing it revokes the old URL.
    await tx.person.updateMany({ where: { id: actor.id }, data: { calendarGeneration: { increment: 1 } } })
    return ok(null)
  })
}

/** The token in the secret URL of the actor's personal calendar feed. Null for visitors. */
export async function getCalendarToken(actor: Actor): Promise<string | null> {
  const generation = actor.kind === 'member' ? await readCalendarUrlResetCount(db(), actor.id) : null
  if (actor.kind !== 'member' || generation === null) return null
  return makeToken(actor.id, neverExpires, calendarTokenScope(actor.id, generation))
}

/** The person whose calendar feed has this token. Null if the token is invalid or revoked. */
export async function findCalendarOwner(
  tx: Tx,
  text: string,
): Promise<{ personId: string; givesSeat: boolean } | null> {
  const token = readToken(text)
  const generation = token && (await readCalendarUrlResetCount(tx, token.id))
  if (!token || generation === null) return null

  const scope = calendarTokenScope(token.id, generation)
  if (checkToken(token, scope, new Date()) !== 'good') return null
  return { personId: token.id, givesSeat: tokenGivesSeat(token, scope) }
}

function calendarTokenScope(personId: string, generation: number): TokenScope {
  return { purpose: 'calendar', subject: personId, generation, givesSeat: true }
}

/** How many times a person has replaced their calendar URL. Null if they don't exist or are blocked. */
async function readCalendarUrlResetCount(tx: Tx, personId: string): Promise<number | null> {
  const where = { id: personId, removedAt: null }
  return (await tx.person.findFirst({ where, select: { calendarGeneration: true } }))?.calendarGeneration ?? null
}
