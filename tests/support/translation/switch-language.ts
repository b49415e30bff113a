import { db } from '#lib/db/client'
import { loadSiteLanguage } from '#lib/db/site-language'
import type { Language } from '#lib/language'

/** Changes the site's language, in the database and in this process. Fails if the site has no settings. */
export async function switchLanguage(language: Language): Promise<void> {
  await db().site.update({ where: { id: 1 }, data: { language } })
  await loadSiteLanguage()
}
