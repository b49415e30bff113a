import wellKnown from 'nodemailer/lib/well-known'
import { senderAddressOf } from './rules.ts'

/** The settings from which the site takes its name for a mail server. */
export type SendingSite = { siteUrl: string; mailFrom?: string }

/** Timeouts in ms, so that an unresponsive mail server holds up a job only briefly. */
const timeouts = { connectionTimeout: 10_000, greetingTimeout: 10_000, socketTimeout: 30_000 }

/** Reuse SMTP connections, as opening one costs more than sending an email. Microsoft 365 allows three at once. */
const pooling = { pool: true as const, maxConnections: 3, idleTimeout: 5_000 }

/** With these parameters, nodemailer may connect to another machine than the URL's host. */
const reroutingParameters = ['service', 'proxy', 'tls.host']

export function isOnLoopback({ hostname, searchParams }: URL): boolean {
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

function parameterValueOf(texts: string[]): unknown {
  const [text = ''] = texts
  if (texts.length > 1) return texts
  if (!Number.isNaN(Number(text))) return Number(text)

  return /^(?:true|false)$/i.test(text) ? text !== 'false' : text
}

/** The parameters whose names start with `prefix` and have no further dot, as options. */
function parametersOf({ searchParams }: URL, prefix = ''): Record<string, unknown> {
  const names = [...searchParams.keys()].filter((name) => name.startsWith(prefix) && !name.includes('.', prefix.length))

  return Object.fromEntries(
    names.map((name) => [name.slice(prefix.length), parameterValueOf(searchParams.getAll(name))]),
  )
}

/** Where and how to connect. A service such as `?service=gmail` takes precedence over the URL's host and port. */
function serverOptionsOf(url: URL) {
  const { host, port, requireTLS, ...service } = wellKnown(url.searchParams.get('service') ?? '') || {}
  const choosesTls = ['requireTLS', 'ignoreTLS'].some((name) => url.searchParams.has(name))

  const server = new URL(url)
  server.search = ''
  if (host) server.hostname = host
  if (port) server.port = String(port)
  if ('secure' in service && !service.secure) server.protocol = 'smtp:'

  return {
    url: server.href,
    secure: url.protocol === 'smtps:',
    ...service,
    ...(requireTLS && !choosesTls && { requireTLS }),
  }
}

/**
 * The transport's options for MAIL_URL. Its query string, such as `?requireTLS=false`, takes precedence. We read that
 * ourselves, because nodemailer limits what a URL may set, and this one comes from the operator.
 */
export function transportOptions(mailUrl: string, site: SendingSite) {
  const url = new URL(mailUrl)
  const name = greetingNameOf(site)
  const { service: _service, ...parameters } = parametersOf(url)

  return {
    ...timeouts,
    ...pooling,
    ...(name && { name }),
    ...(needsTls(url) && { requireTLS: true }),
    ...parameters,
    // Debian's Postfix has a self-signed certificate, and nothing crosses a network on the way to it.
    tls: { ...(isOnLoopback(url) && { rejectUnauthorized: false }), ...parametersOf(url, 'tls.') },
    ...serverOptionsOf(url),
  }
}
