/**
 * Reads the start of a body, counting as it arrives, so that a large one cannot exhaust memory.
 * @param rest - whether to cancel the stream at the limit, or to let the sender finish and discard what follows
 */
export async function readFirstBytes(
  body: AsyncIterable<Uint8Array> | Iterable<Uint8Array> | null,
  limit: number,
  rest: 'cancel' | 'discard' = 'cancel',
): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of body ?? []) {
    if (size < limit) chunks.push(chunk)
    size += chunk.byteLength
    if (size >= limit && rest === 'cancel') break
  }
  return Buffer.concat(chunks, Math.min(size, limit))
}
