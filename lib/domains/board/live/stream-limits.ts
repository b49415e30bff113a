import { rateLimitKeyOf } from '#lib/http/client-address'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { Viewer } from './reader.ts'

/**
 * The limits on open streams: per person, per IP address for unknown viewers, and per IP address for guests. The limits
 * per address are high, since a whole café may share one. Guests are also limited per address, since one person can
 * join under many names.
 */
const maxStreams = { person: 20, address: 1_500, guests: 3_000 }

/** Limits the open streams of this process, per person, and per IP address for guests and unknown viewers. */
export class StreamLimits {
  readonly #taken = new Map<string, number>()

  /** Counts a new stream, or refuses it. Returns a function to call when it ends. */
  take({ who, guest }: Viewer, address: string): Result<() => void> {
    const person = who?.personId ?? guest
    const addressKey = who ? null : rateLimitKeyOf(address)
    const counts: [key: string, most: number][] = []
    if (person !== null) counts.push([person, maxStreams.person])
    if (addressKey !== null)
      counts.push(
        // Not translated: a key.
        person === null ? [`address ${addressKey}`, maxStreams.address] : [`guests ${addressKey}`, maxStreams.guests],
      )
    if (counts.some(([key, limit]) => (this.#taken.get(key) ?? 0) >= limit))
      return fail('limited', 'too-many-streams', t('This board is open too many times. Close a few, then try again.'), {
        retryAfter: 10,
      })
    for (const [key] of counts) this.#taken.set(key, (this.#taken.get(key) ?? 0) + 1)
    let free = false
    return ok(() => {
      if (free) return
      free = true
      for (const [key] of counts) {
        const left = (this.#taken.get(key) ?? 1) - 1
        if (left > 0) this.#taken.set(key, left)
        else this.#taken.delete(key)
      }
    })
  }
}
