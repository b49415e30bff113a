// It can’t see a column that only these name: a fragment that is imported or built by a function, or a statement that
// it skips, for such a fragment, for an untyped parameter, or because its text is made at run time. That is up to a
// third of the statements. Nor does it check the types of rows. After a rename, also search for the old name.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the examples are source code
import { Client } from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { env } from '#lib/env'
import { prepareAll, rawStatementsIn, readRawStatements } from './raw-statements.ts'

async function connect(): Promise<Client> {
  const client = new Client(env().databaseUrl)
  await client.connect()
  onTestFinished(() => client.end())
  return client
}

const prepareCode = async (...lines: string[]) =>
  prepareAll(await connect(), rawStatementsIn('lib/a.ts', lines.join('\n')))

it('prepares at least two thirds of the source’s raw statements, and finds no fault', async () => {
  const statements = readRawStatements()
  const { prepared, faults } = await prepareAll(await connect(), statements)

  // The summary of a run shows only the first line of a failure.
  expect(faults, `PostgreSQL refuses ${faults.join('; ')}`).toEqual([])
  expect(statements.length).toBeGreaterThan(400)
  expect(prepared / statements.length, `${prepared} of ${statements.length} were prepared`).toBeGreaterThanOrEqual(
    2 / 3,
  )
})

it.each([
  ['a column', 'tx.$queryRaw<Row[]>`${prepared} SELECT "headline" FROM "Event" WHERE "id" = ${id}::uuid`', 'headline'],
  ['a column in a constant', 'tx.$queryRaw`SELECT 1 FROM "Event" ${hasHeadline}`', 'headline'],
  ['a table', 'tx.$executeRaw`DELETE FROM "Meeting" WHERE "id" = ${id}::uuid`', 'Meeting'],
  ['an alias', 'tx.$queryRaw`SELECT ${id}::uuid, meeting."id" FROM "Event" e`', 'meeting'],
  ['a function', 'client.query(\'SELECT event_is_secret(e) FROM "Event" e\')', 'event_is_secret'],
  ['a keyword', 'tx.$queryRaw`SELCT "id" FROM "Event"`', 'SELCT'],
  ['a `Prisma.sql`', 'tx.$queryRaw(Prisma.sql`SELECT "headline" FROM "Event" WHERE ${isOpenSql}`)', 'headline'],
])('names the file and line of a statement with a mistake in %s', async (_, statement, word) => {
  const constant = 'const hasHeadline = Prisma.sql`WHERE "headline" IS NOT NULL`'

  expect(await prepareCode(constant, statement)).toEqual({
    prepared: 0,
    faults: [expect.stringMatching(`^lib/a.ts:2: .*${word}`)],
  })
})

it.each([
  ['a fragment', "tx.$queryRaw`SELECT '🙂' FROM ${guestsSql(id)}`"],
  ['a fragment that has the FROM clause', 'tx.$queryRaw`SELECT ${columnsAndTables(id)} WHERE e."id" IS NULL`'],
  ['a fragment that has columns', 'tx.$queryRaw`SELECT x."slug" FROM (SELECT ${columnsSql} FROM "Event") x`'],
  ['a fragment that has values', 'tx.$executeRaw`INSERT INTO "Event" ("id", "slug") VALUES (${Prisma.join(row)})`'],
  ['an untyped parameter', 'tx.$queryRaw`SELECT 1 WHERE ${id} IS NULL`'],
  ['a command that can’t be prepared', 'client.query("set local lock_timeout = 1")'],
  ['an untyped parameter of a function', 'tx.$queryRaw`SELECT to_json(${id})`'],
  ['untyped parameters of an operator', 'tx.$queryRaw`SELECT 1, ${seats} + ${guests}`'],
  ['a text from elsewhere', 'client.query(sql)'],
])('skips a statement with %s, and doesn’t count it as prepared', async (_, statement) => {
  expect(await prepareCode(statement)).toEqual({ prepared: 0, faults: [] })
})
