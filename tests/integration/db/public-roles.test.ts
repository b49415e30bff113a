import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest'
import { applyMigrations, migrate } from '#lib/db/migrate/migrate'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

// A stand-in for Supabase, after its script migrations/db/init-scripts/00000000000000-initial-schema.sql in supabase/postgres.
// As there, the site's role is no superuser.

const name = `${new URL(databaseUrl).pathname.slice(1)}_supabase`
const asAdmin = Object.assign(new URL(databaseUrl), { pathname: `/${name}` }).href
const asSite = Object.assign(new URL(asAdmin), { username: name, password: 'a secret' }).href
const roles = ['anon', 'authenticated', `${name}_reader`]

beforeAll(async () => {
  await rowsOf(databaseUrl, `CREATE ROLE ${name} LOGIN PASSWORD 'a secret'`)
  for (const role of roles) await rowsOf(databaseUrl, `CREATE ROLE ${role}`)
})

afterAll(() => rowsOf(databaseUrl, `DROP ROLE ${name}, ${roles.join()}`))

beforeEach(async () => {
  await rowsOf(databaseUrl, `CREATE DATABASE ${name} OWNER ${name} TEMPLATE template0`)
  onTestFinished(async () => void (await rowsOf(databaseUrl, `DROP DATABASE ${name} WITH (FORCE)`)))

  for (const kind of ['TABLES', 'SEQUENCES', 'FUNCTIONS'])
    await rowsOf(asSite, `ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON ${kind} TO anon, authenticated`)
})

/** Also finds views, sequences, and functions that run with their owner's rights. */
async function openObjects(): Promise<string[]> {
  const rows = await rowsOf<{ name: string }>(
    asAdmin,
    `SELECT relname AS name FROM pg_class, aclexplode(relacl) given
      WHERE relnamespace::regnamespace::text IN ('public', 'graphile_worker') AND given.grantee <> relowner
     UNION SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace AND prosecdef ORDER BY 1`,
  )
  return rows.map((row) => row.name)
}

it('leaves no new table open, also before a restore or a first start has ended', async () => {
  await applyMigrations(asSite)

  expect(await openObjects()).toEqual([])
})

it('closes our tables at each start, and leaves those of other programs alone', async () => {
  await migrate(asSite)
  await rowsOf(asSite, 'CREATE TABLE "Shop" (id int)')

  for (const grant of [
    'ALL ON ALL TABLES IN SCHEMA public TO anon, authenticated',
    'ALL ON ALL TABLES IN SCHEMA graphile_worker TO anon',
    'SELECT ON "Person" TO PUBLIC',
    'SELECT (email) ON "Person" TO anon',
    'DELETE ON "Rsvp" TO authenticated WITH GRANT OPTION',
  ]) {
    await rowsOf(asSite, `GRANT ${grant}`)
    await migrate(asSite)

    expect(await openObjects(), grant).toEqual(['Shop'])
    await expect(rowsOf(asAdmin, 'SET ROLE anon; SELECT email FROM "Person"')).rejects.toThrow('permission denied')
  }
  expect(await rowsOf(asSite, 'SELECT email FROM "Person"')).toEqual([])
})

it('refuses to start while a public role has rights that the site can’t take away', async () => {
  await migrate(asSite)
  await rowsOf(asAdmin, `GRANT SELECT ON "Person" TO ${name}_reader; GRANT ${name}_reader TO anon`)

  await expect(migrate(asSite)).rejects.toMatchObject({
    name: 'DatabaseError',
    message: expect.stringMatching(/The role anon .* public\."Person"/),
  })

  await rowsOf(asAdmin, `REVOKE ${name}_reader FROM anon`)
  expect(await migrate(asSite)).toEqual([])
})
