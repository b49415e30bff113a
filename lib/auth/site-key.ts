import { createHmac, timingSafeEqual } from 'node:crypto'
import { env } from '#lib/env'

/**
 * Signs the parts with the site's secret key (HMAC-SHA-256). Each part is prefixed with its length, so that ("ab", "c")
 * and ("a", "bc") get different signatures.
 */
export function signWithSiteKey(purpose: string, ...parts: string[]): Buffer {
  const mac = createHmac('sha256', env().secret)
  for (const part of [purpose, ...parts]) mac.update(`${Buffer.byteLength(part)}:${part}`)
  return mac.digest()
}

export function isEqualInConstantTime(left: Buffer, right: Buffer): boolean {
  return left.length === right.length && timingSafeEqual(left, right)
}
