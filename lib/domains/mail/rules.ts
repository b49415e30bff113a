import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { hasMailTrait } from './rules-kind-traits.ts'

export const noSuchMail = () =>
  fail('not-found', 'no-such-mail', t('We can’t find that email. We keep delivery records for 30 days.'))

export function isResendableKind(kind: string): boolean {
  return !hasMailTrait(kind, 'never-resent')
}

type MailState = { kind: string; sentAt: Date | null; droppedAt: Date | null; failedAt: Date | null }

/** Checks whether an email can be resent. Returns `waiting` if it is already queued. */
export function checkMayResend(mail: MailState): Result<'again' | 'waiting'> {
  if (!isResendableKind(mail.kind))
    return fail('conflict', 'never-again', t('We don’t resend sign-in emails. People can ask for a new one.'))
  if (mail.sentAt) return fail('conflict', 'mail-sent', t('This email has already been sent.'))
  if (mail.droppedAt) return fail('conflict', 'mail-dropped', t('This email is out of date, so we won’t send it.'))
  return ok(mail.failedAt ? 'again' : 'waiting')
}

/** The delivery status. `dropped` emails were out of date or past a limit. */
export type DeliveryStatus = 'waiting' | 'retrying' | 'sent' | 'failed' | 'dropped'

export function deliveryStatusOf(mail: MailState & { lastError: string | null }): DeliveryStatus {
  if (mail.sentAt) return 'sent'
  if (mail.failedAt) return 'failed'
  if (mail.droppedAt) return 'dropped'
  return mail.lastError === null ? 'waiting' : 'retrying'
}

/** A DNS record that delivery depends on: its name, an example value, and its purpose. */
export type SenderRecord = { kind: 'SPF' | 'DKIM' | 'DMARC'; name: string; example: string; why: string }

export function senderAddressOf(mailFrom: string): string {
  return parseNameAndAddress(mailFrom).address
}

/**
 * Splits `Name <address>` into its two parts. Given the whole text, mail libraries would read a colon or comma in the
 * name as the syntax of a group or a list (RFC 5322).
 */
export function parseNameAndAddress(text: string): { name: string; address: string } {
  const [, before = '', address = text] = /^(.*)<([^<>]+)>\s*$/s.exec(text) ?? []
  const name = before.trim()
  const quoted = /^"(.*)"$/s.exec(name)?.[1]
  return { name: quoted?.replace(/\\(.)/gs, '$1') ?? name, address: address.trim() }
}

/** The DNS records that the sender’s domain needs (RFC 7208, 6376, 7489). */
export function senderDnsRecords(mailFrom: string): SenderRecord[] {
  const domain = senderAddressOf(mailFrom).split('@').pop()?.toLowerCase() ?? ''
  return [
    {
      kind: 'SPF',
      name: domain,
      example: t('v=spf1 include:(what your mail provider names) -all'),
      why: t(
        'Lists the servers that can send email for {domain}. Use the record that your provider gives you: some need none, or put it on a subdomain. A domain has only one SPF record.',
        { domain },
      ),
    },
    {
      kind: 'DKIM',
      name: t('(selector)._domainkey.{domain}', { domain }),
      example: t('v=DKIM1; k=rsa; p=(the public key)'),
      why: t(
        'The public key for checking our emails’ signatures. Your provider’s settings show the selector. It’s also the s= value in the DKIM-Signature header of any email that arrived.',
      ),
    },
    {
      kind: 'DMARC',
      name: `_dmarc.${domain}`,
      example: `v=DMARC1; p=none; rua=mailto:postmaster@${domain}`,
      why: t(
        'Says what to do with emails that fail both checks, and where to report them. Large email providers expect one.',
      ),
    },
  ]
}

/** The domain of the sample community's made-up guests, who never get an email. */
export const sampleGuestDomain = 'sample.example.org'
