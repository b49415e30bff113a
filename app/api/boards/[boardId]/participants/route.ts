import { actorOfCookieHeader } from '#lib/auth/session'
import * as api from '#lib/board/api'
import { joinBoard } from '#lib/board/commands'
import { guestSetCookieHeaderOf, readSessionAndGuestCookies } from '#lib/board/guest-cookie'
import { linkCookieRsvpToParticipant } from '#lib/events/announcements/invitation'
import { linkMeetingRsvpToParticipant } from '#lib/events/meeting-links'
import { browserHashOf } from '#lib/http/browser-identity'
import { handle } from '#lib/http/handler/handle-json-route'
import {
  countWrongAdmissionCode,
  limitAdmissionCodeAttempts,
  limitBoardJoins,
  limitGuestsPerNetwork,
} from '#lib/http/rate-limits'
import { ok } from '#lib/result'

/** Joins a board, as a guest with a name and a cookie, or as the signed-in member. */
export const POST = handle(api.joinBoard, async ({ request, params: { boardId }, body, address }) => {
  const cookies = request.headers.get('cookie')
  // Apply the rate limit even to requests with a session cookie, because that session may have ended.
  const limited = await limitBoardJoins(address)
  if (!limited.ok) return limited
  const guests =
    (await actorOfCookieHeader(cookies)).kind === 'visitor' ? await limitGuestsPerNetwork(boardId, address) : null
  if (guests && !guests.ok) return guests
  let isNewParticipant = false
  try {
    // After too many wrong admission codes, try to join without the code. That fails only for newcomers who need a code.
    const { joinToken, ...typed } = body
    const { code, ...name } = typed
    const codes = code === undefined ? ok(null) : await limitAdmissionCodeAttempts(boardId, address)
    const claim = await readSessionAndGuestCookies(cookies, boardId)
    const joined = await joinBoard(claim, boardId, codes.ok ? typed : name, browserHashOf(cookies))
    if (!joined.ok) {
      if (joined.failure.code === 'wrong-code') await countWrongAdmissionCode(boardId, address)
      return joined.failure.code === 'code-needed' && !codes.ok ? codes : joined
    }
    const { guest, joined: isNew, ...answer } = joined.value
    isNewParticipant = isNew === true
    const headers = new Headers({ 'cache-control': 'no-store' })
    if (guest && answer.participantId) {
      headers.append('set-cookie', guestSetCookieHeaderOf(boardId, answer.participantId))
      if (joinToken) await linkMeetingRsvpToParticipant(joinToken, boardId, answer.participantId)
      else await linkCookieRsvpToParticipant(cookies, boardId, answer.participantId)
    }
    return Response.json(answer, { headers })
  } finally {
    if (!isNewParticipant) await guests?.value()
  }
})
