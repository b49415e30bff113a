import type { BoardCommand } from '#domains/board/model/schema'
import type { Id } from '#domains/board/model/state'
import type { BoardPage } from '#domains/board/queries'
import type { Earlier } from '#domains/board/view/topic-origin'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { Outcome, Refusal, SendResult } from './command-outbox.ts'

const requestTimeoutMs = 15_000

/** HTTP statuses worth a retry: timeout, rate limit, database down, or a proxy that cannot reach the server. */
const retryableStatuses = new Set([408, 425, 429, 502, 503, 504])

/** Whether the site is for members only, and this browser has no session. */
export const isMembersOnlyRefusal = ({ code }: Refusal): boolean => code === 'members-only'

/** Finds that out with the cheapest request that needs a session there. False if the server can't be reached. */
export async function fetchIsLockedOut(): Promise<boolean> {
  const outcome = await awaitRequestOutcome(requestServerTime())
  return !outcome.ok && isMembersOnlyRefusal(outcome.refusal)
}

/** Sends a command. A retry after a lost response is safe, because the command's id makes it idempotent. */
export async function sendCommand(boardId: Id, command: BoardCommand): Promise<SendResult> {
  try {
    const response = await postJson(paths.api.boardCommands(boardId), command)
    if (retryableStatuses.has(response.status)) return { kind: 'again', afterMs: retryAfterMs(response) }
    if (!response.ok) return { kind: 'refused', refusal: await readRefusalFromResponse(response) }
    const { version }: { version: number } = await response.json()
    return { kind: 'saved', version }
  } catch {
    return { kind: 'again', afterMs: null }
  }
}

/** Joins the board. `guest.id` becomes the participant's id, so a retry must send the same id. */
export function joinBoard(
  boardId: Id,
  guest: {
    id: Id
    name: string
    code?: string
    member?: true
    watching?: true
    again?: true
    merge?: true
    keepName?: true
  },
): Promise<Outcome> {
  return awaitRequestOutcome(postJson(paths.api.boardParticipants(boardId), guest))
}

/** Makes this browser forget all its people, or `only` its guest or its seat on this board. */
export async function leaveBoard(boardId: Id, only?: 'guest' | 'seat'): Promise<Outcome> {
  const outcome = await awaitRequestOutcome(postJson(paths.api.boardLeave(boardId) + (only ? `?only=${only}` : ''), {}))
  if (outcome.ok || only || !isMembersOnlyRefusal(outcome.refusal)) return outcome

  // Signing out forgets the same people, and needs no session.
  return awaitRequestOutcome(postJson(paths.api.signOut(), {}))
}

export async function awaitRequestOutcome(request: Promise<Response>): Promise<Outcome> {
  try {
    const response = await request
    return response.ok ? { ok: true } : { ok: false, refusal: await readRefusalFromResponse(response) }
  } catch {
    const message = t('We couldn’t reach the board. Check your connection and try again.')
    return { ok: false, refusal: { code: 'unreachable', message } }
  }
}

function requestServerTime(): Promise<Response> {
  return fetch(paths.api.time(), { cache: 'no-store', signal: AbortSignal.timeout(5_000) })
}

export async function fetchServerTime(): Promise<number> {
  const response = await requestServerTime()
  if (!response.ok) throw new Error(`The clock answered ${response.status}.`)

  const { now }: { now: number | string } = await response.json()
  return typeof now === 'number' ? now : Date.parse(now)
}

/** Fetches the current board, with only the data that this client may see. */
export async function fetchBoard(boardId: Id): Promise<BoardPage> {
  const response = await fetch(paths.api.board(boardId), {
    cache: 'no-store',
    signal: AbortSignal.timeout(requestTimeoutMs),
  })
  if (!response.ok) throw new Error(`The board answered ${response.status}.`)
  return response.json()
}

/** Fetches the topics that earlier boards left undiscussed, with only the data that this client may see. */
export async function fetchEarlierTopics(boardId: Id): Promise<Earlier> {
  const address = paths.api.boardEarlier(boardId)
  const response = await fetch(address, { cache: 'no-store', signal: AbortSignal.timeout(requestTimeoutMs) })
  if (!response.ok) throw new Error(`The board answered ${response.status}.`)
  return response.json()
}

export function postJson(address: string, body: unknown): Promise<Response> {
  return fetch(address, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(requestTimeoutMs),
  })
}

function retryAfterMs(response: Response): number | null {
  const seconds = Number(response.headers.get('retry-after') ?? Number.NaN)
  return Number.isFinite(seconds) ? Math.min(60, Math.max(0.5, seconds)) * 1000 : null
}

type Problem = { code?: string; title?: string; fields?: Record<string, string[]> }

/** Throws if the connection breaks off within our answer, as it would before it. A proxy's own page has no details. */
async function readRefusalFromResponse(response: Response): Promise<Refusal> {
  const problem: Problem = response.headers.get('content-type')?.includes('json') ? await response.json() : {}
  const { code = 'refused', title = t('That didn’t work. Try again.'), fields } = problem
  const message = fields ? Object.values(fields).flat().join(' ') || title : title
  return { code, message, ...(fields && { fields }) }
}
