import { readFirstBytes } from '#lib/http/read-first-bytes'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { log } from '#lib/log'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { bodyTooLargeMessage, defaultBodyLimit } from './body-limit.ts'

const unreadableBodyFailure = () =>
  fail('malformed', 'malformed-body', t('We couldn’t read that. Reload the page and try again.'))
const bodyTooLargeFailure = (limit: number) => fail('too-large', 'body-too-large', bodyTooLargeMessage(limit))

/** Refuses more than `limit` bytes, also if Content-Length is missing or false. */
async function readBodyBytes(request: ApiRequest, limit: number): Promise<Result<Uint8Array>> {
  if (Number(request.headers.get('content-length') ?? 0) > limit) return bodyTooLargeFailure(limit)

  try {
    const bytes = await readFirstBytes(request.body, limit + 1)
    return bytes.length > limit ? bodyTooLargeFailure(limit) : ok(bytes)
  } catch (error) {
    // This is no error of ours, so it is only logged for debugging.
    log().debug({ err: error }, 'the client disconnected while sending a body')
    return unreadableBodyFailure()
  }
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
