import dns from 'node:dns'
import { expect, it, onTestFinished, vi } from 'vitest'
import { newClient } from '#lib/db/connection'
import { missingPrivilegesAdvice } from '#lib/db/connection-advice'
import { checkMigratable, migrate } from '#lib/db/migrate/migrate'
import { assertDatabaseUsable, assertSupportedVersion } from '#lib/db/migrate/preconditions'
import { databaseUrl } from '#tests/support/database/database'

// The messages for operators with their own PostgreSQL.

const name = `${new URL(databaseUrl).pathname.slice(1)}_bare`
const role = `${name}_role`
const own = (change: Partial<URL> = {}) =>
  Object.assign(new URL(databaseUrl), { pathname: `/${name}`, username: role, password: 'a secret', ...change }).href

/** Runs SQL as the server's owner. */
async function run(text: string, url = databaseUrl): Promise<void> {
  const client = newClient(url, 'quorum-test')
  await client.connect()
  try {
    await client.query(text)
  } finally {
    await client.end()
  }
}

async function makeBare(): Promise<void> {
  await run(`CREATE ROLE ${role} LOGIN PASSWORD 'a secret'`)
  await run(`CREATE DATABASE ${name} TEMPLATE template0`)
  onTestFinished(async () => {
    await run(`DROP DATABASE ${name} WITH (FORCE)`)
    await run(`DROP ROLE ${role}`)
  })
}

it('lists the privileges that a role lacks, and starts once it has them', async () => {
  await makeBare()
  const refused: unknown = await checkMigratable(own()).catch((error: unknown) => error)
  expect(refused).toMatchObject({ name: 'DatabaseError' })
  const { message } = refused as Error
  const grants = message.split('\n').slice(1)
  expect(grants.map((grant) => grant.trim())).toEqual([
    `GRANT CREATE ON DATABASE ${name} TO ${role};`,
    `GRANT USAGE, CREATE ON SCHEMA public TO ${role};`,
  ])
  await run(grants.join('\n'), Object.assign(new URL(databaseUrl), { pathname: `/${name}` }).href)
  expect((await migrate(own())).length).toBeGreaterThan(10)
  expect(await migrate(own())).toEqual([])
})

it('names the missing privileges if another role owns the tables', async () => {
  await makeBare()
  await migrate(own({ username: 'postgres', password: new URL(databaseUrl).password }))
  await expect(checkMigratable(own())).rejects.toThrow(`GRANT postgres TO ${role};`)
})

it('says how to reach a pg_trgm in another schema, and starts afterward', async () => {
  await makeBare()
  const asOwner = own({ username: 'postgres', password: new URL(databaseUrl).password })
  await run(`ALTER DATABASE ${name} OWNER TO ${role}`)
  await run('CREATE SCHEMA extensions; CREATE EXTENSION pg_trgm SCHEMA extensions', asOwner)
  const [reason, ...commands] = String(await checkMigratable(own()).catch(String)).split('\n')
  expect(reason).toContain('pg_trgm, which is in the schema extensions')
  await run(commands.join('\n'), asOwner)
  expect((await migrate(own())).length).toBeGreaterThan(10)
})

it.each([
  ['a wrong password', { password: 'wrong' }, /password authentication failed.* Check name and password/],
  ['a role that is not there', { username: 'nobody-here' }, /Check name and password/],
  ['a database that is not there', { pathname: '/club' }, /Make it: CREATE DATABASE club OWNER/],
  ['a port where nobody listens', { port: '1' }, /ECONNREFUSED.* Check host and port/],
  ['a host that is not there', { hostname: 'nowhere.invalid' }, /ENOTFOUND.* Check the name nowhere\.invalid/],
])('gives one line of advice for %s, without the password', async (_what, change, advice) => {
  // Real name servers answer in several ways, or late. The cast skips the overloads that sockets don't use.
  const lookup = vi
    .spyOn(dns, 'lookup')
    .mockImplementation(((hostname: string, _: unknown, done: (error: Error) => void) =>
      done(Object.assign(new Error(`getaddrinfo ENOTFOUND ${hostname}`), { code: 'ENOTFOUND', hostname }))) as never)
  onTestFinished(() => lookup.mockRestore())
  const refused = assertDatabaseUsable(Object.assign(new URL(databaseUrl), change).href, 'DATABASE_URL')
  await expect(refused).rejects.toThrow(advice)
  await expect(refused).rejects.toThrow(/^The database of DATABASE_URL \(\S+\) cannot be reached: [^\n]+$/)
  await expect(refused).rejects.not.toThrow(new URL(databaseUrl).password)
})

it('gives advice for an old server, and for one without pg_trgm', () => {
  expect(() => assertSupportedVersion('12.22 (Debian 12.22-0)', 'It')).toThrow(
    'It is PostgreSQL 12.22 (Debian 12.22-0). The site needs 13',
  )
  for (const version of ['13.1', '18.4', '19beta1']) assertSupportedVersion(version, 'It')
  const rights = { role: 'a', database: 'Club', database_create: true, schema_create: true, owner: null, queue: false }
  expect(missingPrivilegesAdvice({ ...rights, trgm: 'missing' })).toMatch(
    /^The server of "Club" has no pg_trgm.*postgresql-contrib/,
  )
  expect(missingPrivilegesAdvice({ ...rights, trgm: 'available' })).toBeNull()
})
