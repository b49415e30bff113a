import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import * as store from './store.ts'
import { defaultSite, markdownKindOfSiteText, type SiteTexts, type SiteView } from './view.ts'
import { defaultConduct } from './view-default-code-of-conduct.ts'

export type { SiteView } from './view.ts'

export async function getSite(_actor: Actor): Promise<SiteView> {
  return (await store.readSite(db())) ?? defaultSite
}

/** Whether the site shows the sample community. Only in local mode: a sample restored in production counts as real. */
export function isSampleCommunity({ stage }: Pick<SiteView, 'stage'>): boolean {
  return stage === 'sample' && env().mode === 'local'
}

/** The site's name, marked if it is the sample. For link previews, feeds and calendars, which show no sample notice. */
export function siteNameWithSampleSuffix(site: Pick<SiteView, 'name' | 'stage'>): string {
  return isSampleCommunity(site) ? `${site.name} (sample)` : site.name
}

/** The site’s longer texts. All but the code of conduct can be empty. */
export async function getSiteTexts(_actor: Actor): Promise<SiteTexts> {
  const texts = await store.readSiteTexts(db())
  return texts.conduct.markdown
    ? texts
    : { ...texts, conduct: renderMarkdownOrThrow(defaultConduct, markdownKindOfSiteText('conduct')) }
}

export async function getLogo(_actor: Actor): Promise<Awaited<ReturnType<typeof store.readLogo>>> {
  return store.readLogo(db())
}
