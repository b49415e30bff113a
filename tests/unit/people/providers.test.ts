import { expect, it } from 'vitest'
import { checkProviderProfile, provesCurrentAddress } from '#domains/people/rules-sign-in-providers'

const checked = (profile: object) => {
  const result = checkProviderProfile(profile, 'Example ID')
  return result.ok ? result.value : result.failure.code
}
const email = 'ana@example.org'

it.each([
  [
    { email, email_verified: true, name: 'Ana' },
    { email, name: 'Ana' },
  ],
  [
    { email: 'Ana@Example.ORG', email_verified: 'true' },
    { email, name: null },
  ],
  [
    { email, email_verified: true, name: 'x'.repeat(61) },
    { email, name: null },
  ],
  [{ email, email_verified: false }, 'unverified-address'],
  [{ email, email_verified: 'false' }, 'unverified-address'],
  [{ email, email_verified: 1 }, 'unverified-address'],
  [{ email }, 'unverified-address'],
  [{ email_verified: true }, 'no-address'],
  [{ email: 'ana', email_verified: true }, 'no-address'],
  [{ email: ['ana@example.org'], email_verified: true }, 'no-address'],
  [{ email: 'a\u00ADna@example.org', email_verified: true }, 'no-address'],
  [{ email: ' ana@example.org', email_verified: true }, 'no-address'],
])('checks %j', (profile, expected) => {
  expect(checked(profile)).toEqual(expected)
})

it.each([
  [{ id: 'oidc', issuer: 'https://login.example.org' }, {}, true],
  [{ id: 'github' }, { hd: 'example.org' }, false],
  [{ id: 'google' }, {}, false],
  [{ id: 'google' }, { hd: '' }, false],
  [{ id: 'google' }, { hd: 'example.org' }, true],
  [{ id: 'oidc', issuer: 'https://accounts.google.com' }, {}, false],
  [{ id: 'oidc', issuer: 'https://Accounts.Google.com:443/' }, {}, false],
  [{ id: 'oidc', issuer: 'https://login.example.org' }, { iss: 'accounts.google.com' }, false],
  [{ id: 'oidc', issuer: 'https://accounts.google.com' }, { hd: 'example.org' }, true],
])('knows whether %j with %j proves that an address is still theirs', (provider, profile, expected) => {
  expect(provesCurrentAddress(provider, profile)).toBe(expected)
})
