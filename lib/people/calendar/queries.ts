import type { Actor } from '../../auth/actor.ts'
import { checkToken, makeToken, readToken, type TokenScope } from '../../auth/token.ts'
import { db, type Tx } from '../../db/client.ts'
import { readCalendarGeneration } from './store.ts'

/** The token in the secret address of the actor's own calendar; null for visitors. */
export async function getCalendarToken(actor: Actor): Promise<string | null> {
  const generation = actor.kind === 'member' ? await readCalendarGeneration(db(), actor.id) : null
  if (actor.kind !== 'member' || generation === null) return null
  return makeToken(actor.id, calendarExpiry, calendarScope(actor.id, generation))
}

/** The person whose calendar has this token in its address; null if it no longer works. */
export async function findCalendarOwner(tx: Tx, text: string): Promise<string | null> {
  const token = readToken(text)
  const generation = token && (await readCalendarGeneration(tx, token.id))
  if (!token || generation === null) return null
  return checkToken(token, calendarScope(token.id, generation), new Date()) === 'good' ? token.id : null
}

/** The address of a person's own calendar works until they replace it. Tokens need an end, so it has a distant one. */
const calendarExpiry = new Date('2200-01-01T00:00:00Z')

/** What the token in the address of a person's own calendar is signed for. */
function calendarScope(personId: string, generation: number): TokenScope {
  return { purpose: 'calendar', subject: personId, generation }
}
