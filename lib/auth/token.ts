import { isId } from '#lib/ids'
import { isEqualInConstantTime, signWithSiteKey } from './site-key.ts'

/** Each token has exactly one purpose (rule 5). An `rsvp` link manages one RSVP; others perform a single action. */
type TokenPurpose =
  | 'rsvp'
  | 'invitation'
  | 'join'
  | 'future-events'
  | 'undo-series'
  | 'rejoin-series'
  | 'still-meeting'
  | 'sign-in'
  | 'address-from'
  | 'address-to'
  | 'offer'
  | 'subscribe'
  | 'unsubscribe'
  | 'reminders'
  | 'feedback'
  | 'notes-request'
  | 'shared-notes'
  | 'calendar'
  | 'one-more-press'

/** The values that a token's signature covers, besides its id and expiry. Raising `generation` revokes old tokens. */
export type TokenScope = {
  purpose: TokenPurpose
  subject: string
  generation: number
  /** Whoever has the link can take part as its guest. Set it only for a link that comes with that warning. */
  givesSeat?: boolean
}

/** A parsed token whose signature and expiry have not been verified yet. `checkToken` verifies them. */
export type UncheckedToken = { id: string; expiresAt: Date; mac: Buffer }

/** The expiry of a link that works until it is revoked. */
export const neverExpires = new Date('2200-01-01T00:00:00Z')

const seconds = (date: Date) => Math.floor(date.getTime() / 1000)

function macOf(id: string, expiry: number, { purpose, subject, generation, givesSeat }: TokenScope): Buffer {
  const parts = [id, subject, String(generation), String(expiry), ...(givesSeat ? ['seat'] : [])]
  return signWithSiteKey(`token:${purpose}`, ...parts).subarray(0, 24)
}

function isSignedFor(token: UncheckedToken, scope: TokenScope): boolean {
  return isEqualInConstantTime(macOf(token.id, seconds(token.expiresAt), scope), token.mac)
}

/**
 * A suffix that makes every token end in a letter, because email programs leave a trailing "-" or "_" out of a link.
 * Base64 decoding ignores the suffix. Older tokens don't have it.
 */
const tokenSuffix = 'A'

/** Makes a token from an id, an expiry time and their HMAC signature, so that nothing secret has to be stored. */
export function makeToken(id: string, expiresAt: Date, scope: TokenScope): string {
  const expiry = seconds(expiresAt)
  return `${id}.${expiry.toString(36)}.${macOf(id, expiry, scope).toString('base64url')}${tokenSuffix}`
}

export function readToken(text: string): UncheckedToken | null {
  const [id, expiry, mac, more] = text.split('.')
  if (!id || !expiry || !mac || more !== undefined || !isId(id) || !/^[0-9a-z]{1,8}$/.test(expiry)) return null
  return { id, expiresAt: new Date(parseInt(expiry, 36) * 1000), mac: Buffer.from(mac, 'base64url') }
}

/** Checks that a token was signed for this scope, with or without the seat, and then that it has not expired. */
export function checkToken(token: UncheckedToken, scope: TokenScope, now: Date): 'good' | 'expired' | 'bad' {
  if (!tokenGivesSeat(token, scope) && !isSignedFor(token, { ...scope, givesSeat: false })) return 'bad'
  return now < token.expiresAt ? 'good' : 'expired'
}

/** Whether a token was signed with `givesSeat`. Links from 0.5.0 and earlier were not, since they had no warning. */
export function tokenGivesSeat(token: UncheckedToken, scope: TokenScope): boolean {
  return isSignedFor(token, { ...scope, givesSeat: true })
}
