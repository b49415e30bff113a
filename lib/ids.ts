/** A random UUID (version 4, RFC 9562). Also works in browsers on plain http. */
export function newId(): string {
  return idFromBytes(crypto.getRandomValues(new Uint8Array(16)))
}

/** Makes a UUID of version 4 from the first 16 bytes, which must be unpredictable. */
export function idFromBytes(source: Uint8Array): string {
  const bytes = Uint8Array.from(source.subarray(0, 16))
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`
}

/** Accepts only canonical UUIDs. Check this before querying a uuid column, which rejects other text. */
export function isId(text: string): boolean {
  return /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i.test(text)
}

/** Digits and capitals that neither look nor sound alike: Crockford's base 32 without 0 and 1. */
export const codeAlphabet = '23456789ABCDEFGHJKMNPQRSTVWXYZ'

/** Six characters that are easy to read aloud or copy. Their 29 bits are enough for a URL, but not for a secret. */
export function newShortCode(): string {
  // Use only bytes below 240, a multiple of the alphabet's 30 characters, so that all characters are equally likely.
  const unbiased: number[] = []
  while (unbiased.length < 6) unbiased.push(...crypto.getRandomValues(new Uint8Array(12)).filter((byte) => byte < 240))
  return unbiased
    .slice(0, 6)
    .map((byte) => codeAlphabet[byte % codeAlphabet.length])
    .join('')
}
