import type { TokenScope } from '#lib/auth/token'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** How many minutes a sign-in email is valid, and how many wrong codes end a sign-in request. Also for an RSVP's code. */
export const signInMinutes = 10
export const signInTries = 5

export type SignInState = { endedAt: Date | null; expiresAt: Date; tries: number }

export function personBlockedError(): ReturnType<typeof fail> {
  return fail('forbidden', 'removed', t('This email address has been blocked from this site.'))
}

export function noSuchPerson(): ReturnType<typeof fail> {
  return fail('not-found', 'no-such-person', t('We can’t find that person.'))
}

export function isSignInRequestOpen(request: SignInState, now: Date): boolean {
  return request.endedAt === null && now < request.expiresAt && request.tries < signInTries
}

export function wrongCodeError(left: number): ReturnType<typeof fail> {
  const message = t(
    'That’s not the right code. {left, plural, one {# try left.} other {# tries left.}} Use the newest email’s code, or any email’s link.',
    { left },
  )
  return fail('invalid', 'wrong-code', message, { fields: { code: [message] } })
}

export function signInRequestEndedError(): { ok: false; failure: { kind: 'conflict'; code: string; message: string } } {
  return {
    ok: false,
    failure: {
      kind: 'conflict',
      code: 'sign-in-ended',
      message: t('This code or link no longer works. Get a new one.'),
    },
  }
}

export function nameRequiredError(): ReturnType<typeof fail> {
  const message = t('You’re new here. What name should others see?')
  return fail('invalid', 'name-needed', message, { fields: { name: [message] } })
}

/** Refuses to demote the last organizer. */
export function checkRoleChange(
  organizerIds: readonly string[],
  change: { personId: string; role: 'member' | 'organizer' },
): Result<null> {
  if (change.role === 'member' && organizerIds.every((id) => id === change.personId) && organizerIds.length > 0)
    return fail('conflict', 'last-organizer', t('Someone has to run this site. Make someone else an organizer first.'))
  return ok(null)
}

export function signInTokenScope(request: { email: string }): TokenScope {
  return { purpose: 'sign-in', subject: request.email, generation: 0 }
}
