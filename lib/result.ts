import { t } from '#lib/translation/t'

/** The kinds of refusal, each with one HTTP status. */
export type FailureKind =
  | 'malformed'
  | 'unauthenticated'
  | 'forbidden'
  | 'not-found'
  | 'conflict'
  | 'too-large'
  | 'unsupported'
  | 'invalid'
  | 'limited'
  | 'overloaded'

export const statusOfKind = {
  malformed: 400,
  unauthenticated: 401,
  forbidden: 403,
  'not-found': 404,
  conflict: 409,
  'too-large': 413,
  unsupported: 415,
  invalid: 422,
  limited: 429,
  overloaded: 503,
} as const satisfies Record<FailureKind, number>

/**
 * A refusal with a message for the user. `kind` sets the HTTP status, `code` is stable for programs and tests, `fields`
 * holds messages by form field, `retryAfter` is in seconds.
 */
export type Failure = {
  kind: FailureKind
  code: string
  message: string
  fields?: Record<string, string[]>
  retryAfter?: number
}

export type Result<T> = { ok: true; value: T } | { ok: false; failure: Failure }

export function ok<T>(value: T): { ok: true; value: T } {
  return { ok: true, value }
}

export function fail(
  kind: FailureKind,
  code: string,
  message: string,
  extra: Pick<Failure, 'fields' | 'retryAfter'> = {},
): { ok: false; failure: Failure } {
  return { ok: false, failure: { kind, code, message, ...extra } }
}

export function signInFirst(): { ok: false; failure: Failure } {
  return fail('unauthenticated', 'sign-in-first', t('Sign in first.'))
}

/** The refusal for someone who is not an organizer. */
export function organizersOnly(message: string): { ok: false; failure: Failure } {
  return fail('forbidden', 'organizers-only', message)
}

/** The refusal for an edit conflict. `happened` and `advice` are whole sentences. */
export function editConflict(
  happened: string,
  advice = t('Check their changes, then save again.'),
): { ok: false; failure: Failure } {
  return fail('conflict', 'edited-meanwhile', `${happened} ${advice}`)
}

export const wrongField = (field: string, message: string): { ok: false; failure: Failure } =>
  fail('invalid', 'invalid', message, { fields: { [field]: [message] } })
