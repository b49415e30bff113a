import type { Id } from '#domains/board/model/state'
import { readCookie, setCookie } from '#lib/auth/cookies'
import { readSeatCookie, type SeatClaim } from '#lib/auth/seat-cookie'
import { sessionIdFromCookie } from '#lib/auth/session'
import { isEqualInConstantTime, signWithSiteKey } from '#lib/auth/site-key'
import { isId, newId } from '#lib/ids'
import { daySeconds } from '#lib/time/lengths'

/**
 * Who a request claims to be, by its signed cookies: a session, a guest of this board, or a seat at its event. The first
 * of these wins. Commands check them again while the board is locked, since each may have ended.
 */
export type Claim = { sessionId: Id | null; guest: Id | null; seat?: SeatClaim }

const guestSeconds = 30 * daySeconds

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

/** Reads the claim for this board from a Cookie header. It leaves out cookies whose signature is not valid. */
export async function readClaim(header: string | null, boardId: Id): Promise<Claim> {
  const sessionId = await sessionIdFromCookie(header)
  const guest = guestIdFromCookie(header, boardId)
  const seat = readSeatCookie(header, boardId)
  if (!seat) return { sessionId, guest }

  // A guest stays themselves until they ask to be merged.
  return { sessionId, guest, seat: guest ? { ...seat, browser: null } : seat }
}

/** Tells senders apart, for rate limits. Null for a visitor, and for a seat that is not admitted. */
export function senderKeyOf({ sessionId, guest, seat }: Claim): string | null {
  return sessionId ?? guest ?? seat?.browser ?? null
}

/**
 * The name under which a board records a seat's browser. It differs between boards, so that it can't link them.
 * @param browserHash - null if the browser has no cookie that identifies it
 */
export function newSeatBrowser(boardId: Id, browserHash: string | null): string {
  return signWithSiteKey('seat-browser', boardId, browserHash ?? newId()).toString('base64url', 0, 12)
}

/** The guest that a Cookie header names for this board, if its signature is right. */
export function guestIdFromCookie(header: string | null, boardId: Id): Id | null {
  const [participantId, mac, more] = (readCookie(header, cookieNameOf(boardId)) ?? '').split('.')
  if (!participantId || !mac || more !== undefined || !isId(participantId)) return null
  return isEqualInConstantTime(macOf(boardId, participantId), Buffer.from(mac, 'base64url')) ? participantId : null
}
