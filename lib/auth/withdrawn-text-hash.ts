import { signWithSiteKey } from './site-key.ts'

/**
 * Recognizes a text that its author took back, without keeping it. The site's key is part of the hash, so a backup
 * alone confirms no guess.
 * @param words - from `wholeItemKeyOf`
 */
export function withdrawnTextHashOf(eventId: string, words: string): string {
  return signWithSiteKey('withdrawn-text', eventId, words).subarray(0, 12).toString('base64url')
}
