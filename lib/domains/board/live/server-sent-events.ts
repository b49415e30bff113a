import type { Instant, Meeting } from '#domains/board/model/state'
import type { ViewKind } from '#domains/board/rules/policy'
import type { ViewPatch } from '#domains/board/view/patch'
import { formatStreamPosition } from '#domains/board/view/stream-position'
import type { BoardView, Me } from '#domains/board/view/view'

/** Why a stream ended. Clients reconnect after a random delay, unless the board is `gone` (deleted, or now a draft). */
export type StreamEndReason = 'restart' | 'signed-out' | 'removed' | 'changed' | 'gone'

/**
 * The frames of a stream, by event name. A stream starts with `beat`, a `snapshot` or the missed patches, `me` and
 * `presence`. After that, `me` is sent when the reader's private view changes. Clients can resume after a `snapshot` or
 * `patch` by its id. Times are the database's, in ms since 1970.
 * `inRoom` is how many people votes wait for; without it, the last number still holds.
 * `away` means that no moderator has been connected for a minute, and `longAway` for three minutes.
 * During a meeting, a `pulse` follows the opening frames. Its `nextMs` says when the next one comes (null: never). A
 * client that misses a pulse reconnects after a random delay of up to `spreadMs`, then waits `spreadMs` between
 * attempts.
 */
export type Frames = {
  snapshot: { kind: ViewKind; view: BoardView }
  patch: ViewPatch
  me: { version: number; me: Me | null }
  presence: { present: number; inRoom?: number; away: boolean; longAway?: boolean; meeting?: Meeting }
  beat: { now: Instant }
  pulse: { nextMs: number | null; spreadMs: number }
  bye: { reason: StreamEndReason }
}

export const heartbeatMs = 15_000

/** The interval of the faster heartbeat (`pulse`) during a meeting, in ms. */
export const meetingHeartbeatMs = 2_000

/**
 * How long to collect changes before sending the next patch, in ms. More clients mean a longer delay, since sending
 * each vote to every voter would take n² messages. With few clients, the delay grows with the number of `changes` in
 * the last patch, up to 50 ms.
 */
export function patchDelayMs(readers: number, changes: number): number {
  const least = Math.min(200, Math.max(10, readers / 10))
  return Math.max(least, Math.min(50, changes * least))
}

const encoder = new TextEncoder()

/** Formats a frame as a Server-Sent Event. JSON contains no line breaks, so one data line is enough. */
export function encodeFrame<N extends keyof Frames>(name: N, data: Frames[N]): Uint8Array {
  return encodeServerSentEvent(name, JSON.stringify(data), null)
}

/** Formats a Server-Sent Event with an id, from which a client can resume after reconnecting. */
export function encodeResumableFrame<N extends 'snapshot' | 'patch'>(
  name: N,
  data: Frames[N],
  version: number,
  kind: ViewKind,
): Uint8Array {
  return encodeServerSentEvent(name, JSON.stringify(data), formatStreamPosition({ version, kind }))
}

function encodeServerSentEvent(name: string, json: string, id: string | null): Uint8Array {
  // Not translated: the wire format.
  return encoder.encode(`event: ${name}\n${id === null ? '' : `id: ${id}\n`}data: ${json}\n\n`)
}
