import { flowing } from '#prisma/seed/flowing'
import type { Tx } from '../db/client.ts'
import { mustRender } from '../markdown/render.ts'
import { createSite, createTexts } from '../site/store.ts'
import { type SiteTextKey, type SiteTexts, siteTextKeys } from '../site/view.ts'
import { firstTexts } from '../site/view-default-texts.ts'

/** Creates the settings and default texts of a community. Returns false if there is one already. */
export async function createEmptySite(tx: Tx, name: string): Promise<boolean> {
  if (!(await createSite(tx, { name, stage: 'empty' }))) return false
  await createTexts(tx, renderTexts(firstTexts))
  return true
}

/** Renders the default or sample site texts that ship with Quorum. */
export function renderTexts(texts: Record<SiteTextKey, string>): SiteTexts {
  return Object.fromEntries(siteTextKeys.map((key) => [key, mustRender(flowing(texts[key]))])) as SiteTexts
}
