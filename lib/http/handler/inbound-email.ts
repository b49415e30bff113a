import { isEqualInConstantTime, signWithSiteKey } from '#lib/auth/site-key'
import { env } from '#lib/env'
import { readFirstBytes } from '#lib/http/read-first-bytes'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { problemResponse } from '#lib/http/response/problem-response'
import { log } from '#lib/log'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** How many bytes of an inbound email are kept, far more than a reply or a bounce has. The rest is discarded. */
const maxBytes = 8 * 1024 * 1024

/** The body that a mail provider posted for an incoming email. `cut` is true if it was truncated. */
export type InboundBody = { text: string; contentType: string; cut: boolean }

/** The secret in a request: a bearer token, or the password of a URL such as https://any:secret@meet.example.org/. */
function secretOfAuthHeader(header: string | null): string {
  const [, scheme = '', value = ''] = /^(bearer|basic)\s+(\S+)$/i.exec(header ?? '') ?? []
  if (scheme.toLowerCase() !== 'basic') return value
  return Buffer.from(value, 'base64')
    .toString()
    .replace(/^[^:]*:/, '')
}

/** Checks the request's secret, then reads the body that the mail provider posted. */
async function readInboundEmailBody(request: ApiRequest): Promise<Result<InboundBody>> {
  const { mailInboundSecret } = env()
  if (!mailInboundSecret)
    return fail('not-found', 'inbound-off', t('This site takes no emails. Set MAIL_INBOUND_SECRET to change that.'))
  const mark = (secret: string) => signWithSiteKey('inbound', secret)
  const secret = secretOfAuthHeader(request.headers.get('authorization'))
  if (!isEqualInConstantTime(mark(secret), mark(mailInboundSecret))) {
    if (secret) log().warn('the inbound hook got a wrong secret')
    return fail('unauthenticated', 'wrong-secret', t('Send the secret in MAIL_INBOUND_SECRET as a bearer token.'))
  }

  const bytes = await readFirstBytes(request.body, maxBytes + 1, 'discard').catch(() => null)
  if (!bytes)
    return fail(
      'malformed',
      'malformed-body',
      t('The connection ended before the whole email was here. Send it again.'),
    )

  const text = new TextDecoder().decode(bytes.subarray(0, maxBytes))
  return ok({ text, contentType: request.headers.get('content-type') ?? '', cut: bytes.length > maxBytes })
}

/** Authenticates a request to the webhook for inbound email, and passes its body to `receive`. */
export async function handleInboundEmail<T>(
  request: ApiRequest,
  receive: (body: InboundBody) => Promise<Result<T>>,
): Promise<Result<{ done: T }> | Response> {
  const body = await readInboundEmailBody(request)
  const received = body.ok ? await receive(body.value) : body
  if (received.ok) return ok({ done: received.value })
  const refusal = problemResponse(received.failure)
  // Amazon SNS sends its password only after a 401 with a WWW-Authenticate header.
  // Not translated: a header.
  if (refusal.status === 401) refusal.headers.set('www-authenticate', 'Basic realm="Inbound email"')
  return refusal
}
