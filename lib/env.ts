import { isIP } from 'node:net'
import { normalizeHost, settingProblemsOf, withScheme } from './env-rules.mjs'
import { singleton } from './singleton.ts'

export { environmentNames, isCopyCommand } from './env-rules.mjs'

/** A service that people can sign in with instead of email. */
export type SignInProvider = { name: string; clientId: string; clientSecret: string } & (
  | { id: 'github'; site: string; api: string }
  | { id: 'google' | 'oidc'; issuer: string }
)

/**
 * The site's data folder. `lasts` says whether it is persistent, which it isn't in a container without a volume.
 * `embedded` says whether it holds the database.
 */
type DataFolder = { folder: string; lasts: boolean; embedded: boolean }

/** A bucket in a storage that speaks S3. Without `region`, the one in its address counts. */
export type BucketSettings = { url: string; keyId: string; secret: string; region: string | null }

export type Env = {
  mode: 'local' | 'production'
  /** The site's origin, without a trailing slash. */
  siteUrl: string
  /** The domains that the site had before, whose links still lead to it. */
  earlierDomains: string[]
  host: string
  port: number
  databaseUrl: string
  /** A database URL that bypasses any pooler, for connections that need a session: LISTEN, the worker, rate limits. */
  directUrl: string
  /** The most database connections that this process opens. */
  databaseConnections: number
  /** The site key: signs links, sessions and guests' cookies. */
  secret: string
  /** The id in cookie names. It keeps two local sites apart in one browser, and is shared by one site's servers. */
  instance: string
  mailUrl: string | null
  /** The mail server for emails to subscribers; null if they use `mailUrl` too. */
  mailBroadcastUrl: string | null
  /** An address, or "Name <address>". Without a name, emails use the community's name. */
  mailFrom: string
  /** The most emails per second that are sent to the mail server; 0 for no limit. */
  mailRate: number
  /** The secret with which the mail provider forwards incoming emails; null if inbound mail is off. */
  mailInboundSecret: string | null
  /** The token with which other machines may read /api/metrics; null if only this machine may. */
  metricsToken: string | null
  organizerEmail: string | null
  trustProxy: string[]
  /** Hosts that webhooks may reach even if they are not public, as "host" or "host:port". */
  webhookHosts: string[]
  worker: 'inside' | 'apart'
  backups: 'daily' | 'off'
  /** The folder that gets a copy of each backup, or the command that makes one. */
  backupCopy: string | null
  /** Null in local mode, so that a trial copy never reaches a live site's bucket. */
  backupBucket: BucketSettings | null
  /** Whether To do and `doctor` say that backups have no copy. */
  backupReminder: boolean
  /** The data folder; null in tests that have none. */
  data: DataFolder | null
  signInProviders: SignInProvider[]
}

/** Defaults from the data folder: see lib/cli/command/data-folder.ts. */
export type EnvDefaults = { secret: string; instance: string; databaseUrl: string | null; data?: DataFolder }

/** Production if SITE_URL is set, else local mode. Decided first, because the data folder depends on it. */
export function siteModeOf(source: Record<string, string | undefined>): Env['mode'] {
  return source.SITE_URL ? 'production' : 'local'
}

/** Lists all problems at once, each with what to do. Pass null for `defaults` to check only for problems. */
export function readEnv(
  source: Record<string, string | undefined>,
  defaults: EnvDefaults | null,
): { ok: true; env: Env } | { ok: false; problems: string[] } {
  const problems = settingProblemsOf(source)
  if (problems.length > 0) return { ok: false, problems }
  const given = (name: string) => source[name] || null
  const siteUrl = given('SITE_URL')
  const host = given('HOST') ?? '127.0.0.1'
  const port = Number(given('PORT') ?? 3000)
  const databaseUrl = given('DATABASE_URL') ?? defaults?.databaseUrl ?? ''
  return {
    ok: true,
    env: {
      mode: siteModeOf(source),
      siteUrl: siteUrl ? new URL(siteUrl).origin : localUrl(host, port),
      earlierDomains: earlierDomainsIn(source),
      host,
      port,
      databaseUrl,
      directUrl: given('DIRECT_URL') ?? databaseUrl,
      databaseConnections: Number(given('DATABASE_CONNECTIONS') ?? 25),
      secret: given('NEXTAUTH_SECRET') ?? defaults?.secret ?? '',
      instance: defaults?.instance ?? '',
      mailUrl: given('MAIL_URL'),
      mailBroadcastUrl: given('MAIL_BROADCAST_URL'),
      mailFrom: given('MAIL_FROM') ?? 'quorum@example.org',
      mailRate: Number(given('MAIL_RATE') ?? 10),
      mailInboundSecret: given('MAIL_INBOUND_SECRET'),
      metricsToken: given('METRICS_TOKEN'),
      organizerEmail: given('ORGANIZER_EMAIL')?.toLowerCase() ?? null,
      trustProxy: (given('TRUST_PROXY') ?? '')
        .split(',')
        .map((text) => text.trim())
        .filter(Boolean),
      webhookHosts: (given('WEBHOOK_HOSTS') ?? '').split(',').flatMap((text) => normalizeHost(text) ?? []),
      worker: given('WORKER') === 'apart' ? 'apart' : 'inside',
      backups: given('BACKUPS') === 'off' ? 'off' : 'daily',
      backupCopy: given('BACKUP_COPY'),
      backupBucket: siteUrl ? bucketSettingsOf(source) : null,
      backupReminder: given('BACKUP_REMINDER') !== 'off',
      data: defaults?.data ?? null,
      signInProviders: signInProvidersOf(source),
    },
  }
}

export function earlierDomainsIn({ EARLIER_DOMAINS = '' }: Record<string, string | undefined>): string[] {
  return EARLIER_DOMAINS.toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean)
}

export function bucketSettingsOf(source: Record<string, string | undefined>): BucketSettings | null {
  const { BACKUP_BUCKET_URL: url, BACKUP_BUCKET_KEY_ID: keyId, BACKUP_BUCKET_SECRET: secret } = source

  return url && keyId && secret
    ? { url: withScheme(url), keyId, secret, region: source.BACKUP_BUCKET_REGION || null }
    : null
}

/** The configured sign-in providers, in the order of their buttons. */
function signInProvidersOf(source: Record<string, string | undefined>): SignInProvider[] {
  const providers: SignInProvider[] = []
  const client = (clientId?: string, clientSecret?: string) =>
    clientId && clientSecret ? { clientId, clientSecret } : null
  const github = client(source.GITHUB_CLIENT_ID, source.GITHUB_CLIENT_SECRET)
  if (github)
    providers.push({
      id: 'github',
      name: 'GitHub',
      site: 'https://github.com',
      api: 'https://api.github.com',
      ...github,
    })
  const google = client(source.GOOGLE_CLIENT_ID, source.GOOGLE_CLIENT_SECRET)
  if (google) providers.push({ id: 'google', name: 'Google', issuer: 'https://accounts.google.com', ...google })
  const oidc = client(source.OIDC_CLIENT_ID, source.OIDC_CLIENT_SECRET)
  const issuer = source.OIDC_ISSUER
  if (oidc && issuer)
    providers.push({ id: 'oidc', name: source.OIDC_NAME?.trim() || new URL(issuer).hostname, issuer, ...oidc })
  return providers
}

/** The URL of a local site: the address that it listens on, or else 127.0.0.1. */
export function localUrl(host: string, port: number): string {
  const anywhere = isIP(host) === 0 || host === '0.0.0.0' || host === '::'
  const name = anywhere ? '127.0.0.1' : isIP(host) === 6 ? `[${host}]` : host
  return `http://${name}:${port}`
}

const checkedEnv = singleton<Env>('env')

/** Makes the environment available to every module of this process, including those that Next bundles separately. */
export function setEnv(env: Env): void {
  checkedEnv.value = env
}

/** The checked environment. Throws if it was not set, which means that the process was started incorrectly. */
export function env(): Env {
  if (!checkedEnv.value) throw new Error('The environment was not read; start with npm start, npm run dev or npm test.')
  return checkedEnv.value
}
