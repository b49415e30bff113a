import { awaitRequestOutcome, postJson } from '#components/board/live/board-http-requests.ts'
import type { Outcome, Refusal } from '#components/board/live/command-outbox.ts'
import type { Id } from '#domains/board/model/state'
import { paths } from '#lib/paths'

// The routes of the sign-in pages, so a board has the same code, limits and answers.

type EmailOutcome = { ok: true; request: Id } | { ok: false; refusal: Refusal }

/** @param to - where the email's link leads */
export async function requestSignInEmail(email: string, to: string): Promise<EmailOutcome> {
  let request = ''
  // The connection can also drop while the body is read.
  const answered = postSignIn({ email, to }).then(async (response) => {
    if (response.ok) request = (await response.json()).request
    return response
  })

  const outcome = await awaitRequestOutcome(answered)
  return outcome.ok ? { ok: true, request } : outcome
}

/** Over the limit on junk, the script presses once more by itself, so that no one in a meeting has to. */
async function postSignIn(body: { email: string; to: string }): Promise<Response> {
  const response = await postJson(paths.api.signIn(), body)
  if (response.status !== 429) return response

  const { pressToken } = await response
    .clone()
    .json()
    .catch(() => ({}))
  return pressToken ? postJson(paths.api.signIn(), { ...body, pressToken }) : response
}

/** `name` is needed only if the site has none for the address. */
export function sendSignInCode(attempt: { request: Id; code: string; name?: string }): Promise<Outcome> {
  return awaitRequestOutcome(postJson(paths.api.signInCode(), attempt))
}
