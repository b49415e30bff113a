import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'

/** Patterns as in `imports` of package.json, such as `"#lib/*": "./lib/*.ts"`. Each side has one `*`. */
export type ImportAliases = Readonly<Record<string, string>>

export const importAliases: ImportAliases = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).imports

/**
 * The file that an import such as `#lib/db/client` names, from the root. If several aliases match, the longest wins.
 * @throws if none matches, so that no tool skips the file silently
 */
export function pathOfAlias(specifier: string, aliases = importAliases): string {
  const longestFirst = Object.entries(aliases).toSorted(([one], [other]) => other.length - one.length)

  for (const [alias, target] of longestFirst) {
    const [start = '', end = ''] = alias.split('*')
    if (!specifier.startsWith(start) || !specifier.endsWith(end)) continue

    const name = specifier.slice(start.length, specifier.length - end.length)
    return target.slice('./'.length).split('*').join(name)
  }

  throw new Error(`No alias in package.json matches ${specifier}.`)
}
