import { expect, it } from 'vitest'
import { toMailFailure } from '#domains/mail/rules-delivery-failures'
import { translateMailError } from '#domains/mail/stored-errors'
import { testLanguage } from '#lib/language'
import { linkToken } from '#lib/text/schemas'
import { inLanguage } from '#lib/translation/catalogs'

const errors = [
  { code: 'ECONNREFUSED' },
  { code: 'EENVELOPE', rejected: ['x'] },
  { code: 'EAUTH', responseCode: 535, command: 'AUTH PLAIN', response: '535 5.7.8 No {luck}. Unknown.' },
  { responseCode: 554, response: '554 Look at this. Bye' },
]

const noColumns = { errorCause: null, errorSetting: null, errorCommand: null, errorResponse: null }

it.each(errors)('shows a mail error from its columns, however its stored text was worded: %o', (error) => {
  for (const setting of ['MAIL_URL', 'MAIL_BROADCAST_URL'] as const) {
    const { lastError, ...columns } = toMailFailure(error, setting)
    const olderText = lastError.replace(/^\S+/, 'Older words')
    const show = () => translateMailError(olderText, { ...noColumns, ...columns })

    expect(show()).toBe(lastError)
    expect(inLanguage(testLanguage, show)).toBe(inLanguage(testLanguage, () => toMailFailure(error, setting).lastError))
  }
})

it.each([
  ['no columns', {}],
  ['a response without a cause', { errorResponse: '550 No' }],
  ['a cause of a later version', { errorCause: 'later', errorSetting: 'MAIL_URL', errorResponse: '550 No' }],
  ['a response without its reply code', { errorCause: 'unknown', errorSetting: 'MAIL_URL', errorResponse: 'No' }],
  ['neither a response nor a code', { errorCause: 'unknown', errorSetting: 'MAIL_URL' }],
])('shows the stored text of a mail error with %s', (_, columns) => {
  const stored = 'We no longer email this address. It came back. The recipient’s server said: 550 No'
  const show = () => translateMailError(stored, { ...noColumns, ...columns })

  expect(show()).toBe(stored)
  expect(inLanguage(testLanguage, show)).toBe(inLanguage(testLanguage, () => translateMailError(stored)))
})

it.each(errors)('shows a stored mail error as if it had been written in the site’s language: %o', (error) => {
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
