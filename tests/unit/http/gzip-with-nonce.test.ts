import { gunzipSync, gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { NonceText } from '#lib/http/cache/gzip-with-nonce'

const [old, fresh] = ['b2xkIG9sZCBvbGQgb2xkIQ==', 'ZnJlc2ggZnJlc2ggZnJlcw==']

it('gives the text with another nonce, plain and as gzip', async () => {
  // Parts may be empty, longer than gzip's window, or resemble a nonce.
  const word = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom(old.slice(0, 20), fresh, '<script nonce="', 'ÿ'))
  const part = fc
    .tuple(fc.array(word), fc.constantFrom(1, 1, 1, 500))
    .map(([words, times]) => words.join('').repeat(times))
  const property = fc.property(fc.array(part, { minLength: 1 }), (parts) => {
    const text = new NonceText(parts.join(old), old)
    const wanted = Buffer.from(parts.join(fresh))
    expect(text.plain(Buffer.from(fresh)).equals(wanted)).toBe(true)
    expect(gunzipSync(text.gzipped(Buffer.from(fresh))).equals(wanted)).toBe(true)
  })
  await fc.assert(property, { seed: Number(process.env.PROPERTY_SEED ?? 1) })
})

it('compresses repetitions across nonces', () => {
  const numbers = Array.from({ length: 2_000 }, (_, at) => at ** 3).join()
  const text = [numbers, numbers, numbers].join(old)
  expect(new NonceText(text, old).gzipped(Buffer.from(fresh)).length).toBeLessThan(1.1 * gzipSync(text).length)
})
