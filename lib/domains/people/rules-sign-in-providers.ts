import { personName } from '#domains/people/person/schema'
import { fail, ok, type Result } from '#lib/result'
import { emailAddress } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

/** A person's profile from a provider, not validated yet. */
export type ProviderProfile = { email?: unknown; email_verified?: unknown; name?: unknown; iss?: unknown; hd?: unknown }

export function providerUnreachableError(provider: string): ReturnType<typeof fail> {
  return fail(
    'conflict',
    'provider-down',
    t('We couldn’t reach {provider}. Try again, or use your email.', { provider }),
  )
}

/** The refusal if someone cancels at the provider, or the provider doesn't let them in. */
export function providerRefusedError(provider: string): ReturnType<typeof fail> {
  return fail(
    'conflict',
    'provider-refused',
    t('{provider} didn’t sign you in. Try again, or use your email.', { provider }),
  )
}

/** The refusal if the provider's callback doesn't match a pending sign-in of this browser. */
export function providerSignInExpiredError(provider: string): ReturnType<typeof fail> {
  const message = t('That sign-in with {provider} expired, or you started another one. Try again, or use your email.', {
    provider,
  })
  return fail('conflict', 'provider-expired', message)
}

export function providerBadResponseError(provider: string): ReturnType<typeof fail> {
  return fail(
    'conflict',
    'provider-failed',
    t('Signing in with {provider} didn’t work. Try again, or use your email.', { provider }),
  )
}

export function cookiesNeededError(): ReturnType<typeof fail> {
  const message = t(
    'Signing in needs cookies, and your browser didn’t keep ours. Allow cookies for this site, then try again.',
  )
  return fail('conflict', 'cookies-needed', message)
}

/** Validates a provider's profile. Returns the verified email address, and the name if it passes our validation. */
export function checkProviderProfile(
  profile: ProviderProfile,
  provider: string,
): Result<{ email: string; name: string | null }> {
  // Reject invisible characters first. `emailAddress` would strip them, giving an address that was never verified.
  const isPlain = typeof profile.email === 'string' && /^[\x21-\x7e]+$/.test(profile.email)
  const email = emailAddress.safeParse(isPlain ? profile.email : undefined)
  if (!email.success)
    return fail(
      'conflict',
      'no-address',
      t('{provider} didn’t share your email address. Enter it here instead.', { provider }),
    )
  // Some providers send `email_verified` as a string. If it is missing, the address counts as unverified.
  if (profile.email_verified !== true && profile.email_verified !== 'true') {
    const message = t('{provider} hasn’t verified your email address. We can email you a link instead.', { provider })
    return fail('conflict', 'unverified-address', message)
  }
  return ok({ email: email.data, name: personName.safeParse(profile.name).data ?? null })
}

const isGoogleIssuer = (issuer: unknown) => /^(?:https?:\/\/)?accounts\.google\.com\b/i.test(String(issuer))

/**
 * Whether a verified address is still this person's. The site's own issuer knows that. GitHub checked it only once, and
 * so did Google, unless `hd` says that an organization manages the account.
 */
export function provesCurrentAddress(provider: { id: string; issuer?: string }, { iss, hd }: ProviderProfile): boolean {
  const isGoogle = provider.id === 'google' || [provider.issuer, iss].some(isGoogleIssuer)

  return isGoogle ? typeof hd === 'string' && hd !== '' : provider.id === 'oidc'
}
