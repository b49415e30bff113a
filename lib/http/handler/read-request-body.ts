import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { log } from '#lib/log'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { bodyTooLargeMessage, defaultBodyLimit } from './body-limit.ts'

const unreadableBodyFailure = () =>
  fail('malformed', 'malformed-body', t('We couldn’t read that. Reload the page and try again.'))
const bodyTooLargeFailure = (limit: number) => fail('too-large', 'body-too-large', bodyTooLargeMessage(limit))

/** Reads up to `limit` bytes, counting as they arrive, so a missing or false Content-Length cannot exhaust memory. */
async function readBodyBytes(request: ApiRequest, limit: number): Promise<Result<Uint8Array>> {
  if (Number(request.headers.get('content-length') ?? 0) > limit) return bodyTooLargeFailure(limit)
  const chunks: Uint8Array[] = []
  let size = 0

  try {
    for await (const chunk of request.body ?? []) {
      size += chunk.byteLength
      if (size > limit) return bodyTooLargeFailure(limit)
      chunks.push(chunk)
    }
  } catch (error) {
    // This is no error of ours, so it is only logged for debugging.
    log().debug({ err: error }, 'the client disconnected while sending a body')
    return unreadableBodyFailure()
  }

  return ok(Buffer.concat(chunks))
}

export function bodyKind(request: ApiRequest): 'json' | 'form' | null {
  const type = (request.headers.get('content-type') ?? '').split(';')[0]?.trim().toLowerCase()
  if (type === 'application/json') return 'json'
  return type === 'application/x-www-form-urlencoded' ? 'form' : null
}

/** Parses a body without validating it. Refuses one that is too large, not UTF-8, or not JSON. */
export async function readBody(
  request: ApiRequest,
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
