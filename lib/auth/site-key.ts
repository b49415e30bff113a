import { createHmac, timingSafeEqual } from 'node:crypto'
import { env } from '#lib/env'

/** HMAC-SHA-256 with the site key. Each part is prefixed with its length, so ("ab", "c") and ("a", "bc") differ. */
export function sign(purpose: string, ...parts: string[]): Buffer {
  const mac = createHmac('sha256', env().secret)
  for (const part of [purpose, ...parts]) mac.update(`${Buffer.byteLength(part)}:${part}`)
  return mac.digest()
}

export function isEqualInConstantTime(left: Buffer, right: Buffer): boolean {
  return left.length === right.length && timingSafeEqual(left, right)
}
