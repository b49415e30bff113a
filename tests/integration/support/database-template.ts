import { inject } from 'vitest'
import { singleton } from '#lib/singleton'
import { templateWith } from '#tests/integration/support/earlier-schema'
import {
  copyOfDatabase,
  createDatabase,
  enterDatabase,
  switchDatabase,
} from '#tests/integration/support/other-database'

/** How to make a template. It starts with all tables, or with some migrations. `fill` runs while the site's code uses it. */
type Recipe<T> = { key: string; start: 'migrated' | { migrations: string[] }; fill(url: string): Promise<T> }
type Template<T> = { name: string; made: T }

/** A worker remembers only its own templates, so no later run can get one that other code has filled. */
const templates = singleton('test-templates', () => new Map<string, Template<unknown>>()).value

/**
 * Creates a copy of a template for this test. A worker fills each template once. Returns the copy's URL, and what `fill`
 * returned.
 */
export async function aCopyOf<T>(recipe: Recipe<T>): Promise<{ url: string; made: T }> {
  const template = (templates.get(recipe.key) as Template<T> | undefined) ?? (await makeTemplate(recipe))
  templates.set(recipe.key, template)

  return { url: await copyOfDatabase(template.name), made: structuredClone(template.made) }
}

/** The same, and lets the site's code use the copy until the test ends. `env().databaseUrl` then has its URL. */
export async function switchToCopyOf<T>(recipe: Recipe<T>): Promise<T> {
  const { url, made } = await aCopyOf(recipe)
  await switchDatabase(url)
  return made
}

async function makeTemplate<T>({ start, fill }: Recipe<T>): Promise<Template<T>> {
  const base = start === 'migrated' ? inject('database').template : await templateWith(start.migrations)
  const { name, url } = await createDatabase(base)

  const leave = await enterDatabase(url)
  try {
    return { name, made: await fill(url) }
  } finally {
    // PostgreSQL copies no database that has connections.
    await leave()
  }
}
