import type pg from 'pg'
import { RateLimiterPostgres, RateLimiterRes } from 'rate-limiter-flexible'
import type { Actor } from '#lib/auth/actor'
import { signWithSiteKey } from '#lib/auth/site-key'
import { newPool } from '#lib/db/connection'
import { poolSizesOf } from '#lib/db/pool-sizes'
import { env } from '#lib/env'
import { fail, ok, type Result } from '#lib/result'
import { singleton } from '#lib/singleton'
import { daySeconds, hourSeconds, minuteSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { rateLimitKeyOf } from './client-address.ts'

type Limiters = { pool: pg.Pool; of: Record<Limit, RateLimiterPostgres> }

const openLimiters = singleton<Limiters>('rate-limiters')

/**
 * How many requests each rate limit allows per hour. They are counted in the database, so that all processes share
 * them. Limits per IP address allow for 500 people on one Wi-Fi. Limits per person or RSVP link are too high to reach
 * by hand.
 */
const requestsPerWindow = {
  mail: 600,
  join: 1_500,
  draft: 3_000,
  report: 60,
  provider: 1_500,
  act: 1_200,
  token: 3_600,
  upload: 60,
  copy: 60,
  fetch: 120,
  link: 300,
  guests: 600,
  codes: 100,
}
type Limit = keyof typeof requestsPerWindow
/**
 * The rate-limit windows that aren't an hour long, in seconds. Guests who join a board count for a day, because they
 * keep their place and a board can fill up (lib/domains/board/rules/limits.ts). Wrong admission codes count for only five minutes,
 * so that one guesser doesn't lock out a whole Wi-Fi for long. That still allows too few guesses to find a code.
 */
const windowSeconds: Partial<Record<Limit, number>> = { guests: daySeconds, codes: 5 * minuteSeconds }

function limiters(): Limiters {
  if (!openLimiters.value) {
    // Connect directly: the rate-limiter library's named prepared statements don't work through a transaction pooler.
    const pool = newPool(env().directUrl, 'quorum-limits', poolSizesOf(env().databaseConnections).rateLimits)
    const make = (keyPrefix: Limit) =>
      new RateLimiterPostgres({
        storeClient: pool,
        tableName: 'RateLimit',
        tableCreated: true,
        keyPrefix,
        points: requestsPerWindow[keyPrefix],
        duration: windowSeconds[keyPrefix] ?? hourSeconds,
        clearExpiredByTimeout: false,
      })
    const names = Object.keys(requestsPerWindow) as Limit[]
    const of = Object.fromEntries(names.map((name) => [name, make(name)])) as Limiters['of']
    openLimiters.value = { pool, of }
  }
  return openLimiters.value
}

/** The key of a rate-limit counter. It is an HMAC, so that no one can be identified without the site's secret. */
const counterKeyOf = (purpose: string, who: string) => signWithSiteKey(purpose, who).toString('base64url')

async function consumeRateLimit(limit: Limit, key: string, message: string): Promise<Result<null>> {
  try {
    await limiters().of[limit].consume(key)
    return ok(null)
  } catch (refused) {
    if (!(refused instanceof RateLimiterRes)) throw refused
    return tooManyRequests(refused, message)
  }
}

function tooManyRequests({ msBeforeNext }: RateLimiterRes, message: string): Result<never> {
  return fail('limited', 'too-many', message, { retryAfter: Math.max(1, Math.ceil(msBeforeNext / 1000)) })
}

/**
 * Counts a request against an IP address's limit. Each limit hashes the address differently, so the stored counters
 * don't reveal that an anonymous conduct report and a request to join a board came from the same address.
 */
function consumeRateLimitByIp(limit: Limit, address: string): Promise<Result<null>> {
  const key = counterKeyOf(`client-address ${limit}`, rateLimitKeyOf(address))
  return consumeRateLimit(limit, key, t('Too many requests from your network. Wait a few minutes, then try again.'))
}

function consumeRateLimitById(limit: Limit, id: string): Promise<Result<null>> {
  return consumeRateLimit(
    limit,
    // Not translated: a key.
    counterKeyOf(`limited ${limit}`, id),
    t('You’ve done that too many times this hour. Try again later.'),
  )
}

export function limitEmailRequests(address: string): Promise<Result<null>> {
  return consumeRateLimitByIp('mail', address)
}

export function limitBoardJoins(address: string): Promise<Result<null>> {
  return consumeRateLimitByIp('join', address)
}

/** Keeps guests from one IP address from filling a board. Returns a function to undo the count if the join fails. */
export async function limitGuestsPerNetwork(boardId: string, address: string): Promise<Result<() => Promise<void>>> {
  const key = counterKeyOf('guests-address', `${boardId} ${rateLimitKeyOf(address)}`)
  const free = async () => {
    await limiters().of.guests.reward(key)
  }
  const message = t('Too many guests have joined this board from your network. Sign in to join.')
  const taken = await consumeRateLimit('guests', key, message)
  if (taken.ok) return ok(free)
  await free()
  return taken
}

const wrongCodesKeyOf = (boardId: string, address: string) =>
  counterKeyOf('codes-address', `${boardId} ${rateLimitKeyOf(address)}`)

/** Refuses further admission codes for this board after too many wrong ones from this IP address. */
export async function limitAdmissionCodeAttempts(boardId: string, address: string): Promise<Result<null>> {
  const tried = await limiters().of.codes.get(wrongCodesKeyOf(boardId, address))
  if (!tried || tried.consumedPoints < requestsPerWindow.codes) return ok(null)
  return tooManyRequests(tried, t('Too many wrong codes from your network. Wait a few minutes, then try again.'))
}

export async function countWrongAdmissionCode(boardId: string, address: string): Promise<void> {
  await limiters().of.codes.penalty(wrongCodesKeyOf(boardId, address))
}

export function limitConductReports(address: string): Promise<Result<null>> {
  return consumeRateLimitByIp('report', address)
}

export function limitProviderSignIns(address: string): Promise<Result<null>> {
  return consumeRateLimitByIp('provider', address)
}

export function limitRejectedFormSaves(address: string): Promise<Result<null>> {
  return consumeRateLimitByIp('draft', address)
}

export function limitServerActions(personId: string): Promise<Result<null>> {
  return consumeRateLimitById('act', personId)
}

export function limitApiRequestsPerToken(tokenId: string): Promise<Result<null>> {
  return consumeRateLimitById('token', tokenId)
}

export function limitUploads(personId: string): Promise<Result<null>> {
  return consumeRateLimitById('upload', personId)
}

/** Limits how often one person can download exports, which are expensive to build. */
export async function limitDataExports(actor: Actor): Promise<Result<null>> {
  return actor.kind === 'member' ? consumeRateLimitById('copy', actor.id) : ok(null)
}

export function limitExternalFetches(personId: string): Promise<Result<null>> {
  return consumeRateLimitById('fetch', personId)
}

export function limitRsvpLinkActions(rsvpId: string): Promise<Result<null>> {
  return consumeRateLimitById('link', rsvpId)
}

export async function closeRateLimiters(): Promise<void> {
  await openLimiters.value?.pool.end()
  openLimiters.value = undefined
}
