import { PrismaPg } from '@prisma/adapter-pg'
import {
  ColumnTypeEnum,
  type SqlDriverAdapter,
  type SqlMigrationAwareDriverAdapterFactory,
} from '@prisma/driver-adapter-utils'
import type pg from 'pg'
import { connectionOptions } from '#lib/db/connection'

/** Type ids of PostgreSQL's internal "char", which the catalog uses for flags, and of its array. */
const INTERNAL_CHAR = 18
const INTERNAL_CHAR_ARRAY = 1002

type Adapter = SqlDriverAdapter & { underlyingDriver(): pg.Pool }
/** A Prisma adapter factory with a `close` method for the connections that the schema engine leaves open. */
export type SchemaAdapter = SqlMigrationAwareDriverAdapterFactory & { close(): Promise<void> }

type Query = (...args: unknown[]) => Promise<{ fields?: pg.FieldDef[] }>

/**
 * The database adapter for Prisma's schema engine. It is patched, because Prisma's own (7.10.1) cannot read the
 * catalog's "char" columns, which every schema diff needs.
 */
export function schemaAdapter(databaseUrl: string): SchemaAdapter {
  const opened: Adapter[] = []
  const open = async (connecting: Promise<Adapter>) => {
    const adapter = await connecting
    opened.push(adapter)
    return patchCharColumns(adapter)
  }
  const factory = new PrismaPg({ ...connectionOptions(databaseUrl, 'quorum-migrate'), max: 2 })
  return {
    provider: factory.provider,
    adapterName: factory.adapterName,
    connect: () => open(factory.connect()),
    connectToShadowDb: () => open(factory.connectToShadowDb()),
    close: async () => void (await Promise.all(opened.map((adapter) => adapter.dispose()))),
  }
}

/** Declares "char" columns as arrays of "char", which the adapter can read, and corrects their type in the result. */
function patchCharColumns(adapter: Adapter): SqlDriverAdapter {
  const pool = adapter.underlyingDriver()
  const query = pool.query.bind(pool) as Query
  const readable: Query = async (...args) => {
    const result = await query(...args)
    for (const field of result.fields ?? []) {
      if (field.dataTypeID === INTERNAL_CHAR) field.dataTypeID = INTERNAL_CHAR_ARRAY
    }
    return result
  }
  pool.query = readable as typeof pool.query
  const queryRaw = adapter.queryRaw.bind(adapter)
  adapter.queryRaw = async (text) => {
    const result = await queryRaw(text)
    const { Character, CharacterArray } = ColumnTypeEnum
    return { ...result, columnTypes: result.columnTypes.map((type) => (type === CharacterArray ? Character : type)) }
  }
  return adapter
}
