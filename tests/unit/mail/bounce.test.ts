import { expect, it } from 'vitest'
import { bouncedMailIds, isDeadAddress, readBounce, redactSmtpResponse } from '#domains/mail/rules-bounce'
import { deliveryFailureCauseOf } from '#domains/mail/rules-delivery-failures'
import { damaged, fuzz, promptly } from '#tests/support/text/fuzz'

const report = (status: string, action = 'failed') =>
  `Reporting-MTA: dns; mail.example.org\r\n\r\nFinal-Recipient: rfc822; a@example.org\r\nAction: ${action}\r\nStatus: ${status}\r\nDiagnostic-Code: smtp; 550 no such\r\n user\r\n`

it('reads why an email came back', () => {
  expect(readBounce(report('5.1.1'))).toEqual({ status: '5.1.1', reason: '550 no such user' })
  expect(readBounce(report('4.4.1', 'delayed'))).toBeNull()
  expect(readBounce(report('2.0.0', 'delivered'))).toBeNull()
  expect(readBounce('')).toBeNull()
})

it('takes it as a failure if a server gave up, and keeps the recipients of a report apart', () => {
  expect(readBounce(report('4.4.7', 'Failed (expired)'))).toMatchObject({ status: '4.4.7' })
  expect(readBounce(`${report('5.2.2')}\r\n${report('2.0.0', 'relayed')}`)).toMatchObject({ status: '5.2.2' })
})

it.each([
  ['5.1.1', ''],
  ['5.1.2', ''],
  ['5.1.6', ''],
  ['5.1.10', ''],
  ['5.0.0', '550-5.1.1 Check the address'],
  ['5.0.0', '550 Unknown user'],
  ['5.3.0', '553 This mailbox does not exist'],
  ['5.1.1', '550 <spam.sender@example.org>: User unknown in relay recipient table'],
  ['', 'Host 10.4.2.1 said: no such user'],
])('knows that an address is dead from %s %s', (status, reason) => {
  expect(isDeadAddress({ status, reason })).toBe(true)
})

it.each([
  ...['5.0.0', '5.1.0', '5.2.1', '5.2.2', '5.2.3', '5.3.4', '5.4.4', '5.6.0', '5.7.1'].map((status) => [status, '']),
  ['5.0.0', '550 SPF check failed'],
  ['5.0.0', '550 DMARC check failed'],
  ['5.0.0', '554 Your host 10.5.1.1 is listed'],
  ['5.0.0', '550 Slow down'],
  ['5.0.0', '550 Mailbox unavailable'],
  ['5.0.0', '550 Sender verify failed: unknown user'],
  ['5.0.0', '450 User unknown, try later'],
  ['5.1.1', '550 5.7.26 Not accepted'],
  ['5.1.1', '550 Sender address rejected: User unknown'],
  ['5.1.8', '553 The address does not exist'],
  ['4.1.1', 'User unknown'],
])('does not take an address for dead from %s %s', (status = '', reason = '') => {
  expect(isDeadAddress({ status, reason })).toBe(false)
})

it('reads a field with a long run of spaces promptly', async () => {
  expect(await promptly(() => readBounce(`Action:${' '.repeat(80_000)}x\ry\n`))).toBeNull()
})

it('reads any report or SMTP response promptly, into text that the database can store', async () => {
  const pieces = ['Action: failed\n', '\n ', '5.1.', 'user ', 'exceed', 'http://', '<aaaaaaaaaaaaaaaaaaaaaaaa@']
  await fuzz(damaged([report('5.1.1'), '550 5.1.1 No such user'], pieces, 200_000), 300, (text) => {
    const bounce = readBounce(text) ?? { status: '', reason: text }
    const said = redactSmtpResponse(bounce.reason)
    expect([said.length <= 300, said.isWellFormed(), said.includes('\0')]).toEqual([true, true, false])
    expect(isDeadAddress({ ...bounce, status: '5.7.1' })).toBe(false)
    expect(deliveryFailureCauseOf({ command: 'RCPT TO', responseCode: 450, response: text })).not.toBe('dead-address')
    expect(bouncedMailIds(text).length).toBeLessThanOrEqual(20)
  })
})

it('finds the ids of our emails in a report, each once', () => {
  const id = '0b8f6c1e-2a4d-4c3b-9f1e-7d5a3c2b1a09'
  expect(bouncedMailIds(`<${id}@a.example.org> <x@example.org> <${id.toUpperCase()}@b.example.org>`)).toEqual([id])
})
