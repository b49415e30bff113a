import { expect, it } from 'vitest'
import { senderDnsRecords } from '#domains/mail/rules'
import { deliveryFailureCauseOf, isPermanentFailure } from '#domains/mail/rules-delivery-failures'

it.each([
  ['DATA', '550 You have reached your daily email sending quota.', 'quota', false],
  ['DATA', '550 Too many requests. You can only make 2 requests per second.', 'quota', false],
  ['DATA', '554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException', 'quota', false],
  ['DATA', '554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException', 'quota', false],
  ['DATA', '554 Message rejected: Email address is not verified.', 'sender', false],
  ['DATA', '554 Access denied: User is not authorized to perform ses:SendRawEmail', 'sender', false],
  ['DATA', '550 5.1.1 No such user', 'unknown', false],
  ['DATA', '554 No', 'unknown', false],
  ['DATA', '552 5.3.4 Message size exceeds the limit', 'message', true],
  ['EHLO', '421 4.7.0 Try again later, closing connection. (EHLO)', 'greeting', false],
  ['HELO', '501 5.5.4 Invalid domain name', 'greeting', false],
  ['RCPT TO', '504 5.5.2 <meet>: Helo command rejected: need fully-qualified hostname', 'greeting', false],
  ['RCPT TO', '550 5.7.1 <meet.example.org>: Helo command rejected: Host not found', 'greeting', false],
  ['RCPT TO', '550 Slow down', 'unknown', false],
  ['RCPT TO', '550 Your mailbox has used its hourly sending quota', 'quota', false],
  ['RCPT TO', '550 5.1.0 Sender address rejected: User unknown', 'sender', false],
  ['RCPT TO', '450 4.1.1 User unknown', 'busy', false],
  ['RCPT TO', '552 5.2.2 Over quota', 'recipient', true],
  ['RCPT TO', '550 5.1.1 <quota@example.org> is not here', 'dead-address', true],
  ['RCPT TO', '550 No such user', 'dead-address', true],
])('reads the response to %s “%s” as %s', (command, response, cause, final) => {
  const code = command === 'DATA' ? 'EMESSAGE' : 'EENVELOPE'
  const error = { code, command, response, responseCode: Number(response.slice(0, 3)) }
  expect([deliveryFailureCauseOf(error), isPermanentFailure(error)]).toEqual([cause, final])
})

it.each([
  ['550 5.7.30 Basic authentication is not supported for Client Submission.', 'no-passwords'],
  ['535 5.7.139 Authentication unsuccessful, basic authentication is disabled.', 'no-passwords'],
  ['535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant.', 'no-passwords'],
  ['535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Mailbox.', 'no-passwords'],
  [
    "535 5.7.139 Authentication unsuccessful, user is locked by your organization's security defaults policy.",
    'no-passwords',
  ],
  [
    '535 5.7.139 Authentication unsuccessful, the request did not meet the criteria to be authenticated successfully.',
    'no-passwords',
  ],
  ['535 5.7.139 Authentication unsuccessful, the user credentials were incorrect.', 'password'],
])('reads Microsoft’s “%s” as %s', (response, cause) => {
  const error = { code: 'EAUTH', command: 'AUTH LOGIN', response, responseCode: Number(response.slice(0, 3)) }
  expect([deliveryFailureCauseOf(error), isPermanentFailure(error)]).toEqual([cause, false])
})

it.each([
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'certificate-issuer'],
  ['SELF_SIGNED_CERT_IN_CHAIN', 'certificate-issuer'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'certificate-issuer'],
  ['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'certificate-issuer'],
  ['CERT_HAS_EXPIRED', 'certificate'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'certificate'],
])('reads the TLS error %s as %s', (originalCode, cause) =>
  expect(deliveryFailureCauseOf({ code: 'ESOCKET', originalCode })).toBe(cause),
)

it('leaves the SPF record to the provider', () => {
  expect(senderDnsRecords('hello@example.org')[0]?.why).toContain('Use the record that your provider gives you')
})
