type Failure = { message?: string; code?: string; hostname?: string }

const certificates = /CERT|ISSUER|SIGNATURE|ALTNAME|certificate/i

/** Explains in one line why a connection failed, and what to do. Never includes the password. */
export function explainConnectionFailure(error: unknown, url: string): string {
  const { message = '', code = '' } = error as Failure
  // When `localhost` refuses the connection, Node's AggregateError has an empty message, so its code is used.
  const reason = (message || code || 'no answer').split('\n')[0]
  const advice = connectionAdviceFor(error as Failure, new URL(url))
  return advice ? `${reason?.replace(/\.$/, '')}. ${advice}` : `${reason}`
}

function connectionAdviceFor({ message = '', code = '', hostname }: Failure, url: URL): string | null {
  const role = quoteName(decodeURIComponent(url.username) || 'postgres')
  const database = quoteName(decodeURIComponent(url.pathname.slice(1)))
  if (code === 'ECONNREFUSED')
    return 'Check host and port, and that PostgreSQL runs there and listens for this machine.'
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `Check the name ${hostname ?? url.hostname}.`
  if (code === 'ETIMEDOUT' || /timeout/.test(message))
    return 'Check the host and port. A firewall may block the connection.'
  if (code === 'EHOSTUNREACH' || code === 'ENETUNREACH') return 'Check the host, and the network of this machine.'
  if (code === 'ENOENT') return 'Check the path, which the address names.'
  if (code === '28P01' || /password/.test(message))
    return 'Check name and password; in an address, signs such as @ : / # % are written as %40 %3A %2F %23 %25.'
  if (/no encryption/.test(message)) return 'Add ?sslmode=require to the address.'
  if (code === '28000') return `Make the role, or let it in: CREATE ROLE ${role} LOGIN PASSWORD '...'; pg_hba.conf.`
  if (code === '3D000') return `Make it: CREATE DATABASE ${database} OWNER ${role};`
  if (code === '53300') return 'Raise max_connections there, or end other programs; the site takes up to 25.'
  if (/unsupported startup parameter/.test(message))
    return 'Take it out of the address, or add it to ignore_startup_parameters of the pooler.'
  if (/does not support SSL/.test(message)) return 'Write sslmode=disable in the address.'
  if (certificates.test(code) || certificates.test(message))
    return 'Write sslmode=require to encrypt without a check, or sslmode=verify-full&sslrootcert=/path/to/its-authority.pem.'
  return null
}

/** The privileges that decide whether a database role can create and change our tables. */
export type RolePrivileges = {
  role: string
  database: string
  /** Whether the role may create schemas and extensions. */
  database_create: boolean
  /** Whether the role may create tables. */
  schema_create: boolean
  /** The role that owns our tables. Null if the current role is that role or a member of it. */
  owner: string | null
  queue: boolean
  trgm: 'installed' | 'available' | 'missing'
}

/** What an administrator must grant before our tables can be created or changed; null if nothing is missing. */
export function missingPrivilegesAdvice(rights: RolePrivileges): string | null {
  const [role, database] = [quoteName(rights.role), quoteName(rights.database)]
  if (rights.trgm === 'missing')
    return `The server of ${database} has no pg_trgm, which finds similar topics. Install PostgreSQL's own extensions there (on Debian: apt-get install postgresql-contrib).`
  const grants: string[] = []
  if (!rights.database_create && !(rights.queue && rights.trgm === 'installed'))
    grants.push(`GRANT CREATE ON DATABASE ${database} TO ${role};`)
  if (!rights.schema_create) grants.push(`GRANT USAGE, CREATE ON SCHEMA public TO ${role};`)
  if (rights.owner !== null) grants.push(`GRANT ${quoteName(rights.owner)} TO ${role};`)
  if (grants.length === 0) return null
  const list = grants.map((grant) => `  ${grant}`).join('\n')
  return `The role ${role} may not make or change the site's tables. Run this in ${database}, as its owner or a superuser:\n${list}`
}

const quoteName = (name: string) => (/^[a-z_][a-z0-9_]*$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`)
