import { expect, it } from 'vitest'
import { testLanguage } from '#lib/language'
import { toMailFailure } from '#lib/mail/rules-delivery-failures'
import { translateMailError } from '#lib/mail/stored-errors'
import { linkToken } from '#lib/text'
import { inLanguage } from '#lib/translation/catalogs'

it.each([
  { code: 'ECONNREFUSED' },
  { code: 'EENVELOPE', rejected: ['x'] },
  { code: 'EAUTH', responseCode: 535, command: 'AUTH PLAIN', response: '535 5.7.8 No {luck}. Unknown.' },
  { responseCode: 554, response: '554 Look at this. Bye' },
])('shows a stored mail error as if it had been written in the site’s language: %o', (error) => {
  for (const setting of ['MAIL_URL', 'MAIL_BROADCAST_URL'] as const) {
    const write = () => toMailFailure(error, setting).lastError
    const stored = write()
    const shown = inLanguage(testLanguage, () => translateMailError(stored))
    expect(shown).toBe(inLanguage(testLanguage, write))
    expect(shown).not.toBe(stored)
    expect(translateMailError(stored)).toBe(stored)
  }
})

it('shows an unknown error as it is', () => {
  expect(inLanguage(testLanguage, () => translateMailError('socket hang up'))).toBe('socket hang up')
})

it('replaces Zod’s own messages only on a translated site', () => {
  for (const input of [undefined, 1, 'x'.repeat(201)]) {
    const message = () => linkToken.safeParse(input).error?.issues[0]?.message
    expect(inLanguage(testLanguage, message)).toMatch(/^[^a-zA-Z]+$/)
    expect(message()).toMatch(/^(?:Invalid input|Too big): /)
  }
})
