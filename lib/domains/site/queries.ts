import type { Actor } from '#lib/auth/actor'
import { isSiteClosed } from '#lib/auth/site-access'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { textOf } from '#lib/markdown/excerpt'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { cutAtSentence } from '#lib/text/leading-sentences'
import { t } from '#lib/translation/t'
import { mayEditSite } from './policy.ts'
import * as store from './store.ts'
import { markdownKindOfSiteText, type SiteTexts, type SiteView } from './view.ts'
import { defaultConduct } from './view-default-code-of-conduct.ts'
import { defaultSite } from './view-default-site.ts'

export type { SiteView } from './view.ts'

export async function getSite(): Promise<SiteView> {
  return (await store.readSite(db())) ?? defaultSite
}

/**
 * Whether this is a visitor on a site for members only. The few pages that they can open must leave out whatever the
 * server would refuse them, such as uploaded pictures and most of the API. A server needs no statement for this.
 */
export async function getIsOutsider(actor: Actor): Promise<boolean> {
  return actor.kind === 'visitor' && (await isSiteClosed())
}

/** Whether the site shows the sample community. Only in local mode: a sample restored in production counts as real. */
export function isSampleCommunity({ stage }: Pick<SiteView, 'stage'>): boolean {
  return stage === 'sample' && env().mode === 'local'
}

/** The site's name, marked if it is the sample. For link previews, feeds and calendars, which show no sample notice. */
export function siteNameWithSampleSuffix(site: Pick<SiteView, 'name' | 'stage'>): string {
  return isSampleCommunity(site) ? t('{community} (sample)', { community: site.name }) : site.name
}

/** The site’s longer texts. All but the code of conduct can be empty. */
export async function getSiteTexts(): Promise<SiteTexts> {
  const texts = await store.readSiteTexts(db())
  return texts.conduct.markdown
    ? texts
    : { ...texts, conduct: renderMarkdownOrThrow(defaultConduct(), markdownKindOfSiteText('conduct')) }
}

/** The email domains at which anyone may join a site for members only. For organizers. */
export async function getMemberDomains(actor: Actor): Promise<string[]> {
  return mayEditSite(actor) ? store.readMemberDomains(db()) : []
}

/** The first sentences of the About text, as plain text. Empty if there is none. */
export async function getAboutExcerpt(): Promise<string> {
  const { children } = (await store.readSiteTexts(db())).about.tree
  const paragraphs = children.filter((node) => node.type === 'element' && node.tagName === 'p')
  const first = paragraphs.map((node) => textOf(node).replace(/\s+/g, ' ').trim()).find(Boolean)

  return cutAtSentence(first ?? '', 240)
}

export async function getLogo(): Promise<Awaited<ReturnType<typeof store.readLogo>>> {
  return store.readLogo(db())
}
