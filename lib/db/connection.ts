import pg from 'pg'
import { log } from '#lib/log'
import { singleton } from '#lib/singleton'

/** Idle time before TCP keepalive probes, which detect a dead connection within half a minute instead of two hours. */
export const keepAliveMs = 10_000

/** Timeout in ms for opening a connection, or for getting one from a pool. */
const connectTimeoutMs = 10_000

declare module 'pg' {
  interface Client {
    /** The parameters that pg sends to PostgreSQL when it opens the connection. */
    getStartupConf(): Record<string, string>
    /** The id of PostgreSQL's process for this connection. A pooler makes one up. */
    processID: number
    /** False from when a query is sent until all of its answer has arrived. */
    readyForQuery: boolean
  }
}

export const openConnections = singleton('open-connections', () => new Set<pg.Client>()).value

/**
 * A connection that uses UTC and ISO dates, whatever the server's defaults are. Prisma needs UTC, because it drops the
 * offset of every time that it reads or writes (prisma#26786).
 * Both settings are sent as separate startup parameters, which PgBouncer remembers for each client. They don't go in
 * the `options` parameter, which PgBouncer may refuse.
 */
export class UtcClient extends pg.Client {
  constructor(config?: pg.ClientConfig) {
    super(config)

    this.once('connect', () => openConnections.add(this))
    this.once('end', () => openConnections.delete(this))
  }

  override getStartupConf(): Record<string, string> {
    return { ...super.getStartupConf(), TimeZone: 'UTC', DateStyle: 'ISO, MDY' }
  }
}

type ConnectionOptions = Required<Pick<pg.ClientConfig, 'connectionString' | 'application_name' | 'keepAlive'>> &
  Required<Pick<pg.ClientConfig, 'keepAliveInitialDelayMillis' | 'connectionTimeoutMillis'>> & {
    Client: typeof UtcClient
  }

/**
 * Options for a connection. All connections must be opened through this file (rule 13 in docs/architecture.md). `name`
 * is the application_name in PostgreSQL.
 */
export function connectionOptions(url: string, name: string): ConnectionOptions {
  return {
    connectionString: withLibpqTls(url),
    application_name: name,
    keepAlive: true,
    keepAliveInitialDelayMillis: keepAliveMs,
    connectionTimeoutMillis: connectTimeoutMs,
    Client: UtcClient,
  }
}

/**
 * Gives `sslmode` the meaning that it has in libpq: `require` encrypts, and verifies the certificate only if
 * `sslrootcert` is set. The pg package alone would reject every certificate not signed by a public authority.
 */
function withLibpqTls(url: string): string {
  if (!URL.canParse(url)) return url
  const address = new URL(url)
  const query = address.searchParams
  const mode = query.get('sslmode') ?? ''
  const root = query.get('sslrootcert')
  if (query.has('uselibpqcompat')) return url
  if (root === 'system') {
    query.delete('sslrootcert')
    query.set('sslmode', 'verify-full')
  } else if (['allow', 'prefer', 'require'].includes(mode)) {
    query.set('sslmode', 'require')
    query.set('uselibpqcompat', 'true')
  } else if (mode === 'verify-ca') {
    // Without `sslrootcert`, also verify the host name, because anyone can get a certificate from a public authority.
    if (root) query.set('uselibpqcompat', 'true')
    else query.set('sslmode', 'verify-full')
  } else return url
  return address.href
}

// Logs only the message and code, because a pool attaches its whole client to the error object.
const logLostConnection = ({ message, code }: Error & { code?: string }) =>
  log().warn({ code, reason: message }, 'a connection to the database was lost')

/** The name of a process's LISTEN connection. A running server always has one, past any pooler. */
export const listenerName = 'quorum-listen'

/** A single connection, not yet open. When it breaks, its queries reject, and the process does not crash. */
export function newClient(url: string, name: string): pg.Client {
  return new UtcClient(connectionOptions(url, name)).on('error', logLostConnection)
}

/** The time zone that the server gives a connection that doesn't request one. */
export async function readServerDefaultTimeZone(url: string): Promise<string> {
  const client = new pg.Client(connectionOptions(url, 'quorum-migrate')).on('error', logLostConnection)
  await client.connect()
  try {
    const { rows } = await client.query<{ TimeZone: string }>('SHOW TimeZone')
    return rows[0]?.TimeZone ?? 'UTC'
  } finally {
    await client.end()
  }
}

/** A pool of connections. Broken ones, idle or in use, are replaced and do not crash the process. */
export function newPool(url: string, name: string, max: number): pg.Pool {
  const pool = new pg.Pool({ ...connectionOptions(url, name), max })
  pool.on('error', logLostConnection)
  pool.on('connect', (client) => void client.on('error', () => undefined))
  return pool
}
