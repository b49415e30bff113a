import { daySeconds } from '#lib/time/lengths'
import { cookieName, readCookie, setCookie } from './cookies.ts'
import { isEqualInConstantTime, signWithSiteKey } from './site-key.ts'

/**
 * The RSVP whose link a browser has opened. The signature doesn't say that the seat still exists, so every use checks
 * the RSVP's state and `generation`.
 */
export type SeatClaim = {
  rsvpId: string
  generation: number
  /** False if the browser got the seat from an invitation, which opens neither the call nor the door. */
  opensCall: boolean
  /** Names the browser once a press has admitted it to the board. Null until then, since mail scanners open links too. */
  browser: string | null
}

const macOf = (eventId: string, fields: string) => signWithSiteKey('seat-cookie', eventId, fields).subarray(0, 24)

/**
 * The Set-Cookie line for a seat. A browser has one for each event, until 30 days after it: a hundred of them would make
 * its requests too large. The name `seat-…` is taken by the cookie of invitations.
 */
export function makeSeatCookie({ id, endsAt }: { id: string; endsAt: Date }, seat: SeatClaim): string {
  const fields = [seat.rsvpId, seat.generation, Number(seat.opensCall), seat.browser ?? ''].join('.')
  const seconds = (endsAt.getTime() - Date.now()) / 1000 + 30 * daySeconds
  return setCookie(`rsvp-${id}`, `${fields}~${macOf(id, fields).toString('base64url')}`, seconds)
}

/** The seat that a Cookie header names for this event, if its signature is right. */
export function readSeatCookie(header: string | null, eventId: string): SeatClaim | null {
  const [fields, mac] = (readCookie(header, `rsvp-${eventId}`) ?? '').split('~')
  if (!fields || !mac || !isEqualInConstantTime(macOf(eventId, fields), Buffer.from(mac, 'base64url'))) return null

  const [rsvpId = '', generation, opensCall, browser] = fields.split('.')
  return { rsvpId, generation: Number(generation), opensCall: opensCall === '1', browser: browser || null }
}

export function hasSeatCookie(header: string | null): boolean {
  return header?.includes(cookieName('rsvp-')) ?? false
}

/** The seat of a link that was just used. A browser that has this seat already stays admitted. */
export function withEarlierAdmission(seat: SeatClaim, earlier: SeatClaim | null): SeatClaim {
  const isSame = earlier?.rsvpId === seat.rsvpId && earlier.generation === seat.generation
  return isSame ? { ...earlier, opensCall: earlier.opensCall || seat.opensCall } : seat
}
