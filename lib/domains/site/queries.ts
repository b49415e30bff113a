import { type Actor, visitor } from '#lib/auth/actor'
import { isSiteClosed } from '#lib/auth/site-access'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { textOf } from '#lib/markdown/excerpt'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { cutAtSentence } from '#lib/text/leading-sentences'
import { t } from '#lib/translation/t'
import { mayEditSite } from './policy.ts'
import type { MemberDomains } from './rules-public-providers.ts'
import * as store from './store.ts'
import {
  isMembersOnly,
  markdownKindOfSiteText,
  type SiteTexts,
  type SiteView,
  type SiteWithIntroduction,
} from './view.ts'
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
export async function getMemberDomains(actor: Actor): Promise<MemberDomains> {
  return mayEditSite(actor) ? store.readMemberDomains(db()) : { admitted: [], ignored: [] }
}

/**
 * What the group is, as plain text: the tagline, or else the first sentences of About. Empty if there is neither. On a site
 * for members only, visitors get nothing from About.
 */
export async function getIntroduction(actor: Actor, site: Pick<SiteView, 'tagline' | 'access'>): Promise<string> {
  const mayReadAbout = actor.kind === 'member' || !isMembersOnly(site)
  if (site.tagline || !mayReadAbout) return site.tagline

  const { children = [] } = (await store.readSiteTextTree(db(), 'about')) ?? {}
  const paragraphs = children.filter((node) => node.type === 'element' && node.tagName === 'p')
  const first = paragraphs.map((node) => textOf(node).replace(/\s+/g, ' ').trim()).find(Boolean)

  return cutAtSentence(first ?? '', 240)
}

/** The site with the introduction that everyone may read, for link previews, feeds and the manifest. */
export async function withPublicIntroduction(site: SiteView): Promise<SiteWithIntroduction> {
  return { ...site, introduction: await getIntroduction(visitor, site) }
}

export async function getLogo(): Promise<Awaited<ReturnType<typeof store.readLogo>>> {
  return store.readLogo(db())
}
