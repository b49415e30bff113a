import type { Actor } from '../auth/actor.ts'
import { getWaitingTopics } from '../board/queries-carry.ts'
import { getLastTime, type Highlights } from './queries-highlights.ts'

/** What earlier events leave to an upcoming one, so that it doesn't start cold. All of it is public, and names no author. */
export type WarmUp = {
  /** Topics that we didn't get to, latest event first. People can carry them over on the board. */
  waiting: { id: string; title: string }[]
  lastTime: Highlights | null
}

/** The warm-up of an upcoming event that the actor may see. */
export async function getWarmUp(actor: Actor, eventId: string): Promise<WarmUp> {
  const [waiting, lastTime] = await Promise.all([getWaitingTopics(actor, eventId), getLastTime(actor, eventId)])
  return { waiting, lastTime }
}
