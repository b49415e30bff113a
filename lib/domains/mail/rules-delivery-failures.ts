import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import { isDeadAddress, redactSmtpResponse } from './rules-bounce.ts'

/** A failed delivery, as nodemailer reports it. */
export type DeliveryError = {
  code?: string | undefined
  /** The original code of a system or TLS error that nodemailer replaced with its own. */
  originalCode?: string | undefined
  /** The SMTP command that failed. */
  command?: string | undefined
  responseCode?: number | undefined
  response?: string | undefined
  /** The recipients that were refused. */
  rejected?: string[] | undefined
}

/** Why an email was not accepted. Only the first three causes are known to concern this email alone. */
export type DeliveryCause =
  | 'dead-address'
  | 'recipient'
  | 'message'
  | 'password'
  | 'no-passwords'
  | 'login'
  | 'encryption'
  | 'certificate'
  | 'certificate-issuer'
  | 'greeting'
  | 'sender'
  | 'quota'
  | 'unreachable'
  | 'busy'
  | 'unknown'

export type MailSetting = 'MAIL_URL' | 'MAIL_BROADCAST_URL'

/** A failure as `OutgoingMail` stores it. `lastError` is English text for people; no decision depends on it. */
export type MailFailure = {
  lastError: string
  errorCause?: DeliveryCause
  errorSetting?: MailSetting
  errorCommand?: string | null
  errorResponse?: string | null
}

/** Selects the columns of `OutgoingMail` that describe its failure. */
export const mailErrorColumns = {
  errorCause: true,
  errorSetting: true,
  errorCommand: true,
  errorResponse: true,
} as const

export type MailErrorColumns = Record<keyof typeof mailErrorColumns, string | null>

const unknownIssuer = /SELF_SIGNED|GET_ISSUER|LEAF_SIGNATURE/
const certificate = /CERT|ALTNAME/
const noLogin = /authentication (?:is )?(?:required|needed)|not authenticated|must (?:authenticate|log ?in)/i
/** Matches Microsoft 365's responses when password sign-in is off. Its codes 5.7.30 and 5.7.139 are ambiguous. */
const noPasswords =
  /basic authentication is (?:not supported|disabled)|SmtpClientAuthentication is disabled|security defaults|did not meet the criteria to be authenticated/i
const quota = /quota|credits exceeded|limit(?:s|ed)?\b|\brate\b|throttl|too many (?:e-?mails|mails|messages|requests)/i
const fullMailbox = /mailbox (?:is )?(?:full|over ?quota|quota|size)/i
const aboutMessage = /\bsize\b|too (?:large|big|long)|virus/i
const aboutSender = /relay|sender|send ?as|not (?:owned|verified|authorized)|permissions? to send/i

/** Whether nodemailer itself refused an address, without asking the server. */
const isMalformedAddress = ({ code, responseCode }: DeliveryError) => code === 'EENVELOPE' && !responseCode

/** A mail server's refusal of an SMTP command. */
type Refusal = {
  /** nodemailer's code for the step that failed, such as EAUTH. */
  code: string
  command: string
  responseCode: number
  response: string
  /** The enhanced status code, such as 5.1.1, without its first digit, which repeats the SMTP reply code's first digit. */
  detail: string
  isPermanent: boolean
}

/** Finds the cause from the failed SMTP command and the server’s response (RFC 5321, RFC 3463). */
export function deliveryFailureCauseOf(error: DeliveryError): DeliveryCause {
  const tlsCause = tlsCauseOf(error)
  if (tlsCause) return tlsCause

  const refusal = refusalOf(error)
  if (!refusal) return causeWithoutRefusalOf(error)

  return signInCauseOf(refusal) ?? recipientCauseOf(refusal) ?? sendingCauseOf(refusal)
}

function tlsCauseOf({ code, originalCode = '' }: DeliveryError): DeliveryCause | null {
  if (unknownIssuer.test(originalCode)) return 'certificate-issuer'
  if (certificate.test(originalCode)) return 'certificate'
  if (code === 'ETLS' || code === 'EREQUIRETLS' || /^(?:EPROTO|ERR_SSL)/.test(originalCode)) return 'encryption'
  return null
}

/** Null if no server answered with a reply code. */
function refusalOf(error: DeliveryError): Refusal | null {
  const { code = '', command = '', responseCode } = error
  if (!responseCode) return null

  const response = redactSmtpResponse(error.response ?? '')
  const detail = /^\d{3}[ -][245]\.(\d{1,3}\.\d{1,3})\b/.exec(response)?.[1] ?? ''
  return { code, command, responseCode, response, detail, isPermanent: responseCode >= 500 }
}

function causeWithoutRefusalOf(error: DeliveryError): DeliveryCause {
  if (error.code === 'ENOAUTH' || error.code === 'EAUTH') return 'login'
  if (isMalformedAddress(error)) return error.rejected ? 'recipient' : 'sender'
  return 'unreachable'
}

/** The cause if the server didn't let us sign in, or wants encryption or a sign-in first. */
function signInCauseOf({ code, responseCode, response, isPermanent }: Refusal): DeliveryCause | null {
  if (code === 'ENOAUTH') return 'login'
  if ((responseCode === 530 || responseCode === 538) && /TLS|encrypt/i.test(response)) return 'encryption'
  if (noPasswords.test(response)) return 'no-passwords'
  // SendGrid and Mailgun refuse the sign-in itself when a limit is used up.
  if (code === 'EAUTH' && quota.test(response)) return 'quota'
  if (code === 'EAUTH') return isPermanent ? 'password' : 'busy'
  if (responseCode === 530 || noLogin.test(response)) return 'login'
  return null
}

/** The cause if the server refused the recipient's address or mailbox. */
function recipientCauseOf({ command, response, detail, isPermanent }: Refusal): DeliveryCause | null {
  // Blame the recipient only for a failure at RCPT TO. Later in the SMTP session, the same error text can be about the
  // sender: Microsoft 365 reports at that stage that our own mailbox is full.
  if (command !== 'RCPT TO') return null
  if (isPermanent && isDeadAddress({ status: '', reason: response })) return 'dead-address'

  const isFull = detail === '2.2' || fullMailbox.test(response)
  return (isFull || detail === '1.3') && !aboutSender.test(response) ? 'recipient' : null
}

/** The cause of any other refusal: the message itself, our sending limit, our greeting, a busy server, or our sender. */
function sendingCauseOf({ code, command, response, detail, isPermanent }: Refusal): DeliveryCause {
  if (code === 'EMESSAGE' && (/^(?:2\.3$|3\.4$|6\.)/.test(detail) || aboutMessage.test(response))) return 'message'
  if (detail === '4.5' || quota.test(response)) return 'quota'

  // Postfix waits until RCPT TO before it refuses a greeting.
  if (command === 'EHLO' || command === 'HELO' || /Helo command rejected/i.test(response)) return 'greeting'
  if (!isPermanent) return 'busy'

  // Checks the response's words too, because many servers reject a sender only at RCPT TO or after the message.
  return command === 'MAIL FROM' || aboutSender.test(response) ? 'sender' : 'unknown'
}

/**
 * Whether retrying this email is pointless. A refusal with an unknown cause doesn't count as permanent, since it may
 * come from a sending limit or a wrong setting.
 */
export function isPermanentFailure(error: DeliveryError): boolean {
  return (
    ((error.responseCode ?? 0) >= 500 || isMalformedAddress(error)) &&
    ['dead-address', 'recipient', 'message'].includes(deliveryFailureCauseOf(error))
  )
}

/** Once this many recipients are refused without a clear cause, the server counts as faulty. One or two may be bad addresses. */
export const manyRecipients = 3

/** Whether a failure affects all emails. A temporary failure at RCPT TO or DATA may affect only that one email. */
export function isServerWideFailure(cause: DeliveryCause | null, command: string | null): boolean {
  if (cause === 'busy') return command !== 'RCPT TO' && command !== 'DATA'
  return cause !== null && !['dead-address', 'recipient', 'message', 'unknown'].includes(cause)
}

/** What the operator should do about each cause. Null if only the server’s response can explain the failure. */
export const adviceByCause = perLanguage(
  (): Readonly<Record<DeliveryCause, string | null>> => ({
    'dead-address': null,
    recipient: null,
    message: null,
    password: t(
      'The mail server didn’t accept our user name and password. Check them in MAIL_URL. Some providers want an app password.',
    ),
    'no-passwords': t(
      'Microsoft 365 has turned off passwords for sending email, app passwords too. Ask its administrator for a connector, or to allow SMTP AUTH with Basic authentication, which security defaults block. Or set MAIL_URL to another provider.',
    ),
    login: t('The mail server wants us to sign in. Add a user name and password to MAIL_URL.'),
    encryption: t(
      'We couldn’t agree on encryption with the mail server. In MAIL_URL, use smtps:// for port 465 and smtp:// for port 587.',
    ),
    certificate: t(
      'The mail server’s certificate isn’t valid for the name in MAIL_URL. Use the name your provider gives you, or renew the certificate.',
    ),
    'certificate-issuer': t(
      'We don’t know who issued the mail server’s certificate. If your organization did, set NODE_EXTRA_CA_CERTS to the file with its CA certificate, and restart.',
    ),
    greeting: t(
      'The mail server refused our greeting. If that continues, add ?name=example.org to MAIL_URL, with a domain that it accepts.',
    ),
    sender: t(
      'The mail server doesn’t let us send from this address. Set MAIL_FROM to an address your account can send from.',
    ),
    quota: t(
      'The sending limit of the mail account is used up. We’ll keep trying. Raise the limit if this happens often.',
    ),
    unreachable: t(
      'We can’t reach the mail server. Check the host and port in MAIL_URL, and whether this machine can connect to them.',
    ),
    busy: t('The mail server can’t take mail right now. We’ll keep trying.'),
    unknown: null,
  }),
)

/**
 * What a stored `lastError` consists of, besides the advice. Where no columns describe the failure, `translateMailError`
 * recognizes these by their English.
 */
export const failureSentences = {
  unknown: () => t('Unknown.'),
  changePassword: () => t('If you installed with deploy or setup, run sudo quorum setup to change the password.'),
  newAccount: () => t('A new account may also need the provider’s approval before it can email everyone.'),
  invalidAddress: () => t('That isn’t a valid email address.'),
  refusedAt: (code: string, command: string) =>
    t('The mail server refused it with {code} at {command}.', { code, command }),
  refused: (code: string) => t('The mail server refused it with {code}.', { code }),
  broadcastRefusedAt: (code: string, command: string) =>
    t('The mail server in MAIL_BROADCAST_URL refused it with {code} at {command}.', { code, command }),
  broadcastRefused: (code: string) => t('The mail server in MAIL_BROADCAST_URL refused it with {code}.', { code }),
  response: (response: string) => tIn('mail server', 'It said: {response}', { response }),
  bounced: (response: string) => t('It came back. The recipient’s server said: {response}', { response }),
  bouncedWithoutReason: () => t('It came back without a reason.'),
  suppressed: () => t('We no longer email this address.'),
}

type CauseAndSetting = { errorCause: DeliveryCause; errorSetting: MailSetting }

function adviceFor({ errorCause, errorSetting }: CauseAndSetting): string | undefined {
  const advice = adviceByCause()[errorCause]?.replaceAll('MAIL_URL', errorSetting)
  if (errorCause === 'sender') return `${advice} ${failureSentences.newAccount()}`

  const isAskedBySetup = errorCause === 'password' && errorSetting === 'MAIL_URL'

  return isAskedBySetup ? `${advice} ${failureSentences.changePassword()}` : advice
}

/** @param code - the code of a system or TLS error, or nodemailer's own, such as ECONNREFUSED */
function describeFailureWithoutRefusal(failure: CauseAndSetting, code: string | undefined): string {
  return `${adviceFor(failure) ?? failureSentences.invalidAddress()} (${code})`
}

function refusalSentenceOf(setting: MailSetting, code: string, command: string | null): string {
  const { refused, refusedAt, broadcastRefused, broadcastRefusedAt } = failureSentences
  if (setting === 'MAIL_URL') return command ? refusedAt(code, command) : refused(code)
  return command ? broadcastRefusedAt(code, command) : broadcastRefused(code)
}

function describeRefusal(failure: CauseAndSetting & MailErrorColumns, replyCode: string): string {
  const { errorSetting, errorCommand, errorResponse } = failure
  const sentences = [
    adviceFor(failure),
    refusalSentenceOf(errorSetting, replyCode, errorCommand),
    errorResponse && failureSentences.response(errorResponse),
  ]
  return sentences.filter(Boolean).join(' ')
}

/** The cause of a failure, with a text that tells organizers what to do. Contains neither the content nor the recipient. */
export function toMailFailure(error: unknown, setting: MailSetting): MailFailure {
  const { code, originalCode, command, responseCode, response } = error as DeliveryError
  if (!code && !responseCode)
    return { lastError: error instanceof Error ? redactSmtpResponse(error.message) : failureSentences.unknown() }

  const failure = { errorCause: deliveryFailureCauseOf(error as DeliveryError), errorSetting: setting }
  if (!responseCode) return { ...failure, lastError: describeFailureWithoutRefusal(failure, originalCode ?? code) }

  const errorResponse = response ? redactSmtpResponse(response) : null
  const columns = { ...failure, errorCommand: command ?? null, errorResponse }
  return { ...columns, lastError: describeRefusal(columns, String(responseCode)) }
}

const isCause = (cause: string | null): cause is DeliveryCause =>
  cause !== null && Object.hasOwn(adviceByCause(), cause)

const isSetting = (setting: string | null): setting is MailSetting =>
  setting === 'MAIL_URL' || setting === 'MAIL_BROADCAST_URL'

/**
 * Writes the text of `toMailFailure` again from the stored columns, in today's words and the site's language. Null if
 * they don't describe the failure. That includes bounces, which have no cause: a response alone may also be the reason
 * why an address was blocked, in a row from before 0.5.0.
 */
export function describeStoredFailure(lastError: string, columns: MailErrorColumns): string | null {
  const { errorCause, errorSetting, errorCommand, errorResponse } = columns
  if (!isCause(errorCause) || !isSetting(errorSetting)) return null

  const failure = { errorCause, errorSetting, errorCommand, errorResponse }
  if (errorResponse) {
    const replyCode = /^\d{3}\b/.exec(errorResponse)?.[0]
    return replyCode ? describeRefusal(failure, replyCode) : null
  }

  // No column holds a code like ECONNREFUSED. It ends the stored text, however that was worded.
  const code = / \((\w+)\)$/.exec(lastError)?.[1]
  return code ? describeFailureWithoutRefusal(failure, code) : null
}
