import type { Id } from '#domains/board/model/state'
import { type PresenceRow, recordPresence } from '#domains/board/store/read'
import { db } from '#lib/db/client'
import { singleton } from '#lib/singleton'

/** How long a participant counts as connected after they were last seen, in ms. Must match the SQL in store/read.ts. */
const presenceTimeoutMs = 20_000

/**
 * Who is connected to a board. `here` counts each participant's streams in this process. `seenUntil` has the time until
 * which a participant who was seen by any process counts as connected.
 */
type BoardPresence = { here: Map<Id, number>; seenUntil: Map<Id, number> }

/**
 * Tracks who is connected to which board: by open streams in this process, and by the `seenAt` column for other
 * processes. It counts people, not streams, so reloading the page does not make anyone disappear.
 */
export class Presence {
  readonly #rooms = new Map<Id, BoardPresence>()

  /** Adds a stream of this participant. Returns a function that removes it. */
  arrive(boardId: Id, participantId: Id): () => void {
    const room = this.#rooms.get(boardId) ?? { here: new Map(), seenUntil: new Map() }
    this.#rooms.set(boardId, room)
    room.here.set(participantId, (room.here.get(participantId) ?? 0) + 1)
    let left = false
    return () => {
      if (left) return
      left = true
      const open = (room.here.get(participantId) ?? 1) - 1
      if (open > 0) room.here.set(participantId, open)
      else {
        room.here.delete(participantId)
        room.seenUntil.set(participantId, performance.now() + presenceTimeoutMs)
      }
    }
  }

  /** Participants with an open stream in this process. */
  here(boardId: Id): Id[] {
    return [...(this.#rooms.get(boardId)?.here.keys() ?? [])]
  }

  /** The participants who are connected to any process. */
  connected(boardId: Id): Set<Id> {
    const room = this.#rooms.get(boardId)
    const people = new Set(room?.here.keys())
    const now = performance.now()
    for (const [id, until] of room?.seenUntil ?? []) if (until > now) people.add(id)
    return people
  }

  /** Records who is connected to these boards in one statement, and reads who is connected to other processes. */
  async touch(boardIds: readonly Id[]): Promise<PresenceRow[]> {
    const here = boardIds.flatMap((boardId) => this.here(boardId).map((participantId) => ({ boardId, participantId })))
    const rows = await recordPresence(db(), boardIds, here)
    const now = performance.now()
    for (const { boardId, seen } of rows) {
      const room = this.#rooms.get(boardId) ?? { here: new Map(), seenUntil: new Map() }
      this.#rooms.set(boardId, room)
      for (const [id, until] of room.seenUntil) if (until <= now) room.seenUntil.delete(id)
      for (const [id, agoMs] of seen) if (!room.here.has(id)) room.seenUntil.set(id, now + presenceTimeoutMs - agoMs)
    }
    return rows
  }

  /** Drops the cached presence of a board, unless a participant still has a stream to it in this process. */
  forget(boardId: Id): void {
    if ((this.#rooms.get(boardId)?.here.size ?? 0) === 0) this.#rooms.delete(boardId)
  }
}

const presence = singleton<Presence>('presence')

export function presenceTracker(): Presence {
  presence.value ??= new Presence()
  return presence.value
}

export function participantsConnectedLocally(boardId: Id): Id[] {
  return presenceTracker().here(boardId)
}
