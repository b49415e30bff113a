import { expect, it } from 'vitest'
import { indexKindValuesOf, itemKinds } from '#domains/search/rules-searchable-kinds'
import { diffSchema } from '#lib/db/migrate/diff'
import { buildMigration, readSqlDefinitions, type Script } from '#lib/db/migrate/sql-functions-and-triggers'
import { emptyDatabase } from '#tests/integration/support/other-database'
import { databaseUrl } from '#tests/support/database/database'
import { rowsOf } from '#tests/support/database/rows'

const files = await readSqlDefinitions()
const firstLines = (migration: string) => migration.match(/^(?:CREATE|DROP|ALTER) .*/gm) ?? []

it('has migrations for all of prisma/schema and prisma/sql, and for nothing else', async () => {
  expect(await diffSchema(await emptyDatabase()), 'npm run db:diff writes the missing migration').toBeNull()
})

it('gives each function its body as a text, since PostgreSQL 13 reads no other', () => {
  const heads = files.flatMap(([, sql]) => sql.match(/^CREATE FUNCTION [^$';]*/gm) ?? [])
  expect(heads.length).toBeGreaterThan(50)
  expect(heads.filter((head) => /\bRETURN\b|\bBEGIN ATOMIC\b/.test(head))).toEqual([])
})

it('indexes exactly the kinds that the search lists', () => {
  const indexed = files.flatMap(([, sql]) => [...sql.matchAll(/item\."kind" := '(\w+)'/g)].map(([, kind]) => kind))
  expect(new Set(indexed)).toEqual(new Set(itemKinds.flatMap(indexKindValuesOf)))
})

it('writes new, changed and removed definitions around the changes to tables', async () => {
  const url = await emptyDatabase()
  const tell = 'CREATE FUNCTION tell() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;'
  await rowsOf(
    url,
    `CREATE TABLE cup (size int, old int); ${tell}
     CREATE FUNCTION price(size int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT size';
     CREATE INDEX cup_price ON cup (price(size));
     CREATE FUNCTION price(name text) RETURNS int LANGUAGE sql AS 'SELECT 1';
     CREATE FUNCTION label() RETURNS int LANGUAGE sql AS 'SELECT 1';
     CREATE TRIGGER kept AFTER INSERT ON cup EXECUTE FUNCTION tell();
     CREATE TRIGGER gone AFTER DELETE ON cup EXECUTE FUNCTION tell();
     CREATE TRIGGER changed AFTER UPDATE OF old ON cup EXECUTE FUNCTION tell()`,
  )
  const wanted: Script = [
    'cups.sql',
    `${tell}
     CREATE FUNCTION price(size int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT 2 * size';
     CREATE FUNCTION label() RETURNS text LANGUAGE sql AS 'SELECT 1::text';
     CREATE FUNCTION largest() RETURNS int LANGUAGE sql AS 'SELECT max(new) FROM cup';
     -- Another layout is no change.
     create trigger kept after insert on "cup" for each statement execute function tell();
     CREATE TRIGGER changed AFTER UPDATE OF new ON cup EXECUTE FUNCTION tell()`,
  ]
  const migration = await buildMigration(url, [wanted], 'ALTER TABLE cup DROP old, ADD new int;')
  expect(firstLines(migration)).toEqual([
    'DROP TRIGGER changed ON cup;',
    'DROP TRIGGER gone ON cup;',
    'DROP FUNCTION label();',
    'DROP FUNCTION price(text);',
    'ALTER TABLE cup DROP old, ADD new int;',
    'CREATE OR REPLACE FUNCTION public.price(size integer)',
    'CREATE OR REPLACE FUNCTION public.label()',
    'CREATE OR REPLACE FUNCTION public.largest()',
    'CREATE TRIGGER changed AFTER UPDATE OF new ON public.cup FOR EACH STATEMENT EXECUTE FUNCTION tell();',
  ])
  await rowsOf(url, migration)
  expect(await buildMigration(url, [wanted])).toBe('')
  expect(await rowsOf(url, `SELECT price(2), to_regclass('cup_price') AS index`)).toEqual([
    { price: 4, index: 'cup_price' },
  ])
})

it('finds no change after a trigger that compares rows was migrated', async () => {
  const when = '(OLD."title", OLD."details", OLD."rank") IS DISTINCT FROM (NEW."title", NEW."details", NEW."rank")'
  const trigger = `CREATE TRIGGER rows AFTER UPDATE ON "Topic" FOR EACH ROW WHEN (${when}) EXECUTE FUNCTION pages_changed()`
  const wanted = [...files, ['rows.sql', trigger] as const]
  await rowsOf(databaseUrl, await buildMigration(databaseUrl, wanted))
  const again = await buildMigration(databaseUrl, wanted)
  await rowsOf(databaseUrl, 'DROP TRIGGER rows ON "Topic"')
  expect(again).toBe('')
})

it('finds a definition that only the database has', async () => {
  const others = files.filter(([name]) => !name.endsWith('pictures.sql'))
  expect(await buildMigration(databaseUrl, others)).toBe('DROP FUNCTION picture_ids(text);\n')
})

it('names the file that has a mistake', async () => {
  await expect(buildMigration(databaseUrl, [['cups.sql', 'CREATE FUNKTION']])).rejects.toThrow(
    'PostgreSQL rejects cups.sql: syntax error at or near "FUNKTION"',
  )
})
