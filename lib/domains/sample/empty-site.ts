import { createSite, createSiteTexts } from '#domains/site/store'
import { type SiteTextKey, type SiteTexts, siteTextKeys } from '#domains/site/view'
import { defaultSiteTexts } from '#domains/site/view-default-texts'
import type { Tx } from '#lib/db/client'
import { defaultLanguage } from '#lib/language'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { inLanguage } from '#lib/translation/catalogs'
import { unwrapLines } from '#prisma/seed/unwrap-lines'

/** Creates the settings and default texts of a community. Returns false if there is one already. */
export async function createEmptySite(tx: Tx, name: string): Promise<boolean> {
  if (!(await createSite(tx, { name, stage: 'empty' }))) return false
  await createSiteTexts(tx, renderTexts(inLanguage(defaultLanguage, defaultSiteTexts)))
  return true
}

export function renderTexts(texts: Record<SiteTextKey, string>): SiteTexts {
  return Object.fromEntries(
    siteTextKeys.map((key) => [key, renderMarkdownOrThrow(unwrapLines(texts[key]))]),
  ) as SiteTexts
}
