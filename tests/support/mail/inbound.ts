const lines = (all: readonly string[]) => all.join('\r\n')

const basic = (at: Date) => `${at.toISOString().replace(/[-:]|\.\d+/g, '')}`

/** An answer as calendars send it, with the calendar in a part of its own. */
export function aReply(given: {
  uid: string
  from: string
  answer: string
  sequence: number
  at: Date
  attendee?: string
}) {
  const { uid, from, answer, sequence, at, attendee = from } = given
  return lines([
    `From: ${from}`,
    'To: hello@example.org',
    `Subject: ${answer}`,
    'MIME-Version: 1.0',
    'Content-Type: multipart/alternative; boundary=part',
    '',
    '--part',
    'Content-Type: text/plain; charset=utf-8',
    '',
    'An answer.',
    '--part',
    'Content-Type: text/calendar; charset=utf-8; method=REPLY',
    '',
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Test//EN',
    'METHOD:REPLY',
    'BEGIN:VEVENT',
    `UID:${uid}`,
    `DTSTAMP:${basic(at)}`,
    `SEQUENCE:${sequence}`,
    `ATTENDEE;CN=Ana;PARTSTAT=${answer}:mailto:${attendee.toUpperCase()}`,
    'ORGANIZER:mailto:hello@example.org',
    'END:VEVENT',
    'END:VCALENDAR',
    '--part--',
    '',
  ])
}

/** A report that an email could not be delivered, which quotes the headers of that email. */
export const aBounce = (mailId: string, status = '5.1.1', action = 'failed', said = '550 no such\r\n user here') =>
  lines([
    'From: Mail Delivery System <mailer-daemon@example.org>',
    'To: hello@example.org',
    'Message-ID: <5f0c6e7a-6c1e-4d0e-9c0a-2b1f4c604d21@mail.example.org>',
    'Subject: Undelivered Mail Returned to Sender',
    'MIME-Version: 1.0',
    'Content-Type: multipart/report; report-type=delivery-status; boundary=part',
    '',
    '--part',
    'Content-Type: text/plain',
    '',
    'Sorry.',
    '--part',
    'Content-Type: message/delivery-status',
    '',
    'Reporting-MTA: dns; mail.example.org',
    '',
    'Final-Recipient: rfc822; ana@example.org',
    `Action: ${action}`,
    `Status: ${status}`,
    `Diagnostic-Code: smtp; ${said}`,
    '--part',
    'Content-Type: text/rfc822-headers',
    '',
    `Message-ID: <${mailId}@127.0.0.1>`,
    'Subject: Your seat is saved',
    '--part--',
    '',
  ])

/** A request's body and its Content-Type. */
export type Post = { body: string; type: string }

export const asJson = (data: unknown): Post => ({ body: JSON.stringify(data), type: 'application/json' })

const asForm = (fields: Record<string, string>): Post => ({
  body: new URLSearchParams(fields).toString(),
  type: 'application/x-www-form-urlencoded',
})

/** Fields whose name starts with "attachment" are calendar files. */
export function asMultipart(fields: Record<string, string>): Post {
  const parts = Object.entries(fields).flatMap(([name, value]) => {
    const file = name.startsWith('attachment') ? '; filename="invite.ics"\r\nContent-Type: application/ics' : ''
    return ['--field', `Content-Disposition: form-data; name="${name}"${file}`, '', value]
  })
  return { body: lines([...parts, '--field--', '']), type: 'multipart/form-data; boundary=field' }
}

export const bySns = (message: object): Post => ({
  body: JSON.stringify({ Type: 'Notification', Message: JSON.stringify(message) }, null, 2),
  type: 'text/plain; charset=UTF-8',
})

const base64 = (text: string) => Buffer.from(text).toString('base64')

/** The ways in which providers post a raw message. */
export const rawPosts = (raw: string): Record<string, Post> => ({
  'a Cloudflare Worker': { body: raw, type: 'message/rfc822' },
  'a pipe into curl': { ...asForm({}), body: `From ana Thu Jan  7 10:00:00 2027\n${raw.replaceAll('\r', '')}` },
  Mailgun: asForm({ recipient: 'hello@example.org', 'body-mime': raw }),
  'Mailgun, multipart': asMultipart({ recipient: 'hello@example.org', 'body-mime': raw }),
  SendGrid: asMultipart({ to: 'hello@example.org', email: raw, SPF: 'pass' }),
  Postmark: asJson({ MessageStream: 'inbound', From: 'ana@example.org', Headers: [], RawEmail: raw }),
  'Amazon SES': bySns({ notificationType: 'Received', content: raw }),
  'Amazon SES, Base64': bySns({ notificationType: 'Received', content: base64(raw) }),
})

/** The calendar in an email from `aReply`. */
export const calendarIn = (raw: string) => raw.slice(raw.indexOf('BEGIN:VCALENDAR'), raw.indexOf('--part--'))

/** The ways in which providers post an email from `aReply` after taking it apart, as they do by default. */
export function parsedPosts(raw: string): Record<string, Post> {
  const [headers = ''] = raw.split('\r\n\r\n')
  const pairs = headers.split('\r\n').map((line) => line.split(': '))
  const calendar = calendarIn(raw)
  return {
    'Mailgun, parsed': asForm({ 'message-headers': JSON.stringify(pairs), 'body-calendar': calendar }),
    'Mailgun, parsed with a file': asMultipart({ 'message-headers': JSON.stringify(pairs), 'attachment-1': calendar }),
    'SendGrid, parsed': asMultipart({ headers, text: 'An answer.', attachment1: calendar }),
    'Postmark, parsed': asJson({
      From: pairs[0]?.[1],
      Headers: [{ Name: 'MIME-Version', Value: '1.0' }],
      Attachments: [{ Name: 'invite.ics', ContentType: 'text/calendar; method=REPLY', Content: base64(calendar) }],
    }),
  }
}

/** The providers' own reports that an email failed for good or, unless `final`, that it did not. */
export const reportPosts = (id: string, status: string, final = true): Record<string, Post> => {
  const said = `550 ${status} Refused`
  const sesBounce = {
    mail: { messageId: id },
    bounce: { bouncedRecipients: [final ? { status, diagnosticCode: `smtp; ${said}` } : {}] },
  }
  return {
    'Mailgun’s report': asJson({
      'event-data': {
        event: 'failed',
        severity: final ? 'permanent' : 'temporary',
        message: { headers: { 'message-id': `${id}@example.org` } },
        'delivery-status': { code: 550, message: said, description: null },
      },
    }),
    'SendGrid’s report': asJson([
      { event: 'processed', 'smtp-id': `<${id}@example.org>` },
      { event: final ? 'bounce' : 'deferred', 'smtp-id': `<${id}@example.org>`, status, reason: said },
    ]),
    'Postmark’s report': asJson({
      RecordType: 'Bounce',
      Type: final ? 'HardBounce' : 'AutoResponder',
      From: 'hello@example.org',
      Details: `smtp;${said}`,
      Metadata: { mail: id },
    }),
    'Amazon SES’s report': bySns({ notificationType: 'Bounce', ...sesBounce }),
    'Amazon SES’s report from a configuration set': bySns({ eventType: 'Bounce', ...sesBounce }),
  }
}
