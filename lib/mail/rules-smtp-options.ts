/** Timeouts in ms, so that an unresponsive mail server holds up a job only briefly. */
const timeouts = { connectionTimeout: 10_000, greetingTimeout: 10_000, socketTimeout: 30_000 }

/** Reuse SMTP connections, as opening one costs more than sending an email. Microsoft 365 allows three at once. */
const pooling = { pool: true as const, maxConnections: 3, idleTimeout: 5_000 }

/** Requires TLS if a password would cross a network. If TLS were optional, an attacker could strip STARTTLS. */
function needsTls(url: URL): boolean {
  const loopback = /^(?:localhost|127\.\d+\.\d+\.\d+|\[::1\])$/.test(url.hostname)
  return url.protocol === 'smtp:' && url.password !== '' && !loopback && !url.searchParams.has('ignoreTLS')
}

/** The transport's options for MAIL_URL. Its query string, such as `?requireTLS=false`, takes precedence. */
export function transportOptions(mailUrl: string) {
  return { url: mailUrl, ...timeouts, ...pooling, ...(needsTls(new URL(mailUrl)) && { requireTLS: true }) }
}
