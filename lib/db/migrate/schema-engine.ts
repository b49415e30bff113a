import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { bindMigrationAwareSqlAdapterFactory } from '@prisma/driver-adapter-utils'
import * as bindings from '@prisma/schema-engine-wasm/schema_engine_bg'
import { singleton } from '#lib/singleton'
import { schemaAdapter } from './schema-adapter.ts'

/** Prisma's schema engine, as used by `prisma migrate`, but in WebAssembly, so that nothing is downloaded. */
export type SchemaEngine = bindings.SchemaEngine

export const emptySchemaFilter: bindings.SchemaFilter = { externalTables: [], externalEnums: [] }

/** Runs the work with Prisma's schema engine. */
export async function withSchemaEngine<T>(databaseUrl: string, work: (engine: SchemaEngine) => Promise<T>): Promise<T> {
  await loadEngineOnce()
  const adapter = schemaAdapter(databaseUrl)
  try {
    const engine = await bindings.SchemaEngine.new(
      { datamodels: undefined },
      () => undefined,
      bindMigrationAwareSqlAdapterFactory(adapter),
    )
    return await work(engine).finally(() => engine.free())
  } finally {
    await adapter.close()
  }
}

// The package has one WebAssembly instance per process, even if this module is loaded again.
const engineLoaded = singleton<Promise<void>>('schema-engine')

function loadEngineOnce(): Promise<void> {
  engineLoaded.value ??= instantiateEngine()
  return engineLoaded.value
}

/** Instantiates the WebAssembly by hand. The package's entry file imports it directly, for which Node needs a flag. */
async function instantiateEngine(): Promise<void> {
  // Called when the engine panics.
  const registry = { set_message: (message: string) => throwEnginePanic(message) }
  Object.assign(globalThis, { PRISMA_WASM_PANIC_REGISTRY: registry })
  const bindingsPath = createRequire(import.meta.url).resolve('@prisma/schema-engine-wasm/schema_engine_bg')
  const bytes = await readFile(bindingsPath.replace(/\.js$/, '.wasm'))
  const given = Object.entries(bindings) as [string, WebAssembly.ImportValue][]
  const imports = { './schema_engine_bg.js': Object.fromEntries(given.map(unrefTimers)) }
  const { instance } = await WebAssembly.instantiate(bytes, imports)
  bindings.__wbg_set_wasm(instance.exports)
  const start = instance.exports.__wbindgen_start
  if (typeof start === 'function') start()
}

/** Keeps the engine's timers from holding the process open. The engine never clears its 10-second lock timeout. */
function unrefTimers([name, value]: [string, WebAssembly.ImportValue]): [string, WebAssembly.ImportValue] {
  if (!name.startsWith('__wbg_setTimeout')) return [name, value]
  return [name, (work: () => void, milliseconds: number) => setTimeout(work, milliseconds).unref()]
}

function throwEnginePanic(message: string): never {
  throw new Error(`The schema engine failed: ${message}`)
}
