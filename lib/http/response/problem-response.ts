import { type Failure, statusOfKind } from '#lib/result'

export const problemType = 'application/problem+json'

/** With `pressToken`, a doubtful request passes when it is repeated. */
type Problem = Failure & { pressToken?: string }

export function statusOf(failure: Failure): number {
  return statusOfKind[failure.kind]
}

/** Builds an RFC 9457 error body. `detail` is the message; `title` repeats it for programs that show only titles. */
export function serializeProblemJson(
  status: number,
  { code, message, fields, pressToken }: Omit<Problem, 'kind'>,
): string {
  const body = { type: 'about:blank', title: message, detail: message, status, code }
  return JSON.stringify({ ...body, fields, pressToken })
}

/** The `application/problem+json` response for a failure, with its stable `code` (rule 10) and any field errors. */
export function problemResponse(failure: Problem): Response {
  const status = statusOf(failure)
  const headers = new Headers({ 'content-type': problemType, 'cache-control': 'no-store' })
  if (failure.retryAfter !== undefined) headers.set('retry-after', String(Math.ceil(failure.retryAfter)))
  return new Response(serializeProblemJson(status, failure), { status, headers })
}
