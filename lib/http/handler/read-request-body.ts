import { log } from '#lib/log'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { bodyTooLargeMessage, defaultBodyLimit } from './body-limit.ts'

const unreadableBodyFailure = () =>
  fail('malformed', 'malformed-body', t('We couldn’t read that. Reload the page and try again.'))
const bodyTooLargeFailure = (limit: number) => fail('too-large', 'body-too-large', bodyTooLargeMessage(limit))

/** Reads up to `limit` bytes, counting as they arrive, so a missing or false Content-Length cannot exhaust memory. */
async function readBodyBytes(request: Request, limit: number): Promise<Result<Uint8Array>> {
  if (Number(request.headers.get('content-length') ?? 0) > limit) return bodyTooLargeFailure(limit)
  const chunks: Uint8Array[] = []
  let size = 0
  if (request.body) {
    const reader = request.body.getReader()
    for (;;) {
      const { done, value } = await reader.read().catch(handleClientDisconnect)
      if (value === undefined) {
        if (done) break
        return unreadableBodyFailure()
      }
      size += value.byteLength
      if (size > limit) {
        await reader.cancel()
        return bodyTooLargeFailure(limit)
      }
      chunks.push(value)
    }
  }
  return ok(Buffer.concat(chunks))
}

/** Handles a client that disconnected while sending. This is no error of ours, so it is only logged for debugging. */
function handleClientDisconnect(error: unknown): { done: false; value: undefined } {
  log().debug({ err: error }, 'the client disconnected while sending a body')
  return { done: false, value: undefined }
}

export function bodyKind(request: Request): 'json' | 'form' | null {
  const type = (request.headers.get('content-type') ?? '').split(';')[0]?.trim().toLowerCase()
  if (type === 'application/json') return 'json'
  return type === 'application/x-www-form-urlencoded' ? 'form' : null
}

/** Parses a body without validating it. Refuses one that is too large, not UTF-8, or not JSON. */
export async function readBody(
  request: Request,
  kind: 'json' | 'form',
  limit = defaultBodyLimit,
): Promise<Result<unknown>> {
  const bytes = await readBodyBytes(request, limit)
  if (!bytes.ok) return bytes
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes.value)
    return ok(kind === 'json' ? JSON.parse(text) : Object.fromEntries(new URLSearchParams(text)))
  } catch {
    return unreadableBodyFailure()
  }
}
