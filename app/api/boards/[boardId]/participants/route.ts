import * as api from '#domains/board/api'
import { joinBoard } from '#domains/board/commands'
import { type Claim, clearGuestCookie, guestSetCookieHeaderOf, readClaim } from '#domains/board/context/guest-cookie'
import type { ParticipantBody } from '#domains/board/model/schema'
import { findSeatOfMeetingLink, linkMeetingRsvpToParticipant } from '#domains/events/meeting-links/meeting-links'
import { linkCookieRsvpToParticipant } from '#domains/events/rsvp/invitation'
import { seatCookieFor } from '#domains/events/rsvp/remembered-seat'
import { withEarlierAdmission } from '#lib/auth/seat-cookie'
import { actorOfCookieHeader } from '#lib/auth/session'
import { browserHashOf } from '#lib/http/browser-identity'
import { handle } from '#lib/http/handler/handle-json-route'
import {
  countWrongAdmissionCode,
  limitAdmissionCodeAttempts,
  limitBoardJoins,
  limitGuestsPerNetwork,
} from '#lib/http/rate-limits'
import { ok, type Result } from '#lib/result'

/** Joins a board: as the signed-in member, with a seat, or as a guest with a name. The last two get a cookie. */
export const POST = handle(api.joinBoard, async ({ request, params: { boardId }, body, address }) => {
  const cookies = request.headers.get('cookie')
  if (body.again) return joinAgain(await readClaim(cookies, boardId), boardId, body, address)

  // Apply the rate limit even to requests with a session cookie, because that session may have ended.
  const limited = await limitBoardJoins(address)
  if (!limited.ok) return limited

  const guests =
    (await actorOfCookieHeader(cookies)).kind === 'visitor' ? await limitGuestsPerNetwork(boardId, address) : null
  if (guests && !guests.ok) return guests

  let isNewParticipant = false
  try {
    const { joinToken, ...typed } = body
    const claim = await readClaimWithLink(cookies, boardId, joinToken)
    const joined = await joinWithLimitedGuesses(claim, boardId, typed, browserHashOf(cookies), address)
    if (!joined.ok) return joined

    const { version, participantId, guest, seatBrowser } = joined.value
    isNewParticipant = joined.value.joined === true

    const headers = new Headers({ 'cache-control': 'no-store' })
    if (claim.seat && seatBrowser) {
      headers.append('set-cookie', await seatCookieFor(boardId, { ...claim.seat, browser: seatBrowser }))
      if (claim.guest) headers.append('set-cookie', clearGuestCookie(boardId))
    } else if (guest && participantId) {
      headers.append('set-cookie', guestSetCookieHeaderOf(boardId, participantId))
      if (joinToken) await linkMeetingRsvpToParticipant(joinToken, boardId, participantId)
      else await linkCookieRsvpToParticipant(cookies, boardId, participantId)
    }
    return Response.json({ version, participantId }, { headers })
  } finally {
    if (!isNewParticipant) await guests?.value()
  }
})

/** Every open board sends this during the event. It adds no one, so it sets no cookie, and has no limit by address. */
async function joinAgain(
  claim: Claim,
  boardId: string,
  body: ParticipantBody,
  address: string,
): Promise<Response | Result<never>> {
  const joined = await joinWithLimitedGuesses(claim, boardId, body, null, address)
  if (!joined.ok) return joined

  const { version, participantId } = joined.value
  return Response.json({ version, participantId }, { headers: { 'cache-control': 'no-store' } })
}

/** The claim of the cookies. The seat of a personal link replaces the one that the browser had. */
async function readClaimWithLink(cookies: string | null, boardId: string, joinToken?: string): Promise<Claim> {
  const claim = await readClaim(cookies, boardId)
  const seat = joinToken ? await findSeatOfMeetingLink(joinToken, boardId) : null
  return seat ? { ...claim, seat: withEarlierAdmission(seat, claim.seat ?? null) } : claim
}

/** After too many wrong admission codes, tries to join without the code. That fails only for newcomers who need one. */
async function joinWithLimitedGuesses(
  claim: Claim,
  boardId: string,
  body: ParticipantBody,
  browser: string | null,
  address: string,
): ReturnType<typeof joinBoard> {
  const { code, ...withoutCode } = body
  const mayGuess = code === undefined ? ok(null) : await limitAdmissionCodeAttempts(boardId, address)

  const joined = await joinBoard(claim, boardId, mayGuess.ok ? body : withoutCode, browser)
  if (joined.ok ? joined.value.wrongCode : joined.failure.code === 'wrong-code')
    await countWrongAdmissionCode(boardId, address)

  return !joined.ok && joined.failure.code === 'code-needed' && !mayGuess.ok ? mayGuess : joined
}
