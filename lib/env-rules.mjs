// The rules for the site's settings. Plain JavaScript without packages, because the bootstrap checks them before it installs
// any, under whatever Node version the machine has. lib/env.ts turns the checked settings into values.

import { isIP } from 'node:net'
import { isAbsolute } from 'node:path'

/** @typedef {(text: string) => string | null} Rule */

const requiredInProduction = {
  NEXTAUTH_SECRET: 'the key that signs links and sessions; `openssl rand -base64 32` makes one',
  MAIL_URL: 'where mail is handed over, such as smtps://user:password@mail.example.org',
  MAIL_FROM: 'who mail comes from, such as Coffee Chat <hello@example.org>',
  ORGANIZER_EMAIL: 'the address of the first organizer',
}

/**
 * The settings of each sign-in provider. A provider is enabled if all of them are set.
 * @type {Record<string, [string, ...string[]]>}
 */
const providers = {
  GitHub: ['GITHUB_CLIENT_ID', 'GITHUB_CLIENT_SECRET'],
  Google: ['GOOGLE_CLIENT_ID', 'GOOGLE_CLIENT_SECRET'],
  'an OpenID Connect provider': ['OIDC_ISSUER', 'OIDC_CLIENT_ID', 'OIDC_CLIENT_SECRET'],
}

const logLevels = ['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent']

/** A single ASCII email address, in its common form. */
const emailPattern = /^(?!\.)(?!.*\.\.)[\w'+.-]*[\w+-]@(?:[a-z0-9][a-z0-9-]*\.)+[a-z]{2,}$/i

/**
 * A check for each setting. It returns the problem, or null.
 * @type {Record<string, Rule>}
 */
const rules = {
  SITE_URL: (text) => {
    const url = /^https?:\/\//i.test(text) ? parseUrl(text) : null
    if (!url) return 'must be an address such as https://meet.example.org'
    return url.pathname === '/' ? null : 'must be an origin, without a path'
  },
  EARLIER_DOMAINS: (text) =>
    text.split(',').every((domain) => /^[a-z\d-]+(?:\.[a-z\d-]+)+$/i.test(domain.trim()))
      ? null
      : 'must list domains, such as old.example.org, older.example.org',
  HOST: (text) => (/^[\w.:-]+$/.test(text) ? null : 'must be an address to listen on, such as 127.0.0.1 or 0.0.0.0'),
  PORT: (text) => {
    const port = Number(text)
    if (Number.isNaN(port)) return 'must be a number'
    if (!Number.isInteger(port)) return 'must be a whole number'
    return port >= 1 && port <= 65_535 ? null : 'must be 1 to 65535'
  },
  DATABASE_URL: checkDatabaseSetting,
  DIRECT_URL: checkDatabaseSetting,
  DATABASE_CONNECTIONS: (text) =>
    /^\d+$/.test(text) && Number(text) >= 12 && Number(text) <= 25 ? null : 'must be a number from 12 to 25',
  NEXTAUTH_SECRET: (key) => {
    if (key.length < 32) return 'must have at least 32 characters; `openssl rand -base64 32` makes one'
    return isGuessableKey(key) ? 'must be a key of its own, no sample; `openssl rand -base64 32` makes one' : null
  },
  MAIL_URL: checkMailServer,
  MAIL_BROADCAST_URL: checkMailServer,
  MAIL_FROM: (text) =>
    /^(?:[^\r\n<>]*<[^\s<>@]+@[^\s<>@]+>|[^\s<>@]+@[^\s<>@,;]+)$/.test(text.trim())
      ? null
      : 'must be one address, such as Coffee Chat <hello@example.org>',
  MAIL_RATE: (text) =>
    // The rate must be 0 (no limit) or at least 0.1. A worker sleeps between emails, so less would hold up other jobs.
    /^(?:\d{1,4}|\d{0,4}\.\d+)$/.test(text) && (Number(text) === 0 || Number(text) >= 0.1)
      ? null
      : 'must be a number of emails a second, such as 10 or 0.5 (at least 0.1), or 0 for no limit',
  MAIL_INBOUND_SECRET: checkTokenSetting,
  METRICS_TOKEN: checkTokenSetting,
  ORGANIZER_EMAIL: (text) => (emailPattern.test(text) ? null : 'must be one address, such as team@example.org'),
  TRUST_PROXY: (text) =>
    text.split(',').every(isIpOrCidr) ? null : 'must list addresses or networks, such as 127.0.0.1, 10.0.0.0/8',
  WEBHOOK_HOSTS: (text) =>
    text.split(',').every(normalizeHost)
      ? null
      : 'must list hosts, each with or without a port, such as chat:8065, 10.0.0.7, [::1]',
  GITHUB_CLIENT_ID: checkCredential,
  GITHUB_CLIENT_SECRET: checkCredential,
  GOOGLE_CLIENT_ID: checkCredential,
  GOOGLE_CLIENT_SECRET: checkCredential,
  OIDC_ISSUER: checkIssuer,
  OIDC_CLIENT_ID: checkCredential,
  OIDC_CLIENT_SECRET: checkCredential,
  OIDC_NAME: (text) => (/^(?=.*\S)[^\p{C}]{1,40}$/u.test(text) ? null : 'must be a name of up to 40 characters'),
  WORKER: (text) => (['inside', 'apart'].includes(text) ? null : 'must be inside or apart'),
  BACKUPS: (text) => (['daily', 'off'].includes(text) ? null : 'must be daily or off'),
  BACKUP_COPY: (text) =>
    isCopyCommand(text) || isAbsolute(text)
      ? null
      : 'must be a folder’s full path, or a command with {} for the file, such as rclone copy {} remote:quorum',
  BACKUP_BUCKET_URL: checkBucketUrl,
  BACKUP_BUCKET_KEY_ID: checkCredential,
  BACKUP_BUCKET_SECRET: checkCredential,
  BACKUP_BUCKET_REGION: (text) => (/^[\w-]+$/.test(text) ? null : 'must be a region, such as eu-central-1'),
  BACKUP_REMINDER: (text) => (['on', 'off'].includes(text) ? null : 'must be on or off'),
  LOG_LEVEL: (text) => (logLevels.includes(text) ? null : `must be one of ${logLevels.join(', ')}`),
  // QUORUM_DATA is not validated here: lib/cli/command/data-folder.ts reads it earlier, for the defaults of other settings.
  QUORUM_DATA: () => null,
}

/** Every environment variable that the site reads. docs/settings.md documents each. */
export const environmentNames = Object.keys(rules)

/**
 * All invalid and missing settings, one sentence each with what to do. An empty value counts as missing.
 * @type {(source: Record<string, string | undefined>) => string[]}
 */
export function settingProblemsOf(source) {
  const wrong = environmentNames.flatMap((name) => {
    const problem = source[name] ? rules[name]?.(source[name]) : null
    return problem ? [`${name} ${problem}.`] : []
  })
  const missing = source.SITE_URL ? Object.entries(requiredInProduction).filter(([name]) => !source[name]) : []
  // The systemd unit sets this variable, because local mode would put the sample on a real domain.
  if (source.QUORUM_NEEDS_SITE_URL && !source.SITE_URL)
    missing.push([
      'SITE_URL',
      'this service runs a public site. In the settings file, remove the # before each setting',
    ])
  // With only DIRECT_URL, parts of the site would use that database, and the rest the embedded one.
  if (source.DIRECT_URL && !source.DATABASE_URL)
    missing.push(['DATABASE_URL', 'DIRECT_URL only names the same database past a pooler'])
  if (source.MAIL_BROADCAST_URL && !source.MAIL_URL && !source.SITE_URL)
    missing.push(['MAIL_URL', 'MAIL_BROADCAST_URL only takes the emails to subscribers'])
  for (const name of ['BACKUP_BUCKET_KEY_ID', 'BACKUP_BUCKET_SECRET'])
    if (source.BACKUP_BUCKET_URL && !source[name]) missing.push([name, 'BACKUP_BUCKET_URL needs a key'])
  for (const [provider, names] of Object.entries(providers)) {
    const [prefix] = names[0].split('_')
    const given = environmentNames.filter((name) => name.startsWith(`${prefix}_`) && source[name])
    const absent = given.length > 0 ? names.filter((name) => !source[name]) : []
    for (const name of absent) missing.push([name, `sign-in with ${provider} needs it besides ${given.join(' and ')}`])
  }
  return [...wrong, ...missing.map(([name, what]) => `${name} is missing: ${what}.`)]
}

/**
 * Whether the value of BACKUP_COPY is a command, rather than a folder.
 * @type {(text: string) => boolean}
 */
export function isCopyCommand(text) {
  return text.includes('{}')
}

/**
 * Normalizes a host with an optional port, as URL parsing does. Returns null if the text is not a host.
 * @type {(text: string) => string | null}
 */
export function normalizeHost(text) {
  const [whole, port] = /^(?:[\w.-]+|\[[\da-f:.]+\])(?::(\d+))?$/i.exec(text.trim()) ?? []
  const url = whole ? parseUrl(`http://${whole}`) : null
  return url && url.hostname + (port ? `:${Number(port)}` : '')
}

/** @type {Rule} */
function checkMailServer(text) {
  if (!/^smtps?:\/\/./i.test(text)) return 'must be an SMTP address, such as smtps://user:password@mail.example.org'

  const wrongCredentials = checkUrlCredentials(text)
  if (wrongCredentials) return wrongCredentials

  const { hostname, searchParams } = new URL(text)
  if (hostname === '') return 'must name the mail server'

  // nodemailer takes these words for true. Reading them as false could turn off the encryption of a working address.
  const unclear = [...searchParams].find(([, value]) => value !== 'false' && /^(?:no|off|false)$/i.test(value))
  return unclear ? `must have true or false for ${unclear[0]}, instead of ${unclear[1]}` : null
}

/** @type {Rule} */
function checkTokenSetting(text) {
  return /^[\w.~+/=-]{16,200}$/.test(text)
    ? null
    : 'must have at least 16 letters and digits; `openssl rand -hex 24` makes one'
}

/** @type {Rule} */
function checkCredential(text) {
  return /^[\x21-\x7e](?:[\x20-\x7e]*[\x21-\x7e])?$/.test(text)
    ? null
    : 'must be copied exactly, without spaces around it'
}

/**
 * Checks the URL of an OpenID Connect issuer. It must use HTTPS, unless it is on this machine.
 * @type {Rule}
 */
function checkIssuer(text) {
  const usage = 'must be an address such as https://login.example.org'
  const url = parseUrl(text)
  if (!url || url.search || url.hash || url.username) return usage
  const here = ['127.0.0.1', '[::1]', 'localhost'].includes(url.hostname)
  return url.protocol === 'https:' || (url.protocol === 'http:' && here) ? null : usage
}

/**
 * Backups hold people's data, so http is only for this machine, or for a name without a dot, such as another container's.
 * @type {Rule}
 */
export function checkBucketUrl(text) {
  if (!/[.:]/.test(text)) return 'must name the storage too, as in s3.example.org/my-bucket'

  const address = withScheme(text)
  const url = /^https?:\/\/[^\s/@?#]+(?:\/[\w.-]+)?\/?$/i.test(address) ? parseUrl(address) : null
  if (!url) return 'must be the storage’s address with the bucket’s name, such as s3.example.org/my-bucket'

  const isNearby = /^(?:127(?:\.\d+){3}|\[::1\]|[\w-]+)$/.test(url.hostname)
  return url.protocol === 'https:' || isNearby ? null : 'must start with https://'
}

/**
 * Storages show their addresses without https://.
 * @param {string} address
 */
export const withScheme = (address) => (address.includes('://') ? address : `https://${address}`)

/** @type {Rule} */
function checkDatabaseSetting(text) {
  const usage = 'must start with postgresql:// and name a host and a database'
  if (!/^postgres(?:ql)?:\/\/./.test(text)) return usage
  const problem = checkUrlCredentials(text)
  if (problem) return problem
  const { hostname, searchParams, pathname } = new URL(text)
  // For a Unix socket the URL has ?host= instead of a host name.
  return (hostname !== '' || searchParams.has('host')) && pathname.length > 1 ? null : usage
}

/**
 * Checks a URL that may contain a user name and password. An unescaped "/", "?" or "#" in the password ends the host early:
 * either the URL cannot be parsed, or the "@" is in a later part.
 * @type {Rule}
 */
function checkUrlCredentials(text) {
  const encode = 'cannot be read: percent-encode the password (such as %2F for / and %23 for #)'
  const url = parseUrl(text)
  if (!url) return text.includes('@') ? encode : 'cannot be read: check its host and port'
  const { username, password, pathname, search, hash } = url
  if (username === '' && /@/.test(pathname + search + hash)) return encode
  try {
    decodeURIComponent(username + password)
    return null
  } catch {
    return 'cannot be read: percent-encode the password (%25 for %)'
  }
}

/**
 * Parses a URL; null if it is invalid. Node 18 may lack URL.canParse.
 * @type {(text: string) => URL | null}
 */
function parseUrl(text) {
  try {
    return new URL(text)
  } catch {
    return null
  }
}

/** @type {(text: string) => boolean} */
function isIpOrCidr(text) {
  const [host = '', bits, more] = text.trim().split('/')
  const most = isIP(host) === 6 ? 128 : 32
  return (
    isIP(host) !== 0 && more === undefined && (bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= most))
  )
}

// Sample keys from documentation are public, and repetitive keys are easy to guess.
/** @type {(key: string) => boolean} */
function isGuessableKey(key) {
  return (
    /change.?(?:me|this)|your.?(?:secret|key)|placeholder|replace|example|sample/i.test(key) ||
    /^(.{1,16}?)\1{2,}.{0,15}$/s.test(key)
  )
}
