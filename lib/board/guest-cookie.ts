import { sessionIdFromCookie } from '#lib/auth/session'
import { isEqualInConstantTime, signWithSiteKey } from '#lib/auth/site-key'
import type { Id } from '#lib/board/model/state'
import { readCookie, setCookie } from '#lib/http/cookies'
import { isId } from '#lib/ids'

/**
 * Who a request claims to be, by its signed cookies: a session, a guest of this board, or both. Commands check both
 * again while the board is locked, since the session may have ended or the guest may have been removed.
 */
export type Claim = { sessionId: Id | null; guest: Id | null }

const guestSeconds = 30 * 86_400

const cookieNameOf = (boardId: Id) => `guest-${boardId}`
const macOf = (boardId: Id, participantId: Id) => signWithSiteKey('board-guest', boardId, participantId).subarray(0, 24)

/** The Set-Cookie header for a guest. There is one cookie per board, since a guest belongs to one board. */
export function guestSetCookieHeaderOf(boardId: Id, participantId: Id): string {
  const value = `${participantId}.${macOf(boardId, participantId).toString('base64url')}`
  return setCookie(cookieNameOf(boardId), value, guestSeconds)
}

export function clearGuestCookie(boardId: Id): string {
  return setCookie(cookieNameOf(boardId), '', 0)
}

/** Reads the session and this board's guest from a Cookie header. Each is null unless its signature is valid. */
export async function readSessionAndGuestCookies(header: string | null, boardId: Id): Promise<Claim> {
  return { sessionId: await sessionIdFromCookie(header), guest: guestIdFromCookie(header, boardId) }
}

/** The guest that a Cookie header names for this board, if its signature is right. */
export function guestIdFromCookie(header: string | null, boardId: Id): Id | null {
  const [participantId, mac, more] = (readCookie(header, cookieNameOf(boardId)) ?? '').split('.')
  if (!participantId || !mac || more !== undefined || !isId(participantId)) return null
  return isEqualInConstantTime(macOf(boardId, participantId), Buffer.from(mac, 'base64url')) ? participantId : null
}
