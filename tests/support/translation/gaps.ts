import { readFileSync } from 'node:fs'
import { parsePo } from 'pofile-ts'
import { languages } from '#lib/language'
import { catalogFileOf } from '#lib/translation/catalogs'
import { keyOf } from './extract-texts.ts'

/** What a catalog still needs, by the English of each entry. The site shows English for those that are missing or fuzzy. */
export type Gaps = { missing: string[]; fuzzy: string[]; obsolete: string[] }

/** @param templateKeys - those of all texts in the source */
export function gapsOf(po: string, templateKeys: ReadonlySet<string>): Gaps {
  const gaps: Gaps = { missing: [], fuzzy: [], obsolete: [] }

  for (const item of parsePo(po).items) {
    // Compares keys, because pofile-ts doesn't always read a file's last `#~` entry as obsolete.
    if (!templateKeys.has(keyOf(item))) gaps.obsolete.push(item.msgid)
    else if (!item.msgstr[0]) gaps.missing.push(item.msgid)
    else if (item.flags.fuzzy) gaps.fuzzy.push(item.msgid)
  }
  return gaps
}

/**
 * The gaps of each language's catalog, by its path.
 * @param read - gives the text of a catalog or of the template; by default, the saved one
 */
export function readGaps(read = (path: string) => readFileSync(path, 'utf8')): Map<string, Gaps> {
  const templateKeys = new Set(parsePo(read(catalogFileOf())).items.map(keyOf))
  const paths = new Set(Object.values(languages).flatMap(({ catalog }) => (catalog ? catalogFileOf(catalog) : [])))

  return new Map([...paths].map((path) => [path, gapsOf(read(path), templateKeys)]))
}

/** Such as "24 missing, 0 fuzzy and 4 obsolete". Null without gaps. */
export function countGaps(all: readonly Gaps[]): string | null {
  const count = (kind: keyof Gaps) => all.reduce((sum, gaps) => sum + gaps[kind].length, 0)
  if (count('missing') + count('fuzzy') + count('obsolete') === 0) return null

  return `${count('missing')} missing, ${count('fuzzy')} fuzzy and ${count('obsolete')} obsolete`
}
