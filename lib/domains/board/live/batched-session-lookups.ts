import type { Claim } from '#domains/board/context/guest-cookie'
import type { Id } from '#domains/board/model/state'
import { type Identity, readIdentities } from '#domains/board/store/identities'
import { admittedIdentityOf, lookupIdsOf, namedIdentityOf } from '#domains/board/write/identity-of-claim'
import { db } from '#lib/db/client'
import { singleton } from '#lib/singleton'

type Identify = (boardId: Id, sessionId: Id | null) => Promise<Identity | null>
type Read = (boardId: Id, sessionIds: readonly Id[]) => Promise<ReadonlyMap<Id, Identity>>
type PendingLookups = Map<Id, PromiseWithResolvers<Identity | null>>

/** How long session look-ups are batched, in ms: `least`, plus `each` for every other recent session, up to `most`. */
const batchDelayMs = { least: 3, each: 8, most: 500 }
const secondMs = 1_000

/**
 * Returns a function that collects session look-ups and answers them with one query per board. It collects for longer
 * under load, since 1,000 clients may reconnect within milliseconds after a restart.
 */
export function createSessionLookupBatcher(read: Read): Identify {
  const pendingByBoard = new Map<Id, PendingLookups>()
  /** The time of each session's last look-up, oldest first. */
  const askedAt = new Map<Id, number>()
  let recentCount = 0
  let lastAt = 0

  /**
   * Counts the other sessions that were looked up recently, giving older look-ups less weight. A session counts once,
   * so a client's own repeats never lengthen its batch delay. Look-ups within the same millisecond count as one.
   */
  function countOtherRecentSessions(sessionId: Id): number {
    const now = performance.now()
    const weigh = (at: number) => Math.exp((at - now) / secondMs)
    const own = askedAt.get(sessionId)
    const others = Math.max(0, recentCount * weigh(lastAt) - (own === undefined ? 0 : weigh(own)))
    if (own === undefined && now - lastAt < 1) return others
    recentCount = others + 1
    lastAt = now
    askedAt.delete(sessionId)
    askedAt.set(sessionId, now)
    for (const [id, at] of askedAt) {
      if (now - at < 5 * secondMs) break
      askedAt.delete(id)
    }
    return others
  }

  async function resolveLookups(boardId: Id, group: PendingLookups): Promise<void> {
    try {
      const found = await read(boardId, [...group.keys()])
      for (const [sessionId, { resolve }] of group) resolve(found.get(sessionId) ?? null)
    } catch (error) {
      for (const { reject } of group.values()) reject(error)
    }
  }

  return async (boardId, sessionId) => {
    if (sessionId === null) return null
    const others = countOtherRecentSessions(sessionId)
    const asked: PendingLookups = pendingByBoard.get(boardId) ?? new Map()
    if (!pendingByBoard.has(boardId)) {
      pendingByBoard.set(boardId, asked)
      const wait = Math.min(batchDelayMs.most, batchDelayMs.least + batchDelayMs.each * others)
      setTimeout(() => {
        pendingByBoard.delete(boardId)
        void resolveLookups(boardId, asked)
      }, wait)
    }
    const waiting = asked.get(sessionId) ?? Promise.withResolvers<Identity | null>()
    asked.set(sessionId, waiting)
    return waiting.promise
  }
}

/** Looks up the person behind a session or an RSVP. Resolves to null if it has ended. */
export const identifyById: Identify = singleton('session-lookups', () =>
  createSessionLookupBatcher((boardId, sessionIds) => readIdentities(db(), boardId, sessionIds)),
).value

/** The person whom a claim names, even if their browser isn't admitted yet. */
export async function identifyNamedPerson(boardId: Id, claim: Claim): Promise<Identity | null> {
  const found = lookupIdsOf(claim).map(async (id) => [id, await identifyById(boardId, id)] as const)
  return namedIdentityOf(claim, new Map(await Promise.all(found)))
}

/** The person who views a board: the signed-in member, or the guest whose seat admitted this browser. */
export async function identifyViewer(boardId: Id, claim: Claim): Promise<Identity | null> {
  return admittedIdentityOf(claim, await identifyNamedPerson(boardId, claim))
}
