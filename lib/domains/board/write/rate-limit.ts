import { RateLimiterMemory, RateLimiterRes } from 'rate-limiter-flexible'
import { senderKeyOf } from '#domains/board/context/guest-cookie'
import type { Id } from '#domains/board/model/state'
import { rateLimitKeyOf } from '#lib/http/client-address'
import { fail, ok, type Result } from '#lib/result'
import { hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import type { BoardRequest } from './board-change-request.ts'

/** The most commands from one participant in 5 seconds, far more than a person can click. */
const burst = { points: 500, duration: 5 }
/** The hourly limit for one participant, since each accepted command is stored permanently. */
const hour = { points: 2_000, duration: hourSeconds }
/** A shared limit for all guests of a board, since one person can join under many names. 500 voters stay far below it. */
const guests = { points: 20_000, duration: 600 }
/** The limit for the guests of one IP address, so that they cannot use up the limit of all guests. */
const guestsPerAddress = { points: 10_000, duration: 600 }

/** Limits how fast participants may send commands to this process. Counts by their signed cookie. */
export class CommandRateLimiter {
  readonly #burst = new RateLimiterMemory(burst)
  readonly #hour = new RateLimiterMemory(hour)
  readonly #guests = new RateLimiterMemory(guests)
  readonly #guestsPerAddress = new RateLimiterMemory(guestsPerAddress)

  /**
   * Counts a request, or refuses it. Retries of accepted commands (`isRetry`) are counted separately, so that a client
   * over its limit still gets its answers. A first join is limited by IP address (lib/http/rate-limits.ts).
   */
  async admit(boardId: Id, request: BoardRequest, isRetry: boolean): Promise<Result<null>> {
    if (request.type === 'due' || request.type === 'claim') return ok(null)
    const who = senderKeyOf(request.claim)
    // A visitor can only join, which is limited by IP address.
    if (who === null) return ok(null)
    const key = `${boardId} ${who}`
    const atOnce = await consumeRateLimitOrRefuse(
      this.#burst,
      `${key} ${isRetry ? 'again' : 'new'}`,
      t('That was a lot at once. Please wait a moment.'),
    )
    if (!atOnce.ok || isRetry) return atOnce
    const spread = await consumeRateLimitOrRefuse(
      this.#hour,
      key,
      t('That was a lot in one hour. Please wait a while.'),
    )
    if (!spread.ok || request.claim.sessionId !== null) return spread
    // Joins must not use up the guests' votes. One with `again` has no limit by address, and is stored only once.
    if (request.type === 'join') return spread

    const message = t('Guests have sent a lot to this board. Sign in to go on, or wait a few minutes.')
    const { from } = request
    const near =
      from === undefined
        ? spread
        : await consumeRateLimitOrRefuse(this.#guestsPerAddress, `${boardId} ${rateLimitKeyOf(from)}`, message)
    return near.ok ? consumeRateLimitOrRefuse(this.#guests, boardId, message) : near
  }
}

async function consumeRateLimitOrRefuse(
  limiter: RateLimiterMemory,
  key: string,
  message: string,
): Promise<Result<null>> {
  try {
    await limiter.consume(key)
    return ok(null)
  } catch (refused) {
    if (!(refused instanceof RateLimiterRes)) throw refused
    const retryAfter = Math.max(1, Math.ceil(refused.msBeforeNext / 1000))
    return fail('limited', 'too-fast', message, { retryAfter })
  }
}
