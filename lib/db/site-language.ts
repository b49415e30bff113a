import { Prisma } from '#lib/db/generated/client'
import { languageOf, setSiteLanguage, siteLanguage } from '#lib/language'
import { loadCatalog } from '#lib/translation/catalogs'
import { db } from './client.ts'

// On `globalThis`, because our server and Next's bundles each load their own copy of this module.
const shared = globalThis as {
  quorumHasIcu?: boolean
  quorumStaysEnglish?: boolean
  quorumLanguageRead?: Promise<unknown>
}

/** Loads the stored language into this process. Reads run one at a time, so that a slow one can't overwrite a newer one. */
export function loadSiteLanguage(): Promise<void> {
  const read = Promise.resolve(shared.quorumLanguageRead).then(async () => {
    const [row] = await db().$queryRaw<{ language: string | null; hasIcu: boolean }[]>`
      SELECT (SELECT "language" FROM "Site") AS "language", to_regcollation('"und-x-icu"') IS NOT NULL AS "hasIcu"`
    shared.quorumHasIcu = row?.hasIcu ?? false
    const language = languageOf(row?.language ?? undefined)
    if (!shared.quorumStaysEnglish) loadCatalog(language)
    setSiteLanguage(language)
  })
  shared.quorumLanguageRead = read.catch(() => undefined)
  return read
}

/** Keeps this process's texts English, as those of a command are. Dates still follow the site. */
export function keepTextsEnglish(): void {
  shared.quorumStaysEnglish = true
}

/** An SQL expression that sorts a text as the site's language does. A PostgreSQL without ICU only ignores case and accents. */
export function alphabeticalSql(expression: string): Prisma.Sql {
  return Prisma.raw(
    shared.quorumHasIcu
      ? `(${expression}) COLLATE "${siteLanguage().split('-')[0]}-x-icu"`
      : `search_fold(${expression})`,
  )
}
