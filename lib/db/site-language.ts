import { Prisma } from '#lib/db/generated/client'
import { languageOf, setSiteLanguage, siteLanguage } from '#lib/language'
import { singleton } from '#lib/singleton'
import { loadCatalog } from '#lib/translation/catalogs'
import { db } from './client.ts'

const hasIcu = singleton('has-icu', () => false)
const staysEnglish = singleton('stays-english', () => false)
const lastRead = singleton<Promise<unknown>>('language-read')

/** Loads the stored language into this process. Reads run one at a time, so that a slow one can't overwrite a newer one. */
export function loadSiteLanguage(): Promise<void> {
  const read = Promise.resolve(lastRead.value).then(async () => {
    const [row] = await db().$queryRaw<{ language: string | null; hasIcu: boolean }[]>`
      SELECT (SELECT "language" FROM "Site") AS "language", to_regcollation('"und-x-icu"') IS NOT NULL AS "hasIcu"`
    hasIcu.value = row?.hasIcu ?? false
    const language = languageOf(row?.language ?? undefined)
    if (!staysEnglish.value) loadCatalog(language)
    setSiteLanguage(language)
  })
  lastRead.value = read.catch(() => undefined)
  return read
}

/** Keeps this process's texts English, as those of a command are. Dates still follow the site. */
export function keepTextsEnglish(): void {
  staysEnglish.value = true
}

/** A name without digits, or an email address, whose digits needn't sort as numbers. `natural_order` is ten times slower. */
const sortsAsItIs = '^[A-Za-z](?:[^0-9]*|[^ ]*@[^ ]*)$'

/** An SQL expression that sorts a text as a dictionary of the site's language does. Without ICU, all languages sort alike. */
export function alphabeticalSql(expression: string): Prisma.Sql {
  if (!hasIcu.value) return Prisma.raw(`title_order(${expression})`)

  const key = `CASE WHEN ${expression} ~ '${sortsAsItIs}' THEN ${expression} ELSE natural_order(${expression}) END`
  return Prisma.raw(`${key} COLLATE "${siteLanguage().split('-')[0]}-x-icu"`)
}
