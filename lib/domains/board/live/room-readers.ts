import type { Id } from '#domains/board/model/state'
import type { Presence } from '#domains/board/write/presence-tracker'
import type { Reader } from './reader.ts'
import type { StreamEndReason } from './server-sent-events.ts'

/** The clients that are connected to a room. A participant counts as present while one of their readers is here. */
export class RoomReaders {
  readonly #boardId: Id
  readonly #presence: Presence
  readonly #onEmpty: () => void
  readonly #readers = new Map<Reader, { depart: () => void }>()

  /** @param onEmpty - called when the last reader has left */
  constructor(boardId: Id, presence: Presence, onEmpty: () => void) {
    this.#boardId = boardId
    this.#presence = presence
    this.#onEmpty = onEmpty
  }

  get size(): number {
    return this.#readers.size
  }

  keys(): MapIterator<Reader> {
    return this.#readers.keys()
  }

  has(reader: Reader): boolean {
    return this.#readers.has(reader)
  }

  /** Call it again when the reader's viewer has joined, so that they count as present. */
  add(reader: Reader): void {
    this.#readers.set(reader, { depart: this.#trackPresence(reader) })
  }

  remove(reader: Reader): void {
    this.#readers.get(reader)?.depart()
    if (!this.#readers.delete(reader)) return
    if (this.#readers.size === 0) this.#onEmpty()
  }

  dismiss(reader: Reader, reason: StreamEndReason): void {
    if (!this.#readers.has(reader)) return
    this.remove(reader)
    reader.bye(reason)
  }

  /** Sends a frame to all readers. Those who are too far behind are disconnected. */
  broadcast(bytes: Uint8Array): void {
    for (const reader of [...this.#readers.keys()]) if (!reader.send(bytes)) this.remove(reader)
  }

  #trackPresence(reader: Reader): () => void {
    const { participant } = reader.access
    if (!participant || participant.removedAt !== null) return () => undefined
    return this.#presence.arrive(this.#boardId, participant.id)
  }
}
