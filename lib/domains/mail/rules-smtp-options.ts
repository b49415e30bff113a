import { senderAddressOf } from './rules.ts'

/** The settings from which the site takes its name for a mail server. */
export type SendingSite = { siteUrl: string; mailFrom?: string }

/** Timeouts in ms, so that an unresponsive mail server holds up a job only briefly. */
const timeouts = { connectionTimeout: 10_000, greetingTimeout: 10_000, socketTimeout: 30_000 }

/** Reuse SMTP connections, as opening one costs more than sending an email. Microsoft 365 allows three at once. */
const pooling = { pool: true as const, maxConnections: 3, idleTimeout: 5_000 }

/** With these parameters, nodemailer may connect to another machine than the URL's host. */
const reroutingParameters = ['service', 'proxy', 'tls.host']

function isOnLoopback({ hostname, searchParams }: URL): boolean {
  if (reroutingParameters.some((name) => searchParams.has(name))) return false

  return /^(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])$/i.test(hostname)
}

/** Requires TLS if a password would cross a network. If TLS were optional, an attacker could strip STARTTLS. */
function needsTls(url: URL): boolean {
  return url.protocol === 'smtp:' && url.password !== '' && !isOnLoopback(url) && !url.searchParams.has('ignoreTLS')
}

/**
 * The name for EHLO: the site's domain, or the sender's if the site has none. On a machine whose own name has no dot,
 * nodemailer would say `[127.0.0.1]`, which Google's relay refuses.
 */
function greetingNameOf({ siteUrl, mailFrom = '' }: SendingSite): string | undefined {
  const senderDomain = senderAddressOf(mailFrom).split('@').pop()
  const hosts = [siteUrl, `https://${senderDomain}`].map((url) => URL.parse(url)?.hostname ?? '')

  return hosts.find((host) => /\.[a-z]/.test(host))
}

/** The transport's options for MAIL_URL. Its query string, such as `?requireTLS=false`, takes precedence. */
export function transportOptions(mailUrl: string, site: SendingSite) {
  const url = new URL(mailUrl)
  const name = greetingNameOf(site)

  return {
    url: mailUrl,
    ...timeouts,
    ...pooling,
    ...(name && { name }),
    ...(needsTls(url) && { requireTLS: true }),
    // Debian's Postfix has a self-signed certificate, and nothing crosses a network on the way to it.
    ...(isOnLoopback(url) && { tls: { rejectUnauthorized: false } }),
  }
}
