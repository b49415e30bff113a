import { constants, crc32, deflateRawSync } from 'node:zlib'

// Gzips a cached page, which needs a new CSP nonce in each response. Compressing the whole page each time would cost
// more than the rest of the request. So the parts between the nonces are compressed once, and each response inserts its
// nonce between them as uncompressed blocks (RFC 1951 and 1952).

const gzipHeader = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff])
const lastBlock = Buffer.from([3, 0])
/** A byte that UTF-8 never has. It masks the nonce in zlib's dictionary, so no compressed part refers to the nonce. */
const placeholderByte = 0xff

/** A text in which a nonce can be replaced with another of the same length. */
export class NonceText {
  readonly #parts: Buffer[]
  readonly #deflated: Buffer[] = []

  constructor(text: string, nonce: string) {
    this.#parts = text.split(nonce).map((part) => Buffer.from(part))
    const blanked = this.plain(Buffer.alloc(nonce.length, placeholderByte))
    let at = 0
    for (const part of this.#parts) {
      const dictionary = blanked.subarray(Math.max(0, at - 2 ** constants.Z_MAX_WINDOWBITS), at)
      // Copy the result, so that zlib's larger buffer can be freed.
      this.#deflated.push(Buffer.from(deflateRawSync(part, { dictionary, finishFlush: constants.Z_SYNC_FLUSH })))
      at += part.length + nonce.length
    }
  }

  plain(nonce: Buffer): Buffer {
    return Buffer.concat(interleave(this.#parts, nonce))
  }

  gzipped(nonce: Buffer): Buffer {
    const stored = Buffer.concat([Buffer.alloc(5), nonce])
    stored.writeUInt16LE(nonce.length, 1)
    stored.writeUInt16LE(0xffff - nonce.length, 3)
    // Skip empty buffers, because `crc32` can reset the running checksum when it gets one.
    const pieces = interleave(this.#parts, nonce).filter(({ length }) => length > 0)
    const checksum = pieces.reduce((sum, piece) => crc32(piece, sum), 0)
    const size = pieces.reduce((sum, { length }) => sum + length, 0)
    const trailer = Buffer.alloc(8)
    trailer.writeUInt32LE(checksum)
    trailer.writeUInt32LE(size, 4)
    return Buffer.concat([gzipHeader, ...interleave(this.#deflated, stored), lastBlock, trailer])
  }
}

const interleave = (parts: Buffer[], between: Buffer) =>
  parts.flatMap((part, at) => (at === 0 ? [part] : [between, part]))
