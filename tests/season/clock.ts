import { db } from '#lib/db/client'
import { rowsOf } from '#tests/support/database/rows'

// One clock for this process and its database. It runs at normal speed, and can be set.

const RealDate = Date
let leadMs = 0
const now = () => RealDate.now() + leadMs

/**
 * Replaces `Date`, and the time functions for new connections to this database. Returns a function that restores `Date`.
 * A schema that comes before pg_catalog in the search path overrides built-in functions.
 */
export async function installClock(url: string): Promise<() => void> {
  await rowsOf(
    url,
    `CREATE SCHEMA season;
     CREATE TABLE season.clock AS SELECT interval '0' AS lead;
     CREATE FUNCTION season.clock_timestamp() RETURNS timestamptz LANGUAGE plpgsql
       AS 'BEGIN RETURN pg_catalog.clock_timestamp() + (SELECT lead FROM season.clock); END';
     CREATE FUNCTION season.now() RETURNS timestamptz LANGUAGE plpgsql STABLE
       AS 'BEGIN RETURN pg_catalog.now() + (SELECT lead FROM season.clock); END';
     DO $$ DECLARE c record; BEGIN
       EXECUTE format('ALTER DATABASE %I SET search_path = public, season, pg_catalog', current_database());
       FOR c IN SELECT * FROM information_schema.columns WHERE column_default IN ('CURRENT_TIMESTAMP', 'now()') LOOP
         EXECUTE format('ALTER TABLE %I.%I ALTER %I SET DEFAULT season.now()', c.table_schema, c.table_name, c.column_name);
       END LOOP;
     END $$`,
  )
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, args, subclass) => Reflect.construct(target, args.length > 0 ? args : [now()], subclass),
    get: (target, name) => (name === 'now' ? now : Reflect.get(target, name)),
  })
  return () => {
    globalThis.Date = RealDate
  }
}

/** Sets the clock, in ms since 1970. */
export async function setClock(time: number): Promise<void> {
  leadMs = time - RealDate.now()
  await db().$executeRaw`UPDATE season.clock SET lead = make_interval(secs => ${leadMs / 1000})`
}
