import { createTransport, type Transporter } from 'nodemailer'
import { encodeWord } from 'nodemailer/lib/mime-funcs'
import { env } from '#lib/env'
import { singleton } from '#lib/singleton'
import type { RenderedMail } from './payload-and-template-types.ts'
import { parseNameAndAddress } from './rules.ts'
import type { MailSetting } from './rules-delivery-failures.ts'
import { transportOptions } from './rules-smtp-options.ts'
import { addToLocalMailbox, type LocalAttachment } from './store.ts'

const transports = {
  main: singleton<Transporter>('mail-transport'),
  broadcast: singleton<Transporter>('broadcast-transport'),
}

type Pool = keyof typeof transports

/** Emails to subscribers, recognized by their List-Unsubscribe header, and to imported lists use the broadcast server if there is one. */
export function mailServerFor(mail: RenderedMail): { url: string | null; setting: MailSetting; pool: Pool } {
  const { mailUrl, mailBroadcastUrl } = env()
  return mailBroadcastUrl && (mail.headers?.['List-Unsubscribe'] || mail.isToImportedList)
    ? { url: mailBroadcastUrl, setting: 'MAIL_BROADCAST_URL', pool: 'broadcast' }
    : { url: mailUrl, setting: 'MAIL_URL', pool: 'main' }
}

const getSmtpTransport = (url: string, pool: Pool) => {
  const transport = transports[pool]
  transport.value ??= createTransport(transportOptions(url, env()), { disableFileAccess: true, disableUrlAccess: true })
  return transport.value
}

/** Closes the idle connections to the mail servers. Deliveries in progress still finish. */
export function closeTransport(): void {
  for (const transport of Object.values(transports)) {
    transport.value?.close()
    transport.value = undefined
  }
}

/** Builds the Message-ID from the email's row id and our host, so that a resent email has the same one. */
export function messageIdOf(mailId: string): string {
  return `<${mailId}@${new URL(env().siteUrl).hostname}>`
}

const extraHeaders = (mail: RenderedMail) => ({ 'Auto-Submitted': 'auto-generated', ...mail.headers })

/** Returns the SMTP response, or throws if not accepted. Without MAIL_URL, uses the local mailbox and returns null. */
export async function deliverMail(mailId: string, to: string, mail: RenderedMail): Promise<string | null> {
  const { url, pool } = mailServerFor(mail)
  const { name, address } = parseNameAndAddress(env().mailFrom)
  const from = { name: name || (mail.community ?? ''), address }
  const calendars = [mail.calendar ?? [], mail.moreCalendars ?? []].flat().map(
    ({ method, text }, at): LocalAttachment => ({
      filename: at === 0 ? 'invite.ics' : `invite-${at + 1}.ics`,
      contentType: `text/calendar; method=${method}; charset=utf-8`,
      content: text,
    }),
  )
  if (!url) {
    const { subject, text, replyTo, pictures = [] } = mail
    const html = pictures.reduce(
      (whole, { name, png }) => whole.replaceAll(`cid:${name}`, `data:image/png;base64,${png}`),
      mail.html,
    )
    const headers = {
      From: from.name ? `${from.name} <${address}>` : address,
      To: to,
      ...(replyTo && { 'Reply-To': replyTo }),
      Subject: subject,
      'Message-ID': messageIdOf(mailId),
      ...extraHeaders(mail),
    }
    await addToLocalMailbox({ id: mailId, recipient: to, subject, text, html, attachments: calendars, headers })
    return null
  }
  // Postmark replaces our Message-ID, so this header carries the email's id into Postmark's bounce reports.
  const headers = { ...extraHeaders(mail), 'X-PM-Metadata-mail': mailId }
  const { response } = await getSmtpTransport(url, pool).sendMail({
    messageId: messageIdOf(mailId),
    from,
    to: { name: '', address: to },
    ...(mail.replyTo && { replyTo: parseNameAndAddress(mail.replyTo) }),
    // Email programs would decode a title that looks like an encoded word (RFC 2047), unless it is encoded itself.
    subject: mail.subject.includes('=?') ? encodeWord(mail.subject, 'B', 52) : mail.subject,
    text: mail.text,
    html: mail.html,
    headers: Object.fromEntries(
      // `prepared` stops nodemailer from folding long headers, which some relays refold, breaking the DKIM signature.
      Object.entries(headers).map(([name, value]) => [name, { prepared: true, value }]),
    ),
    attachments: [
      ...(mail.pictures ?? []).map(({ name, png }) => ({
        ...{ cid: name, filename: `${name}.png`, contentType: 'image/png', contentDisposition: 'inline' as const },
        ...{ content: png, encoding: 'base64' },
      })),
      ...calendars.slice(1),
    ],
    ...(mail.calendar && {
      icalEvent: { method: mail.calendar.method, content: mail.calendar.text, filename: 'invite.ics' },
    }),
  })
  return response ?? null
}
