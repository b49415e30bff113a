import { expect, it } from 'vitest'
import { toMailFailure } from '#domains/mail/rules-delivery-failures'
import { translateMailError } from '#domains/mail/stored-errors'
import { testLanguage } from '#lib/language'
import { inLanguage } from '#lib/translation/catalogs'

const refusal = { code: 'EAUTH', command: 'AUTH PLAIN', responseCode: 535, response: '535 5.7.8 Bad credentials' }

it('names setup only for the mail server that it asks for', () => {
  expect(toMailFailure(refusal, 'MAIL_URL').lastError).toContain('sudo quorum setup')
  expect(toMailFailure(refusal, 'MAIL_BROADCAST_URL').lastError).not.toContain('setup')
})

it.each([
  toMailFailure(refusal, 'MAIL_URL').lastError,
  'The mail server didn’t accept our user name and password. Check them in MAIL_URL. Some providers want an app password. The mail server refused it with 535.',
])('translates the stored text: %s', (stored) =>
  expect(inLanguage(testLanguage, () => translateMailError(stored))).not.toMatch(/mail server|password/),
)
