import { dirname, join } from 'node:path'
import { importsOf, lazyImportsOf, type Source } from '#tests/architecture/files'

// Which unit files a change can break. Vitest's `--changed` follows only imports, so it would miss the tests that read
// the source or the docs from disk.

/** Every test depends on these, without importing them. A name that ends in a slash is a folder. */
const usedByAll = [
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'biome.json',
  'vitest.config.ts',
  'prisma/schema/',
  'tests/support/runner/',
]

/** These name the setup of whole sites, so a test that loads one would seem to depend on every file. */
const runnerConfigs = ['vitest.config.ts', 'playwright.config.ts']

/** The first of these files that every check depends on. */
export function findUsedByAll(changed: string[]): string | undefined {
  return changed.find((path) => usedByAll.some((used) => (used.endsWith('/') ? path.startsWith(used) : path === used)))
}

/** The changed files, and all sources that use one of them, directly or through others. */
export function affectedBy(changed: string[], sources: Source[]): Set<string> {
  const code = sources.filter(({ path }) => /\.(?:tsx?|mjs)$/.test(path) && !runnerConfigs.includes(path))
  const users = usersByPath(code)

  // A source that names a folder is affected by the files in it, but not by what those files import.
  const usersOfFolders = changed.flatMap(foldersOf).flatMap((folder) => users.get(folder) ?? [])
  const affected = new Set([...changed, ...usersOfFolders, ...code.filter(searchesFiles).map(({ path }) => path)])
  for (const path of affected) for (const user of users.get(path) ?? []) affected.add(user)

  return affected
}

/** For each file or folder, the sources that import it or name it. */
function usersByPath(sources: Source[]): Map<string, string[]> {
  const uses = sources.flatMap((source) => pathsUsedBy(source).map((used) => ({ used, user: source.path })))
  const groups = Map.groupBy(uses, ({ used }) => used)

  return new Map([...groups].map(([used, group]) => [used, group.map(({ user }) => user)]))
}

function pathsUsedBy(source: Source): string[] {
  const imported = importsOf(source).flatMap(({ target, typeOnly }) => (typeOnly ? [] : target))

  return [...imported, ...lazyImportsOf(source), ...pathsNamedBy(source)]
}

/** The strings that may be paths, such as 'docs/api.md'. A template counts up to its first placeholder. */
function pathsNamedBy({ path, text }: Source): string[] {
  const withoutImports = text.replace(/^(?:import|export)\s[^'=]*\sfrom '[^']+'/gm, '')
  const strings = withoutImports.match(/(?<=['`])[\w./-]+(?=['`]|\$\{)/g) ?? []

  // Outside the tests, a single word such as 'app' rarely means a folder.
  const names = strings.filter((name) => /\w/.test(name) && (/[./]/.test(name) || path.startsWith('tests/')))

  // A relative path starts at the file, or at the root if it is in a script for another process.
  const paths = names.flatMap((name) => (name.startsWith('.') ? [join(dirname(path), name), join(name)] : name))
  return paths.map((named) => named.replace(/\/$/, ''))
}

/** A test or a helper that searches for files may read any of them. */
function searchesFiles({ path, text }: Source): boolean {
  return path.startsWith('tests/') && /\bglobSync\(/.test(text)
}

/** For lib/domains/board/queries.ts: lib/domains/board and lib. */
function foldersOf(path: string): string[] {
  const folder = dirname(path)

  return folder === '.' ? [] : [folder, ...foldersOf(folder)]
}
